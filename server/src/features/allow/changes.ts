/** Where a change of a built object is written: in its own file, a patch, a template or the values that have it. */

import { groupBy } from '../../base/group-by.ts'
import { findWrittenPlace, type KubernetesObject, labelsAddedToSelectors } from '../../objects/object.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Change, Json } from '../../yaml/change.ts'
import { renderBlockItem } from '../../yaml/edit/render.ts'
import { detectStyleAround } from '../../yaml/edit/style.ts'
import { editsForChanges } from '../../yaml/edit.ts'
import { nodeAt, pathAt, spanOfPlace } from '../../yaml/locate.ts'
import { atValue, type Path } from '../../yaml/path.ts'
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

/** The file edits for the changes of an object. Returns [] if one of the changes has no place. */
export function writeChanges(built: KubernetesObject, given: readonly Change[], snapshot: Snapshot): FileEdit[] {
  const changes = given.map(change =>
    'value' in change ? { ...change, value: withoutAddedLabels(change.value, built) } : change,
  )
  if (!built.rendered) return editWhereWritten(built, changes, snapshot)
  if (changes.some(change => widensLogic(built, change, snapshot))) return []
  const byPlace = groupBy(changes, change => [...change.path, change.op === 'append' && change.index].join())
  const edits = Array.from(byPlace.values(), samePlace => inChart(built, samePlace, snapshot))
  return edits.every(({ length }) => length > 0) ? edits.flat() : []
}

/** With other values, such an item can have further resources or ports, which the change would also open. */
function widensLogic(built: KubernetesObject, { path, op }: Change, snapshot: Snapshot): boolean {
  if (op !== 'append' && op !== 'insert') return false
  const item = path.findIndex((step, i) => i >= built.path.length && typeof step === 'number')
  if (item < 0) return false
  const [list, key] = [path.slice(0, item), path].map(keyPath => findKeyInTemplate(built, keyPath, snapshot))
  return (
    !!list && !!key && (`${findEnclosingBlocks(key)}` !== `${findEnclosingBlocks(list)}` || hasLogicInItem(list, key))
  )
}

/** kustomize adds them to selectors again. */
export const withoutAddedLabels = (value: Json, built: KubernetesObject): Json =>
  mapStrings(value, (text, keys) =>
    keys.at(-3) === 'podSelector' && labelsAddedToSelectors(built).get(String(keys.at(-1))) === text ? undefined : text,
  )

/**
 * Translates changes of a built object into edits of the files that its fields come from. Returns none unless every
 * change has a place.
 */
function editWhereWritten(built: KubernetesObject, changes: readonly Change[], snapshot: Snapshot): FileEdit[] {
  const written = changes.flatMap(change => {
    const place = writtenAt(built, change.path)
    if (!place) return []
    // The list that is written can have other items than the one that is built.
    const position = change.op === 'append' && (built.rendered || built.patches?.length) ? { index: undefined } : {}
    return { object: place.object, change: { ...change, ...position, path: place.path } }
  })
  const edits = Array.from(
    groupBy(written, ({ object }) => object),
    ([object, ofObject]) => {
      const objectChanges = ofObject.map(({ change }) => change)
      return placeEditsInFile(
        object.uri,
        findDocumentOffset(object, built, snapshot),
        editsForChanges(object.document, objectChanges),
      )
    },
  )
  return written.length === changes.length && edits.every(({ length }) => length > 0) ? edits.flat() : []
}

/**
 * Translates changes of a rendered object into edits of its chart. The changes have the same place. The text in a
 * "range" is also that of other objects.
 */
function inChart(built: KubernetesObject, changes: readonly Change[], snapshot: Snapshot): FileEdit[] {
  const [first] = changes
  if (!first) return []
  const { path } = first
  const neighbor =
    first.op === 'append' && first.index ? findItemInTemplate(built, [...path, first.index - 1], snapshot) : undefined
  const source = writtenAt(built, path)?.object
  if (!neighbor && source && !isFromTemplate(source, built)) return editWhereWritten(built, changes, snapshot)
  const isScalarItem = typeof path.at(-1) === 'number' && nodeAt(built.document.root, path)?.type === 'scalar'
  const key = neighbor ?? findKeyInTemplate(built, isScalarItem ? path.slice(0, -1) : path, snapshot)
  if (!key || isInRangeLoop(key)) return []
  const { hide, reveal } = createReleaseNameMask([built], key, snapshot)
  const hidden = changes.map(change => ('value' in change ? { ...change, value: hide(change.value, path) } : change))
  const { root, text } = built.document
  const list = nodeAt(root, path)
  if (list?.type !== 'sequence' || list.flow || changes.some(({ op }) => op !== 'append'))
    return editWhereWritten(built, hidden, snapshot).map(reveal)

  const style = detectStyleAround(built.document, list, String(path.at(-1)), [built.root])
  const lines = hidden.flatMap(change =>
    'value' in change ? renderBlockItem(change.value, String(path.at(-1)), style) : [],
  )
  const indentedTo = (column: number) => lines.map(line => ' '.repeat(Math.max(column, 0)) + line)
  const column = findColumnInText(key.text, key.offset)
  if (neighbor) return [reveal(insertAfterTemplateKey(neighbor, column + 1, indentedTo(column)))]
  const dashIndent =
    findColumnInText(text, list.start) - findColumnInText(text, spanOfPlace(root, { path, part: 'key' }).start)
  return [reveal(insertAfterTemplateKey(key, column, indentedTo(column + dashIndent)))]
}

/** Finds where a value of a built object is written. Its first scalar leads there. */
function writtenAt(built: KubernetesObject, path: Path): { object: KubernetesObject; path: Path } | undefined {
  const below = firstScalarIn(built, path)
  const { object, at } = findWrittenPlace(built, atValue([...path, ...below]))
  const full = at.span ? pathAt(object.document.root, at.span.end) : at.path
  const ownerPath = full.slice(0, full.length - below.length)
  return `${full.slice(ownerPath.length).map(step => typeof step)}` === `${below.map(step => typeof step)}`
    ? { object, path: ownerPath }
    : undefined
}

function firstScalarIn({ root, path: start }: KubernetesObject, path: Path): Path {
  const steps: Path[number][] = []
  for (let node = nodeAt(root, path.slice(start.length)); node?.type === 'mapping' || node?.type === 'sequence'; ) {
    const entry = node.type === 'mapping' ? node.entries[0] : undefined
    const next = node.type === 'sequence' ? node.items[0]?.value : entry?.value
    if (next) steps.push(entry?.key.type === 'scalar' ? entry.key.text : 0)
    node = next
  }
  return steps
}
