import { isKustomization, isManifestFileName } from '../../../base/file-names.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { mapVersions, otherVersion, type Version, type Versions } from '../../../objects/changes.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { isSameFile, type SourceFile, wholeFile } from '../../../workspace/files/source-file.ts'
import { findTestFolder } from '../../../workspace/project/test-data.ts'
import { createSnapshot, type Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { hasSameContent } from '../../../yaml/same-content.ts'

/** Returns the files of one version that are missing or different in the other version. */
export function findChangedFiles(snapshots: Versions<Snapshot>, version: Version): SourceFile[] {
  const counterparts = snapshots[otherVersion(version)].files
  return [...snapshots[version].files.values()].filter(file => !isSameFile(file, counterparts.get(file.uri)))
}

/** Returns all objects of the changed manifests, also of the kinds that no build keeps. Test data is left out. */
export const listChangedManifests = memoizeByObject(
  (snapshots: Versions<Snapshot>): Versions<KubernetesObject[]> =>
    mapVersions(version => {
      const { project, settings } = snapshots[version]
      const { charts, isPatch } = project()
      return findChangedFiles(snapshots, version)
        .filter(({ path }) => isManifestFileName(path) && !isKustomization(path) && !isPatch(path))
        .filter(({ path }) => !charts.isOfChart(path) && findTestFolder(path, settings) === undefined)
        .filter(file => file.text().length <= INPUT_LIMITS.changedFileLength && file.text().includes('apiVersion'))
        .flatMap(file => wholeFile(file).objects())
    }),
)

export const isFileUnchanged = (path: string, { before, after }: Versions<Snapshot>): boolean =>
  isSameFile(before.project().fileAt(path), after.project().fileAt(path))

/** Whether a document of a file differs from the other version's in more than comments and layout. */
export function hasChangedContent(file: SourceFile, version: Version, snapshots: Versions<Snapshot>): boolean {
  const counterparts = snapshots[otherVersion(version)].files.get(file.uri)?.stream().documents ?? []
  return file.stream().documents.some(({ document }, i) => {
    const counterpart = counterparts[i]?.document
    // Template code is not in the YAML tree.
    return (
      !counterpart || (document.template ? document.text !== counterpart.text : !hasSameContent(document, counterpart))
    )
  })
}

/** Whether any file or configured target differs. */
export function hasChanges({ before, after }: Versions<Snapshot>): boolean {
  if (JSON.stringify(before.settings.targets) !== JSON.stringify(after.settings.targets)) return true
  return (
    before.files.size !== after.files.size ||
    [...after.files].some(([uri, file]) => !isSameFile(file, before.files.get(uri)))
  )
}

/** Removes the given unchanged files from both snapshots. Target names are preserved. */
export function withoutFiles(snapshots: Versions<Snapshot>, leftOut: readonly SourceFile[]): Versions<Snapshot> {
  if (leftOut.length === 0) return snapshots
  const uris = new Set(leftOut.map(({ uri }) => uri))
  const keptIn = ({ files }: Snapshot) => [...files.values()].filter(({ uri }) => !uris.has(uri))
  return mapVersions(version => {
    const { settings, nameOf } = snapshots[version]
    return { ...createSnapshot(keptIn(snapshots[version]), settings), nameOf }
  })
}
