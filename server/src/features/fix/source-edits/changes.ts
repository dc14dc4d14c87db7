/** Maps changes of a built object to its sources: the manifest, a patch, a Helm template or a values file. */

import { findWrittenPlace, type KubernetesObject, labelsAddedToSelectors } from '../../../objects/object.ts'
import { installedChartOf } from '../../../workspace/charts/install.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import type { Change, Json } from '../../../yaml/change.ts'
import { editsForChanges } from '../../../yaml/edit/edit.ts'
import { renderBlockItem } from '../../../yaml/edit/render.ts'
import { detectStyleAround } from '../../../yaml/edit/style.ts'
import { nodeAt, pathAt, spanOfPlace } from '../../../yaml/locate.ts'
import { atValue, type Path } from '../../../yaml/path.ts'
import { type FileEdit, findDocumentOffset, mapStrings, placeEditsInFile } from './file-edit.ts'
import { createReleaseNameMask } from './release.ts'
import {
  findColumnInText,
  findEnclosingBlocks,
  findItemInTemplate,
  findKeyInTemplate,
  hasLogicInItem,
  insertAfterTemplateKey,
  isFromTemplate,
  isInRangeLoop,
} from './template.ts'

/** The rendered objects whose template expressions a change can copy. */
interface TemplateModels {
  namedObjects?: readonly KubernetesObject[]
  workloads?: readonly KubernetesObject[]
}

/** Returns the file edits for the changes of an object, or [] if any change has no editable source. */
export function writeChanges(
  built: KubernetesObject,
  given: readonly Change[],
  snapshot: Snapshot,
  models: TemplateModels = {},
): FileEdit[] {
  const changes = given.map(change =>
    'value' in change ? { ...change, value: withoutAddedLabels(change.value, built) } : change,
  )
  if (!built.rendered) return editWhereWritten(built, changes, snapshot)
  // Only a chart's output can be mapped back to YAML. Nothing writes HCL.
  if (!built.rendered.release) return []
  if (changes.some(change => extendsConditionalItem(built, change, snapshot))) return []
  const byPlace = Map.groupBy(changes, change => [...change.path, change.op === 'append' && change.index].join())
  const edits = Array.from(byPlace.values(), samePlace => editChartSources(built, samePlace, snapshot, models))
  return edits.every(({ length }) => length > 0) ? edits.flat() : []
}

/**
 * Checks whether a change adds to a list item that depends on template logic. With other chart values, such an item can
 * have more resources or ports, which the change would also open.
 */
function extendsConditionalItem(built: KubernetesObject, { path, op }: Change, snapshot: Snapshot): boolean {
  if (op !== 'append' && op !== 'insert') return false
  const item = path.findIndex((step, i) => i >= built.path.length && typeof step === 'number')
  if (item < 0) return false
  const [list, key] = [path.slice(0, item), path].map(keyPath => findKeyInTemplate(built, keyPath, snapshot))
  return (
    !!list && !!key && (`${findEnclosingBlocks(key)}` !== `${findEnclosingBlocks(list)}` || hasLogicInItem(list, key))
  )
}

/** Removes the podSelector labels that kustomize adds during the build, since it will add them again. */
export const withoutAddedLabels = (value: Json, built: KubernetesObject): Json =>
  mapStrings(value, (text, keys) =>
    keys.at(-3) === 'podSelector' && labelsAddedToSelectors(built).get(String(keys.at(-1))) === text ? undefined : text,
  )

/**
 * Translates changes of a built object into edits of the files that its fields come from. Returns [] if any change has
 * no editable source.
 */
function editWhereWritten(builtObject: KubernetesObject, changes: readonly Change[], snapshot: Snapshot): FileEdit[] {
  const sourceChanges = changes.flatMap(change => {
    const place = findValueSource(builtObject, change.path)
    if (!place) return []
    // The source list can have different items than the built list, so the index does not carry over.
    const position =
      change.op === 'append' && (builtObject.rendered || builtObject.patches?.length) ? { index: undefined } : {}
    return { object: place.object, change: { ...change, ...position, path: place.path } }
  })
  const edits = Array.from(
    Map.groupBy(sourceChanges, ({ object }) => object),
    ([object, entries]) => {
      const objectChanges = entries.map(({ change }) => change)
      return placeEditsInFile(
        object.uri,
        findDocumentOffset(object, builtObject, snapshot),
        editsForChanges(object.document, objectChanges),
      )
    },
  )
  return sourceChanges.length === changes.length && edits.every(({ length }) => length > 0) ? edits.flat() : []
}

/**
 * Translates changes of a rendered object into edits of its chart. All changes must have the same path. Returns []
 * inside a "range" loop, because the loop body also renders other objects.
 */
function editChartSources(
  renderedObject: KubernetesObject,
  changes: readonly Change[],
  snapshot: Snapshot,
  { namedObjects = [], workloads }: TemplateModels,
): FileEdit[] {
  const [first] = changes
  if (!first) return []
  const namespaceEdit = replaceNamespaceExpression(renderedObject, first, snapshot)
  if (namespaceEdit) return [namespaceEdit]
  const { path } = first
  const previousItem =
    first.op === 'append' && first.index
      ? findItemInTemplate(renderedObject, [...path, first.index - 1], snapshot)
      : undefined
  const source = findValueSource(renderedObject, path)?.object
  if (!previousItem && source && !isFromTemplate(source, renderedObject))
    return editWhereWritten(renderedObject, changes, snapshot)
  if (first.op === 'remove' && findItemInTemplate(renderedObject, path, snapshot))
    return editWhereWritten(renderedObject, changes, snapshot)
  const isScalarItem = typeof path.at(-1) === 'number' && nodeAt(renderedObject.document.root, path)?.type === 'scalar'
  const key = previousItem ?? findKeyInTemplate(renderedObject, isScalarItem ? path.slice(0, -1) : path, snapshot)
  if (!key || isInRangeLoop(key)) return []
  const neighbors = namedObjects.filter(object => installedChartOf(object) === installedChartOf(renderedObject))
  const { hide, reveal } = createReleaseNameMask([renderedObject, ...neighbors], key, snapshot, workloads)
  const pathOfValue = (change: Change) => (change.op === 'insert' ? [...path, change.key] : path)
  const maskedChanges = changes.map(change =>
    'value' in change ? { ...change, value: hide(change.value, pathOfValue(change)) } : change,
  )
  const { root, text } = renderedObject.document
  const list = nodeAt(root, path)
  if (list?.type !== 'sequence' || list.flow || changes.some(({ op }) => op !== 'append'))
    return editWhereWritten(renderedObject, maskedChanges, snapshot).map(reveal)

  // Items for a block list are inserted as lines of text, indented to match the template.
  const style = detectStyleAround(renderedObject.document, list, String(path.at(-1)), [renderedObject.root])
  const lines = maskedChanges.flatMap(change =>
    'value' in change ? renderBlockItem(change.value, String(path.at(-1)), style) : [],
  )
  const indentedTo = (column: number) => lines.map(line => ' '.repeat(Math.max(column, 0)) + line)
  const column = findColumnInText(key.text, key.offset)
  if (previousItem) return [reveal(insertAfterTemplateKey(previousItem, column + 1, indentedTo(column)))]
  const dashIndent =
    findColumnInText(text, list.start) - findColumnInText(text, spanOfPlace(root, { path, part: 'key' }).start)
  return [reveal(insertAfterTemplateKey(key, column, indentedTo(column + dashIndent)))]
}

/** A namespace that is one action, which trims no line break. */
const NAMESPACE_EXPRESSION = /^namespace: +(["']?)\{\{(?!-)[^{}\n]*(?<!-)\}\}\1(?= *(?:#|\r?\n|$))/

/**
 * Moves one object to a fixed namespace. Its expression is replaced, because the value that it prints is also the
 * namespace of other objects.
 */
function replaceNamespaceExpression(built: KubernetesObject, change: Change, snapshot: Snapshot): FileEdit | undefined {
  if (change.op !== 'set' || `${change.path.slice(built.path.length)}` !== 'metadata,namespace') return undefined
  const key = findKeyInTemplate(built, change.path, snapshot)
  const written = key && NAMESPACE_EXPRESSION.exec(key.text.slice(key.offset))?.[0]
  if (!key || !written || isInRangeLoop(key)) return undefined
  const span = { start: key.offset, end: key.offset + written.length }
  return { uri: key.uri, span, newText: `namespace: ${change.value}` }
}

/** Finds the source object and path of a built value, by tracing the first scalar inside the value. */
function findValueSource(built: KubernetesObject, path: Path): { object: KubernetesObject; path: Path } | undefined {
  const below = findFirstScalarPath(built, path)
  const { object, at } = findWrittenPlace(built, atValue([...path, ...below]))
  const full = at.span ? pathAt(object.document.root, at.span.end) : at.path
  const ownerPath = full.slice(0, full.length - below.length)
  return `${full.slice(ownerPath.length).map(step => typeof step)}` === `${below.map(step => typeof step)}`
    ? { object, path: ownerPath }
    : undefined
}

function findFirstScalarPath({ root, path: start }: KubernetesObject, path: Path): Path {
  const steps: Path[number][] = []
  for (let node = nodeAt(root, path.slice(start.length)); node?.type === 'mapping' || node?.type === 'sequence';) {
    const entry = node.type === 'mapping' ? node.entries[0] : undefined
    const next = node.type === 'sequence' ? node.items[0]?.value : entry?.value
    if (next) steps.push(entry?.key.type === 'scalar' ? entry.key.text : 0)
    node = next
  }
  return steps
}
