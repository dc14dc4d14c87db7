/** Utilities for editing source files. */
import { isArchive } from '../../../base/file-names.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { installedChartOf } from '../../../workspace/charts/install.ts'
import { resolvePath, toFolderPrefix } from '../../../workspace/files/paths.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import type { Json } from '../../../yaml/change.ts'
import { applyEdits, type SpanEdit } from '../../../yaml/edit/edit.ts'
import type { Path } from '../../../yaml/path.ts'
import { isEncrypted } from '../../../yaml/sops.ts'

/** An edit of a file's text. An edit of a file that does not exist creates it. */
export interface FileEdit extends SpanEdit {
  uri: string
}

/** Applies edits in memory and returns the new text of each edited file, by URI. */
export const applyFileEdits = (edits: readonly FileEdit[], { files }: Snapshot): Map<string, string> =>
  new Map(
    Array.from(
      Map.groupBy(edits, ({ uri }) => uri),
      ([uri, fileEdits]) => [uri, applyEdits(files.get(uri)?.text() ?? '', fileEdits)],
    ),
  )

/** Whether SOPS has encrypted a file, so that it must not be edited. */
export const isEncryptedFile = (uri: string, { files }: Snapshot): boolean =>
  (files.get(uri)?.stream().documents ?? []).some(({ document }) => isEncrypted(document.root))

/** The current folder is "", which is also a prefix of the paths outside of it, such as "../base/rbac.yaml". */
export function isInFolder(uri: string, folder: string): boolean {
  const path = resolvePath(uri)
  const prefix = toFolderPrefix(folder)
  return path.startsWith(prefix) && !path.startsWith(`${prefix}../`)
}

/**
 * Returns the file offset of `written`, a source document of `built`. Returns undefined if the document is not editable
 * because it is in a string, an archive, a vendored chart or command output.
 */
export function findDocumentOffset(
  written: KubernetesObject,
  built: KubernetesObject,
  { files }: Snapshot,
): number | undefined {
  const file = files.get(written.uri)
  const isDependency = installedChartOf(built)?.chart.vendoredFolders.some(folder => isInFolder(written.uri, folder))
  if (written.embedding || file?.outputOf || isArchive(file?.path ?? '') || isDependency) return undefined
  return file?.stream().documents.find(({ document }) => document === written.outer)?.offset
}

export const placeEditsInFile = (uri: string, offset: number | undefined, edits: readonly SpanEdit[]): FileEdit[] =>
  offset === undefined
    ? []
    : edits.map(({ span, newText }) => ({ uri, newText, span: { start: span.start + offset, end: span.end + offset } }))

/**
 * Maps each string in a JSON value. `map` receives the key path without list indexes, and returns undefined to remove
 * the entry.
 */
export const mapStrings = (value: Json, map: (text: string, keys: Path) => string | undefined, keys: Path = []): Json =>
  mapScalars(value, (scalar, path) => (typeof scalar === 'string' ? (map(scalar, path) ?? null) : scalar), keys)

/** Maps each scalar in a JSON value. `map` returns null to remove a mapping entry. */
export function mapScalars(value: Json, map: (scalar: Json, keys: Path) => Json, keys: Path = []): Json {
  if (Array.isArray(value)) return value.map(item => mapScalars(item, map, keys))
  if (typeof value !== 'object' || value === null) return map(value, keys)
  const entries = Object.entries(value).map(([key, child]) => [key, mapScalars(child, map, [...keys, key])])
  return Object.fromEntries(entries.filter(([, child]) => child !== null))
}
