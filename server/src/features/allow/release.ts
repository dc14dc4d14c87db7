/** Keeps the name and the namespace of one release out of a template. */

import { memoizeByObject } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type InstalledChart, installedChartOf, renderForReleaseName } from '../../workspace/charts/install.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Json } from '../../yaml/change.ts'
import { lineEnd } from '../../yaml/edit/lines.ts'
import { fieldOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Path } from '../../yaml/path.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { findMappings } from '../../yaml/walk.ts'
import { type FileEdit, mapScalars, mapStrings } from './file-edit.ts'
import { findEnclosingBlocks, findKeyInTemplate, type TemplateKey } from './template.ts'

/**
 * Lets new objects contain template actions such as the release name. Template parts are not YAML. So `hide` puts a
 * word in their place, and `reveal` replaces it in the printed text.
 */
export function createReleaseNameMask(neighbors: readonly KubernetesObject[], at: TemplateKey, snapshot: Snapshot) {
  const installed = installedChartOf(neighbors[0] as KubernetesObject) as InstalledChart
  const parts: string[] = []
  const wordFor = (part: string) => `template-part-${parts.push(part) - 1}`
  const toWord = (text: string, keys: Path): string => {
    const copied = hasRootScope(at)
      ? neighbors.map(neighbor => writtenFor(text, keys, neighbor, snapshot)).find(Boolean)
      : undefined
    const part = copied ?? withRelease(text, String(keys.at(-1)), installed, hasRootScope(at) ? '' : '$')
    if (part !== text) return wordFor(part)
    // A name that looks like one of these words must not be taken for it.
    return text.includes('template-part-') ? wordFor(JSON.stringify(text)) : text
  }
  const hideScalar = (scalar: Json, keys: Path): Json => {
    const isIngressPort = keys.includes('ingress') && keys.at(-1) === 'port'
    const expression = isIngressPort && hasRootScope(at) ? findPortExpression(scalar, neighbors, snapshot) : undefined
    if (expression) return wordFor(expression)
    return typeof scalar === 'string' ? toWord(scalar, keys) : scalar
  }
  return {
    hide: (value: Json, path: Path): Json => mapScalars(value, hideScalar, path),
    reveal: (edit: FileEdit): FileEdit => ({
      ...edit,
      newText: edit.newText.replace(/["']?template-part-(\d+)["']?/g, (word, i) => parts[i] ?? word),
    }),
  }
}

const hasRootScope = (key: TemplateKey): boolean => findEnclosingBlocks(key).every(block => block.startsWith('if'))

/** What a neighbor's template writes for the same namespace or account, unless that needs a variable or a block. */
function writtenFor(text: string, keys: Path, neighbor: KubernetesObject, snapshot: Snapshot): string | undefined {
  const isAccount = keys[0] === 'subjects' && neighbor.kind === 'ServiceAccount'
  const path = isAccount ? ['metadata', ...keys.slice(1)] : keys.flatMap(key => (key === 'subjects' ? [key, 0] : key))
  const node = /^subjects,name|,namespace$/.test(`${keys}`) ? nodeAt(neighbor.root, path) : undefined
  return node?.type === 'scalar' && node.value === text ? readExpression(neighbor, path, snapshot) : undefined
}

/** The template code that prints a value; undefined if it is literal, or if it needs a variable or a block. */
function readExpression(built: KubernetesObject, path: Path, snapshot: Snapshot): string | undefined {
  const key = findKeyInTemplate(built, path, snapshot)
  const written = key?.text.slice(key.text.indexOf(':', key.offset) + 1, lineEnd(key.text, key.offset)).trim() ?? ''
  return key && hasRootScope(key) && written.includes('{{') && !/\$\w|\{\{-?\s*(?:if|with)/.test(written)
    ? written
    : undefined
}

/** The expression with which the ingress rules or the containers of the same pods write a port. */
function findPortExpression(
  port: Json,
  neighbors: readonly KubernetesObject[],
  snapshot: Snapshot,
): string | undefined {
  const expressions = neighbors.flatMap(neighbor =>
    ['port', 'containerPort'].flatMap(key =>
      findMappings(neighbor.root, mapping => nodeToValue(fieldOf(mapping, key)?.value) === port)
        .filter(({ path }) => path.at(-2) === 'ports' && (path.includes('ingress') || key === 'containerPort'))
        .flatMap(({ path }) => readExpression(neighbor, [...neighbor.path, ...path, key], snapshot) ?? []),
    ),
  )
  // The rest of a line with a flow mapping is more than the expression.
  return expressions.find(expression => /^["']?\{\{[^{}]*\}\}["']?$/.test(expression))
}

/** A release often has the name of its chart. What a release with a longer name prints tells which of them is meant. */
const linesOfOtherRelease = memoizeByObject((installed: InstalledChart) => {
  const lines = renderForReleaseName(installed, `${installed.release.name}0`).split('\n')
  return new Set(lines.map(line => line.replace(/^[ -]+|["'\r]/g, '')))
})

function withRelease(text: string, key: string, installed: InstalledChart, root: string): string {
  const { name, namespace } = installed.release
  if (text === namespace && /(?:^|\.pod\.)namespace$|\/metadata\.name$/.test(key))
    return `{{ ${root}.Release.Namespace }}`
  const withName = (newName: string) => `-${text}-`.replaceAll(`-${name}-`, `-${newName}-`).slice(1, -1)
  // The result is written without quotes, so it must have no character that means something in YAML.
  if (withName('') === text || !/^\w[\w.:/-]*(?<!:)$/.test(text)) return text
  const lines = linesOfOtherRelease(installed)
  const isNewName = (key === 'name' || key === 'resourceNames') && !lines.has(`name: ${text}`)
  return isNewName || lines.has(`${key}: ${withName(`${name}0`)}`) ? withName(`{{ ${root}.Release.Name }}`) : text
}

/** Whether items have the name or namespace of a release. Values cannot refer to the release, so they would only work for this one. */
export function namesRelease(items: readonly Json[], installed: InstalledChart): boolean {
  const withExpressions = mapStrings([...items], (text, keys) =>
    text === 'default' ? text : withRelease(text, String(keys.at(-1)), installed, ''),
  )
  return JSON.stringify(withExpressions) !== JSON.stringify(items)
}

/** Removes the labels with the release's name from selectors, so that items for the chart's own values work for every release. */
export const withoutReleaseLabels = (item: Json, installed: InstalledChart): Json =>
  mapStrings(item, (text, keys) => {
    const key = String(keys.at(-1))
    const isPodLabel = keys.at(-3) === 'podSelector' && keys.at(-2) === 'matchLabels'
    return isPodLabel && withRelease(text, key, installed, '') !== text ? undefined : text
  })
