/** Avoids hard-coding a release's name and namespace in a Helm template. */

import { memoizeByObject } from '../../../base/memoize.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type InstalledChart, installedChartOf, renderForReleaseName } from '../../../workspace/charts/install.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import type { Json } from '../../../yaml/change.ts'
import { lineEnd } from '../../../yaml/edit/lines.ts'
import { fieldOf } from '../../../yaml/fields.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { Path } from '../../../yaml/path.ts'
import { nodeToValue } from '../../../yaml/value.ts'
import { findMappings } from '../../../yaml/walk.ts'
import { type FileEdit, mapScalars, mapStrings } from './file-edit.ts'
import { findEnclosingBlocks, findKeyInTemplate, type TemplateKey } from './template.ts'

/**
 * Lets new YAML contain template expressions such as {{ .Release.Name }}, which the YAML printer cannot print. `hide`
 * replaces release-specific values with placeholders, and `reveal` replaces the placeholders in the printed text with
 * the expressions. `workloads` can show how the chart prints the labels of a peer.
 */
export function createReleaseNameMask(
  neighbors: readonly KubernetesObject[],
  insertionKey: TemplateKey,
  snapshot: Snapshot,
  workloads: readonly KubernetesObject[] = [],
) {
  const installedChart = installedChartOf(neighbors[0] as KubernetesObject) as InstalledChart
  const expressions: string[] = []
  const createPlaceholder = (part: string) => `template-part-${expressions.push(part) - 1}`
  const hideString = (text: string, keys: Path): string => {
    const peers =
      keys.at(-2) === 'matchLabels' ? workloads.filter(each => installedChartOf(each) === installedChart) : []
    const neighborExpression = hasRootScope(insertionKey)
      ? [...neighbors, ...peers].map(neighbor => findNeighborExpression(text, keys, neighbor, snapshot)).find(Boolean)
      : undefined
    const part =
      neighborExpression ??
      withReleaseExpressions(text, String(keys.at(-1)), installedChart, hasRootScope(insertionKey) ? '' : '$')
    if (part !== text) return createPlaceholder(part)
    // Escape a name that happens to look like a placeholder.
    return text.includes('template-part-') ? createPlaceholder(JSON.stringify(text)) : text
  }
  const hideScalar = (scalar: Json, keys: Path): Json => {
    const isIngressPort = keys.includes('ingress') && keys.at(-1) === 'port'
    const expression =
      isIngressPort && hasRootScope(insertionKey) ? findPortExpression(scalar, neighbors, snapshot) : undefined
    if (expression) return createPlaceholder(expression)
    return typeof scalar === 'string' ? hideString(scalar, keys) : scalar
  }
  return {
    hide: (value: Json, path: Path): Json => mapScalars(value, hideScalar, path),
    reveal: (edit: FileEdit): FileEdit => ({
      ...edit,
      newText: edit.newText.replace(/["']?template-part-(\d+)["']?/g, (word, i) => expressions[i] ?? word),
    }),
  }
}

const hasRootScope = (key: TemplateKey): boolean => findEnclosingBlocks(key).every(block => block.startsWith('if'))

/**
 * Returns the expression that a neighbor's template uses for the same namespace, name or label, unless it
 * depends on a variable or a block.
 */
function findNeighborExpression(
  text: string,
  keys: Path,
  neighbor: KubernetesObject,
  snapshot: Snapshot,
): string | undefined {
  // A workload only gets the account that has its own name.
  if (keys.at(-1) === 'serviceAccountName') return readExpression(neighbor, ['metadata', 'name'], snapshot)
  if (keys.at(-1) === 'resourceNames' || keys.at(-2) === 'matchLabels')
    return findHelperCall(text, keys, neighbor, snapshot)
  const isAccount = keys[0] === 'subjects' && neighbor.kind === 'ServiceAccount'
  const path = isAccount ? ['metadata', ...keys.slice(1)] : keys.flatMap(key => (key === 'subjects' ? [key, 0] : key))
  // The keys are joined with commas. This matches the name of a subject or a role, and any nested "namespace" field.
  const node = /^(?:subjects|roleRef),name|,namespace$/.test(`${keys}`) ? nodeAt(neighbor.root, path) : undefined
  return node?.type === 'scalar' && node.value === text ? readExpression(neighbor, path, snapshot) : undefined
}

/** A value that is nothing but the call of a helper with the root scope, and a literal suffix. */
const HELPER_CALL = /^"?\{\{ *(?:include|template) "[^"]+" [.$] *(?:\| *quote *)?\}\}[\w.-]*"?$/

/**
 * Finds the call of a helper with which a neighbor prints the same name or label. A helper can shorten the release's name, or
 * take another one from the values.
 */
function findHelperCall(text: string, keys: Path, neighbor: KubernetesObject, snapshot: Snapshot): string | undefined {
  const key = keys.at(-1) === 'resourceNames' ? 'name' : String(keys.at(-1))
  return findMappings(neighbor.root, mapping => nodeToValue(fieldOf(mapping, key)?.value) === text)
    .flatMap(({ path }) => findKeyInTemplate(neighbor, [...neighbor.path, ...path, key], snapshot) ?? [])
    .filter(place => findEnclosingBlocks(place).every(block => /^(?:if|define)/.test(block)))
    .map(readValueText)
    .find(written => HELPER_CALL.test(written))
}

const readValueText = ({ text, offset }: TemplateKey): string =>
  text.slice(text.indexOf(':', offset) + 1, lineEnd(text, offset)).trim()

/**
 * Returns the template expression that renders a value, or undefined if the value is literal or depends on a variable
 * or a block.
 */
function readExpression(built: KubernetesObject, path: Path, snapshot: Snapshot): string | undefined {
  const key = findKeyInTemplate(built, path, snapshot)
  const written = key ? readValueText(key) : ''
  return key && hasRootScope(key) && written.includes('{{') && !/\$\w|\{\{-?\s*(?:if|with)/.test(written)
    ? written
    : undefined
}

/** Finds the template expression that the neighbors' ingress rules or containers use for a port. */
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
  // Accept only a single expression. In a flow mapping, the rest of the line contains other text as well.
  return expressions.find(expression => /^["']?\{\{[^{}]*\}\}["']?$/.test(expression))
}

/**
 * Renders the chart with "0" appended to the release name, and returns the normalized lines. A release is often named
 * after its chart, and this reveals which occurrences of the name come from the release.
 */
const linesOfOtherRelease = memoizeByObject((installed: InstalledChart) => {
  const lines = renderForReleaseName(installed, `${installed.release.name}0`).split('\n')
  return new Set(lines.map(line => line.replace(/^[ -]+|["'\r]/g, '')))
})

/**
 * Replaces the release's name or namespace in a value with a template expression: "shop-web" becomes "{{ .Release.Name
 * }}-web". `root` is "$" inside blocks that rebind the dot, and "" elsewhere.
 */
function withReleaseExpressions(text: string, key: string, installed: InstalledChart, root: string): string {
  const { name, namespace } = installed.release
  if (text === namespace && /(?:^|\.pod\.)namespace$|\/metadata\.name$/.test(key))
    return `{{ ${root}.Release.Namespace }}`
  const withName = (newName: string) => `-${text}-`.replaceAll(`-${name}-`, `-${newName}-`).slice(1, -1)
  // The result is written without quotes, so it must have no character that means something in YAML.
  if (withName('') === text || !/^\w[\w.:/-]*(?<!:)$/.test(text)) return text
  // The chart's output for the release name plus "0". A value that changes there really comes from the release name.
  const renamedReleaseLines = linesOfOtherRelease(installed)
  const isNewName = (key === 'name' || key === 'resourceNames') && !renamedReleaseLines.has(`name: ${text}`)
  return isNewName || renamedReleaseLines.has(`${key}: ${withName(`${name}0`)}`)
    ? withName(`{{ ${root}.Release.Name }}`)
    : text
}

/**
 * Checks whether list items contain the release's name or namespace. Values cannot refer to .Release, so such items
 * would only work for this release.
 */
export function namesRelease(items: readonly Json[], installed: InstalledChart): boolean {
  const withExpressions = mapStrings([...items], (text, keys) =>
    text === 'default' ? text : withReleaseExpressions(text, String(keys.at(-1)), installed, ''),
  )
  return JSON.stringify(withExpressions) !== JSON.stringify(items)
}

/** Removes the labels with the release's name from selectors, so that items for the chart's own values work for every release. */
export const withoutReleaseLabels = (item: Json, installed: InstalledChart): Json =>
  mapStrings(item, (text, keys) => {
    const key = String(keys.at(-1))
    const isPodLabel = keys.at(-3) === 'podSelector' && keys.at(-2) === 'matchLabels'
    return isPodLabel && withReleaseExpressions(text, key, installed, '') !== text ? undefined : text
  })
