/** Converts edits of built objects to new texts of the files that they are built from. */
import { freeName, type NewObjects, type ObjectEdit } from '../../analyzers/remedy.ts'
import { groupBy } from '../../base/group-by.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import { type KubernetesObject, sourceOf } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import { type Kustomization, pathOf } from '../../workspace/kustomize/kustomization.ts'
import { nameOf } from '../../workspace/kustomize/resource.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Change, Json } from '../../yaml/change.ts'
import { newDocumentAfter } from '../../yaml/edit/new-document.ts'
import { styleAround } from '../../yaml/edit/style.ts'
import { applyEdits, editsFor, type SpanEdit } from '../../yaml/edit.ts'
import { fieldOf } from '../../yaml/fields.ts'
import { nodeAt, pathAt } from '../../yaml/locate.ts'
import { atValue, type Path } from '../../yaml/path.ts'
import { printObject } from '../../yaml/print.ts'

/** An edit of a file's text. An edit of a file that does not exist creates it. */
export interface FileEdit extends SpanEdit {
  uri: string
}

/** The ways to write all edits, the nearest first. Each puts new objects one step further from their neighbors. */
export function placements(
  edits: readonly ObjectEdit[],
  snapshot: Snapshot,
  deployments: readonly Deployment[],
): FileEdit[][] {
  const changes = groupBy(
    edits.flatMap(one => ('object' in one ? one : [])),
    ({ object }) => object,
  )
  const own = Array.from(changes, ([object, same]) =>
    changeInFile(
      object,
      same.flatMap(one => one.changes),
      snapshot,
    ),
  )
  const added = edits.flatMap(one => ('values' in one ? [placesFor(one, snapshot, deployments)] : []))
  if ([...own, ...added].some(({ length }) => length === 0)) return []
  const count = Math.max(1, ...added.map(({ length }) => length))
  return Array.from({ length: count }, (_, i) => [
    ...own.flat(),
    ...added.flatMap(places => places[i] ?? places.at(-1) ?? []),
  ])
}

/** The new text of each file. */
export const textsAfter = (edits: readonly FileEdit[], { files }: Snapshot): Map<string, string> =>
  new Map(
    Array.from(
      groupBy(edits, ({ uri }) => uri),
      ([uri, own]) => [uri, applyEdits(files.get(uri)?.text() ?? '', own)],
    ),
  )

/** None if the user cannot write the document: it is in a string, in an archive, or the output of a program. */
function inFile(
  { uri, outer, embedding }: KubernetesObject,
  edits: readonly SpanEdit[],
  { files }: Snapshot,
): FileEdit[] {
  const file = files.get(uri)
  const offset = file?.stream().documents.find(({ document }) => document === outer)?.offset
  if (offset === undefined || embedding || file?.outputOf) return []
  return edits.map(({ span, newText }) => ({
    uri,
    newText,
    span: { start: span.start + offset, end: span.end + offset },
  }))
}

function changeInFile(built: KubernetesObject, changes: readonly Change[], snapshot: Snapshot): FileEdit[] {
  const written = changes.flatMap(change => {
    const found = writtenAt(built, change.path)
    return found ? { object: found.object, change: { ...change, path: found.path } } : []
  })
  const edits = Array.from(
    groupBy(written, ({ object }) => object),
    ([object, own]) =>
      inFile(
        object,
        editsFor(
          object.document,
          own.map(({ change }) => change),
        ),
        snapshot,
      ),
  )
  return written.length === changes.length && edits.every(({ length }) => length > 0) ? edits.flat() : []
}

/** Where a value is written: in its own file, a patch, a template or the values of a chart. Its first scalar leads there. */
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

/** After a neighbor in its file; or in a new file of a kustomization that takes the neighbor in, or of its folder. */
function placesFor({ values, near }: NewObjects, snapshot: Snapshot, deployments: readonly Deployment[]): FileEdit[][] {
  const neighbors = near.filter(({ rendered }) => !rendered)
  const beside = neighbors.map(object =>
    inFile(
      object,
      object.path.length > 0
        ? []
        : values.flatMap(value => newDocumentAfter(object.document, asWrittenNextTo(object, value))),
      snapshot,
    ),
  )
  const [first = neighbors[0]] = near
  if (!first || snapshot.files.get(first.uri)?.outputOf) return []
  const overlays = kustomizationsAbove(first, snapshot, deployments)
  const newFile = (besides: string, isWhole: boolean): FileEdit => {
    const style = styleAround(first.document, first.root, '', [])
    const lines = values.flatMap((value, i) => [
      ...(i > 0 ? ['---'] : []),
      ...printObject(isWhole ? withoutUnknown(value) : asWrittenNextTo(first, value), style),
    ])
    return {
      uri: freeUri(besides, values[0]?.metadata.name ?? '', snapshot),
      span: { start: 0, end: 0 },
      newText: [...lines, ''].join(style.break),
    }
  }
  const inOverlays = overlays.map(({ object }) => {
    const file = newFile(object.uri, true)
    const name = file.uri.slice(file.uri.lastIndexOf('/') + 1)
    const change: Change = fieldOf(object.root, 'resources')
      ? { op: 'append', path: ['resources'], value: name }
      : { op: 'insert', path: [], key: 'resources', value: [name] }
    const listed = inFile(object, editsFor(object.document, [change]), snapshot)
    return listed.length > 0 ? [file, ...listed] : []
  })
  const inFolder = overlays.length === 0 && !first.rendered ? [[newFile(first.uri, false)]] : []
  return [...beside.filter(({ length }) => length > 0).slice(0, 1), ...inOverlays, ...inFolder].filter(
    ({ length }) => length > 0,
  )
}

/** The innermost first. */
function kustomizationsAbove(
  { uri }: KubernetesObject,
  snapshot: Snapshot,
  deployments: readonly Deployment[],
): Kustomization[] {
  const project = snapshot.project()
  const paths = new Set(deployments.flatMap(({ files }) => (files.has(pathOf(uri)) ? [...files] : [])))
  const all = [...paths].flatMap(path => {
    const found = project.kustomizationAt(pathOf(path, '..'))
    return found && pathOf(found.object.uri) === path ? found : []
  })
  const sizes = new Map(all.map(one => [one, project.filesFor(one)]))
  const takesIn = (one: Kustomization) =>
    sizes.get(one)?.some(file => typeof file === 'object' && 'uri' in file && file.uri === uri)
  return all.filter(takesIn).toSorted((a, b) => (sizes.get(a)?.length ?? 0) - (sizes.get(b)?.length ?? 0))
}

function freeUri(besides: string, name: string, { files }: Snapshot): string {
  const folder = besides.slice(0, besides.lastIndexOf('/') + 1)
  return `${folder}${freeName([name], one => files.has(`${folder}${one}.yaml`))}.yaml`
}

type Value = NewObjects['values'][number]

const withoutNamespace = (value: Value): { [key: string]: Json } => ({
  ...value,
  metadata: { name: value.metadata.name },
})

export const withoutUnknown = (value: Value): { [key: string]: Json } =>
  'namespace' in value.metadata && value.metadata.namespace === FILES_NAMESPACE ? withoutNamespace(value) : value

/** If the neighbor gets its namespace when it is applied, so does the new object. */
function asWrittenNextTo(neighbor: KubernetesObject, value: Value): { [key: string]: Json } {
  const written = readerOf(neighbor.document.root, []).struct('metadata')?.text('namespace') ?? ''
  const isSame = 'namespace' in value.metadata && value.metadata.namespace === nameOf(neighbor).namespace
  return isSame && written === '' ? withoutNamespace(value) : withoutUnknown(value)
}
