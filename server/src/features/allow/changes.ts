/** Where a change of a built object is written: in its own file, a patch, a template or the values of a chart. */
import { groupBy } from '../../base/group-by.ts'
import { type KubernetesObject, labelsAddedToSelectors, sourceOf } from '../../objects/object.ts'
import { textObject } from '../../objects/text-object.ts'
import { prefixOf } from '../../workspace/charts/find-charts.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Change, Json } from '../../yaml/change.ts'
import { itemLines } from '../../yaml/edit/render.ts'
import { styleAround } from '../../yaml/edit/style.ts'
import { editsFor } from '../../yaml/edit.ts'
import { nodeAt, pathAt, spanOf } from '../../yaml/locate.ts'
import { atValue, type Path } from '../../yaml/path.ts'
import { type FileEdit, inFile, mapStrings, offsetOf } from './file-edit.ts'
import { inNamedValues, valuesFilesOf } from './named-values.ts'
import { forAnyRelease } from './release.ts'
import {
  blocksAt,
  columnAt,
  hasLogicInItem,
  insertAfter,
  isInRange,
  isTemplate,
  keyInTemplate,
  linesOfValue,
} from './template.ts'

/** The ways to write all changes, the best first. */
export function placesForChanges(built: KubernetesObject, given: readonly Change[], snapshot: Snapshot): FileEdit[][] {
  const changes = given.map(one => ('value' in one ? { ...one, value: withoutAddedLabels(one.value, built) } : one))
  if (!built.rendered) return [whereWritten(built, changes, snapshot)]
  if (changes.some(change => widensLogic(built, change, snapshot))) return []
  const lists = [...groupBy(changes, ({ path }) => path.join()).values()]
  const ways = [inExtraValues, inChart].map(write => lists.map(same => write(built, same, snapshot)))
  const places = ways.flatMap(all => (all.every(({ length }) => length > 0) ? [all.flat()] : []))
  return [...places.map(edits => inNamedValues(edits, built, snapshot)), ...places]
}

/** With other values, such an item can have further resources or ports, which the change would also open. */
function widensLogic(built: KubernetesObject, { path }: Change, snapshot: Snapshot): boolean {
  const item = path.findIndex((step, i) => i >= built.path.length && typeof step === 'number')
  if (item < 0) return false
  const [list, key] = [path.slice(0, item), path].map(one => keyInTemplate(built, one, snapshot))
  return !!list && !!key && (`${blocksAt(key)}` !== `${blocksAt(list)}` || hasLogicInItem(list, key))
}

/** kustomize adds them to selectors again. */
export const withoutAddedLabels = (value: Json, built: KubernetesObject): Json =>
  mapStrings(value, (text, keys) =>
    keys.at(-3) === 'podSelector' && labelsAddedToSelectors(built).get(String(keys.at(-1))) === text ? undefined : text,
  )

function whereWritten(built: KubernetesObject, changes: readonly Change[], snapshot: Snapshot): FileEdit[] {
  const written = changes.flatMap(change => {
    const found = writtenAt(built, change.path)
    return found ? { object: found.object, change: { ...change, path: found.path } } : []
  })
  const edits = Array.from(
    groupBy(written, ({ object }) => object),
    ([object, own]) => {
      const all = own.map(({ change }) => change)
      return inFile(object.uri, offsetOf(object, built, snapshot), editsFor(object.document, all))
    },
  )
  return written.length === changes.length && edits.every(({ length }) => length > 0) ? edits.flat() : []
}

/** The changes have the same path. The text in a "range" is also that of other objects. */
function inChart(built: KubernetesObject, changes: readonly Change[], snapshot: Snapshot): FileEdit[] {
  const { path } = changes[0] as Change
  const source = writtenAt(built, path)?.object
  if (source && !isTemplate(source, built)) return whereWritten(built, changes, snapshot)
  const key = keyInTemplate(built, path, snapshot)
  if (!key || isInRange(key)) return []
  const { hide, reveal } = forAnyRelease([built], key, snapshot)
  const hidden = changes.map(one => ('value' in one ? { ...one, value: hide(one.value, path) } : one))
  const { root, text } = built.document
  const list = nodeAt(root, path)
  if (list?.type !== 'sequence' || list.flow || changes.some(({ op }) => op !== 'append'))
    return whereWritten(built, hidden, snapshot).map(reveal)
  const style = styleAround(built.document, list, String(path.at(-1)), [built.root])
  const dash = columnAt(text, list.start) - columnAt(text, spanOf(root, { path, part: 'key' }).start)
  const column = columnAt(key.text, key.offset)
  const lines = hidden.flatMap(one => ('value' in one ? itemLines(one.value, String(path.at(-1)), style) : []))
  const indented = lines.map(line => ' '.repeat(Math.max(column + dash, 0)) + line)
  return [reveal(insertAfter(key, column, indented))]
}

/** A list in the values that the template prints among the items, such as `extraRules`. */
function inExtraValues(built: KubernetesObject, changes: readonly Change[], snapshot: Snapshot): FileEdit[] {
  const key = keyInTemplate(built, (changes[0] as Change).path, snapshot)
  const installed = installedChartOf(built)
  if (!key || isInRange(key) || !installed || changes.some(({ op }) => op !== 'append')) return []
  const value = changes.flatMap(one => ('value' in one ? [one.value] : []))
  // Values cannot refer to the release.
  if (JSON.stringify(forAnyRelease([built], key, snapshot).hide(value, [])) !== JSON.stringify(value)) return []
  const { lines } = linesOfValue(key, columnAt(key.text, key.offset))
  const names = Array.from(lines.join('\n').matchAll(/(?:with|toYaml) \$?\.Values\.([\w.]+)/g), ([, name = '']) => name)
  for (const file of [...valuesFilesOf(built).toReversed(), `${prefixOf(installed.chart.folder)}values.yaml`]) {
    const [source] = snapshot.project().fileAt(file)?.documents() ?? []
    const object = source && textObject(source.uri, source.document)
    const path = names
      .map(name => name.split('.'))
      .findLast(one => nodeAt(object?.document.root, one)?.type === 'sequence')
    const list = path && nodeAt(object?.document.root, path)
    if (!object || !path || list?.type !== 'sequence') continue
    const all: Change[] = list.items.length > 0 ? changes.map(one => ({ ...one, path })) : [{ op: 'set', path, value }]
    return inFile(object.uri, offsetOf(object, built, snapshot), editsFor(object.document, all))
  }
  return []
}

/** The first scalar of a value leads to the place where it is written. */
function writtenAt(built: KubernetesObject, path: Path): { object: KubernetesObject; path: Path } | undefined {
  const below = firstScalarIn(built, path)
  const { object, at } = sourceOf(built, atValue([...path, ...below]))
  const full = at.span ? pathAt(object.document.root, at.span.end) : at.path
  const own = full.slice(0, full.length - below.length)
  return `${full.slice(own.length).map(step => typeof step)}` === `${below.map(step => typeof step)}`
    ? { object, path: own }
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
