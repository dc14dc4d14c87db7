/** Edits of the files that the user writes. */
import { groupBy } from '../../base/group-by.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { toFolderPrefix } from '../../workspace/charts/find-charts.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Json } from '../../yaml/change.ts'
import { applyEdits, type SpanEdit } from '../../yaml/edit.ts'
import type { Path } from '../../yaml/path.ts'

/** An edit of a file's text. An edit of a file that does not exist creates it. */
export interface FileEdit extends SpanEdit {
  uri: string
}

/** The new text of each file. */
export const applyFileEdits = (edits: readonly FileEdit[], { files }: Snapshot): Map<string, string> =>
  new Map(
    Array.from(
      groupBy(edits, ({ uri }) => uri),
      ([uri, fileEdits]) => [uri, applyEdits(files.get(uri)?.text() ?? '', fileEdits)],
    ),
  )

export const isInFolder = (uri: string, folder: string): boolean => resolvePath(uri).startsWith(toFolderPrefix(folder))

/** Where a document of `built` starts. undefined if it is in a string, an archive, another author's chart or the output of a program. */
export function findDocumentOffset(
  written: KubernetesObject,
  built: KubernetesObject,
  { files }: Snapshot,
): number | undefined {
  const file = files.get(written.uri)
  const isDependency = installedChartOf(built)?.chart.vendoredFolders.some(folder => isInFolder(written.uri, folder))
  if (written.embedding || file?.outputOf || file?.path.endsWith('.tgz') || isDependency) return undefined
  return file?.stream().documents.find(({ document }) => document === written.outer)?.offset
}

export const placeEditsInFile = (uri: string, offset: number | undefined, edits: readonly SpanEdit[]): FileEdit[] =>
  offset === undefined
    ? []
    : edits.map(({ span, newText }) => ({ uri, newText, span: { start: span.start + offset, end: span.end + offset } }))

/** Replaces each string, or removes its entry. `keys` lead to it. */
export const mapStrings = (value: Json, map: (text: string, keys: Path) => string | undefined, keys: Path = []): Json =>
  mapScalars(value, (scalar, path) => (typeof scalar === 'string' ? (map(scalar, path) ?? null) : scalar), keys)

/** Replaces each scalar. null removes its entry. */
export function mapScalars(value: Json, map: (scalar: Json, keys: Path) => Json, keys: Path = []): Json {
  if (Array.isArray(value)) return value.map(item => mapScalars(item, map, keys))
  if (typeof value !== 'object' || value === null) return map(value, keys)
  const entries = Object.entries(value).map(([key, child]) => [key, mapScalars(child, map, [...keys, key])])
  return Object.fromEntries(entries.filter(([, child]) => child !== null))
}
