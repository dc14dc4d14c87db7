/** Completes the item of a release: what it inherits, and the templates in its fields (pkg/state/release.go). */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { failAtLimit, failRendering, RenderError, spendSteps } from '../../helm/model/failure.ts'
import { NOWHERE } from '../../helm/model/trace.ts'
import { createDict, createStruct, type Dict, isDict } from '../../helm/model/value.ts'
import { attempt } from '../attempt.ts'
import { compileTemplate } from './compile.ts'
import { renderTemplate, type Scope } from './render.ts'
import { mergeAppending } from './state.ts'
import { applyDefaults, markSource } from './unknown-values.ts'
import { asDict, dictAt, itemsAt, mapTexts, textAt, textOf } from './yaml-values.ts'

export function inheritTemplates(release: Dict, spec: Dict, parents: readonly string[] = []): Dict {
  const templates = dictAt(spec, 'templates')
  const defaults = parents.length > 0 ? [] : itemsAt(spec, 'defaultInherit').map(textOf)
  const written = itemsAt(release, 'inherit').map(({ value }) => asDict(value))
  const added = defaults.filter(name => !written.some(entry => textAt(entry, 'template') === name))
  const inherited = [...added.map(template => createDict({ template })), ...written].map(entry => {
    const name = textAt(entry, 'template')
    if (parents.includes(name)) failAtLimit('a release template inherits from itself')
    if (!templates.has(name)) failRendering('a release template is not defined')
    const excluded = itemsAt(entry, 'except').map(textOf)
    const template = inheritTemplates(dictAt(templates, name), spec, [...parents, name])
    return new Map([...template].filter(([key]) => !excluded.includes(key)))
  })
  return [...inherited, release].reduce(mergeAppending)
}

/** Adds .Release to the dot of the helmfile. */
export function addReleaseData(data: Dict, release: Dict, spec: Dict): Dict {
  const read = (key: string) => applyDefaults(textAt(release, key))
  const labels = [...dictAt(spec, 'commonLabels'), ...dictAt(release, 'labels')]
  const Namespace = applyDefaults(textAt(spec, 'namespace'))
  const Release = createStruct('Release', {
    Name: read('name'),
    Namespace: Namespace || read('namespace'),
    Chart: read('chart'),
    ChartVersion: read('version'),
    KubeContext: read('kubeContext'),
    Labels: new Map(labels.map(([key, item]) => [key, { value: textOf(item) }])),
  })
  const added = createDict({ Release, Namespace, Chart: '', KubeContext: textAt(spec, 'kubeContext') })
  return Object.assign(new Map([...data, ...added]), { isStruct: true })
}

const TEMPLATED_FIELDS = [
  'name',
  'namespace',
  'chart',
  'version',
  'labels',
  'installedTemplate',
  'conditionTemplate',
  'valuesTemplate',
  'setTemplate',
]

export function renderReleaseFields(scope: Scope, written: Dict, data: Dict, spec: Dict): Dict {
  const release = new Map(written)
  for (let round = 0, hasChanged = true; hasChanged && round < INPUT_LIMITS.helmfile.rounds; round++) {
    hasChanged = false
    const render = (text: string): string => {
      if (!text.includes('{{')) return text
      hasChanged = true
      spendSteps(text.length / 4)
      const dot = addReleaseData(data, release, spec)
      const rendered = attempt(() => renderTemplate(scope, compileTemplate(text, NOWHERE, text), dot))
      return rendered instanceof RenderError ? markSource('template', [text]) : rendered.text
    }
    for (const [key, item] of release) {
      if (TEMPLATED_FIELDS.includes(key)) release.set(key, mapTexts(item, render))
      // Only paths are templates here. A template in an inline map is for the chart.
      else if (key === 'values' || key === 'secrets')
        release.set(key, {
          value: itemsAt(release, key).map(entry => (isDict(entry.value) ? entry : mapTexts(entry, render))),
        })
    }
  }
  return release
}
