/** Converts the items of "releases" to the model of plans. */

import { failAsUnsupported, failRendering, spendSteps } from '../../helm/model/failure.ts'
import { toJson } from '../../helm/model/format.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { type Dict, helmValueAt, type Item, isDict, isTruthy, type Value } from '../../helm/model/value.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { nameCondition } from '../outcomes.ts'
import type { InstalledRelease, Unknown } from '../plan.ts'
import { groupBySource } from '../unknowns.ts'
import { listPlaceholderSources, type ValuesSource } from '../values-sources.ts'
import { readRepositories, resolveChart } from './charts.ts'
import { readHelmfileFlags } from './passed-flags.ts'
import { listPassedValues } from './passed-values.ts'
import { addReleaseData, inheritTemplates, renderReleaseFields } from './release-templates.ts'
import { readHelmfileValues } from './release-values.ts'
import type { Scope } from './render.ts'
import { addInput } from './render.ts'
import { selectRelease } from './selection.ts'
import { createData, type State, skipsMissingFiles, withValues } from './state.ts'
import { applyDefaults, isWhollyUnknown, listVariables } from './unknown-values.ts'
import { asDict, dictAt, itemsAt, locateItem, textAt, textOf } from './yaml-values.ts'

export interface EvaluatedRelease {
  release: InstalledRelease
  sources: readonly ValuesSource[]
  /** True if a helmfile that cannot be evaluated only names its chart. */
  isGuess?: boolean
}

/** The fields that can change or add any object. */
const PATCH_FIELDS = [
  'strategicMergePatches',
  'jsonPatches',
  'transformers',
  'postRenderer',
  'forceNamespace',
  'dependencies',
  'valuesPathPrefix',
]

/** As an input, it makes a diff list a change to a file that is not loaded, such as a post-renderer in Ruby. */
const toUnloadedFile = (path: string): ChartFile => ({ path, text: () => '' })

function listPatches(scope: Scope, release: Dict, defaults: Dict): Unknown[] {
  const { lookup, folder } = scope
  return PATCH_FIELDS.flatMap((field): Unknown | [] => {
    const owner = field === 'postRenderer' && !release.has(field) ? defaults : release
    const value = owner.get(field)?.value ?? null
    if (!isTruthy(value)) return []
    const paths = itemsAt(owner, field).flatMap(item => (typeof item.value === 'string' ? item.value : []))
    const isProgram = field === 'postRenderer'
    const args = isProgram ? [release, defaults].flatMap(each => itemsAt(each, 'postRendererArgs').map(textOf)) : []
    const files = [...paths, ...args]
      .map(path => lookup.join(folder, path))
      .flatMap(path => lookup.fileAt(path) ?? (isProgram ? toUnloadedFile(path) : []))
    for (const file of files) addInput(scope, file)
    const text = [toJson(value), ...args, ...files.map(file => file.text())].join('\n')
    const kinds = field.endsWith('Patches')
      ? Array.from(text.matchAll(/\bkind"?: *["']?(\w+)/g), ([, kind = '']) => kind)
      : []
    const affectsAllObjects = kinds.length === 0 || kinds.some(kind => /Role|Polic|CSIDriver/.test(kind))
    return {
      title: `the field ${field}`,
      origin: locateItem(owner.get(field)),
      why: 'not-evaluated',
      text,
      affectsAllObjects,
    }
  })
}

/** The value that "condition" names. Its last key may be missing, which disables the release. */
function readCondition(condition: string, data: Dict): Value | undefined {
  if (/^(?:|true|false)$/i.test(condition)) return !/false/i.test(condition)
  const keys = condition.split('.')
  const parent = helmValueAt(data, ['Values', ...keys.slice(0, -1)])
  return isDict(parent) && !hasPlaceholder(condition) ? (helmValueAt(parent, keys.slice(-1)) ?? false) : undefined
}

/** Undefined if the files do not decide it. */
function isInstalled(release: Dict, data: Dict): boolean | undefined {
  const installed = (textAt(release, 'installedTemplate') || textAt(release, 'installed') || 'true').trim()
  const enabled = readCondition((textAt(release, 'conditionTemplate') || textAt(release, 'condition')).trim(), data)
  if (enabled === false || /^(?:false|no|off|n)$/i.test(installed)) return false
  return (enabled === true && /^(?:true|yes|on|y)$/i.test(installed)) || undefined
}

function describeSwitch(release: Dict, data: Dict): Unknown {
  const items = ['installed', 'installedTemplate', 'condition', 'conditionTemplate'].map(key => release.get(key))
  const keys = (textAt(release, 'conditionTemplate') || textAt(release, 'condition')).trim()
  const text = [...items.map(textOf), toJson(readCondition(keys, data) ?? null)].join()
  const origin = locateItem(items.find(Boolean))
  return { title: nameCondition(listVariables(text)), origin, text, affectsAllObjects: true }
}

function readKnown(written: string): string | undefined {
  const text = applyDefaults(written)
  return text === '' || hasPlaceholder(text) ? undefined : text
}

function readContext(release: Dict, spec: Dict, { environment }: Scope): string | undefined {
  const owners = [release, dictAt(dictAt(spec, 'environments'), environment), dictAt(spec, 'helmDefaults')]
  return readKnown(owners.map(owner => textAt(owner, 'kubeContext')).find(Boolean) ?? '')
}

interface ReleaseList extends State {
  scope: Scope
  file: ChartFile
  data: Dict
  repositories: ReadonlyMap<string, string>
}

function readRelease(list: ReleaseList, item: Item): EvaluatedRelease[] {
  const { scope, file, data, values, repositories } = list
  spendSteps(50)
  if (isWhollyUnknown(item.value) || [...asDict(item.value).keys()].some(hasPlaceholder))
    failAsUnsupported('a computed release')
  if (!isDict(item.value)) failRendering('a release is not a map')
  const fields = renderReleaseFields(scope, inheritTemplates(item.value, list.spec), data, list.spec)
  const { spec, isLeftOut } = selectRelease(scope, fields, list.spec)
  const defaults = dictAt(spec, 'helmDefaults')
  const chart = resolveChart(scope, fields, repositories)
  const patches = listPatches(scope, fields, defaults)
  if (chart.type === 'local' && !scope.lookup.isChart(chart.folder) && patches.length === 0) return []
  const valuesScope = { ...scope, decidingInputs: new Set<ChartFile>() }
  const sources = readHelmfileValues(
    valuesScope,
    fields,
    addReleaseData(data, fields, spec),
    skipsMissingFiles(fields, spec),
  )
  const args = ['args', 'syncArgs'].flatMap(key => itemsAt(defaults, key).map(textOf)).join(' ')
  const ofArgs = listPassedValues(scope, { file, flags: readHelmfileFlags(args, true), text: args }, false)
  const installed = isInstalled(fields, data)
  const release: InstalledRelease = {
    origin: locateItem(item.value.get('name')) ?? locateItem(item) ?? { file, start: 0, end: 0 },
    chart,
    name: readKnown(textAt(fields, 'name')),
    namespace: readKnown(textAt(spec, 'namespace') || textAt(fields, 'namespace')),
    context: readContext(fields, spec, scope),
    decidingInputs: [...valuesScope.decidingInputs],
    values: sources.flatMap(({ layer }) => layer ?? []),
    unknown: [
      ...values.unknown,
      ...sources.flatMap(({ unknown }) => unknown ?? []),
      ...patches,
      ...ofArgs.map(source => ({
        ...source,
        title: 'the field args of helmDefaults',
        origin: locateItem(defaults.get('args') ?? defaults.get('syncArgs')),
        text: ofArgs.map(({ text }) => text).join(),
      })),
      ...(installed === undefined ? [describeSwitch(fields, data)] : []),
    ],
    placeholderSources: groupBySource(listPlaceholderSources(sources)),
    conditions: isLeftOut ? ['a selector'] : undefined,
    // An unknown state value can enable it.
    isDisabled: installed === false && values.unknown.length === 0,
    skipCrds: (textAt(fields, 'skipCRDs') || textAt(defaults, 'skipCRDs')) === 'true',
  }
  return [{ release, sources }]
}

export function readReleases(scope: Scope, file: ChartFile, state: State): EvaluatedRelease[] {
  const data = createData(scope, state.values)
  const list = {
    ...state,
    scope: withValues(scope, state.values),
    file,
    data,
    repositories: readRepositories(state.spec),
  }
  return itemsAt(state.spec, 'releases').flatMap(item => (item.value === null ? [] : readRelease(list, item)))
}
