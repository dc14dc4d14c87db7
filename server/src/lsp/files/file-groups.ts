/**
 * Groups related files, with one snapshot per group. Files are related if they share a .whichrule.yaml or, without one,
 * a workspace folder.
 */

import type { TargetDefinition } from '../../api/target.ts'
import { isTerraformFile } from '../../base/file-names.ts'
import type { Target } from '../../config/targets.ts'
import { mayInstallCharts } from '../../workspace/files/deployers.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { type SourceFile, unreadFile } from '../../workspace/files/source-file.ts'
import { withoutUnusedTerraform } from '../../workspace/files/terraform-files.ts'
import type { WorkTreeSettings } from '../../workspace/files/work-tree.ts'
import type { TestDataSettings } from '../../workspace/project/test-data.ts'
import { createSnapshot, type Snapshot, type SnapshotSettings } from '../../workspace/snapshot/snapshot.ts'
import { mapTargetPaths } from '../../workspace/targets/target.ts'
import type { ConfigurationFile } from './configurations.ts'
import { uriNextTo } from './file-kinds.ts'

/**
 * A group of related files. Changes are collected until a snapshot is needed, because each new snapshot copies the list
 * of files.
 */
export interface FileGroup {
  /** The URIs of the values files that definitions name. They belong to the group wherever they are. */
  values: ReadonlySet<string>
  /** Replaces a file, or removes it. Returns whether the group has changed. */
  put(uri: string, file: SourceFile | undefined): boolean
  noteOutsideChange(): void
  /** Applies the collected changes of the files that `isIncluded` accepts. The other changes stay pending. */
  snapshot(
    current: Pick<SnapshotSettings, 'kubernetesVersion' | 'findDownload' | 'hclParser'>,
    isIncluded: (uri: string) => boolean,
  ): Snapshot
  /** The latest snapshot that has all files, and whose targets are built. */
  lastBuilt?: Snapshot
}

export type RepositorySettings = TestDataSettings & WorkTreeSettings

/**
 * Creates the store for the files that share a .whichrule.yaml, and are analyzed together. `put` queues a change, and
 * `snapshot` applies the queued changes. `configurationUri` is where the configuration is, or would be.
 */
export function createFileGroup(
  configurationUri: string,
  configuration: ConfigurationFile | undefined,
  repositorySettings: RepositorySettings,
): FileGroup {
  const definitions = readTargetDefinitions(configuration).filter(
    ({ context: kubectlContext }) => kubectlContext === undefined,
  )
  const settings = {
    ...repositorySettings,
    root: resolvePath(configurationUri, '..'),
    assumeEmpty: configuration?.config.assumeEmpty,
    isIgnored: configuration?.ignores,
    targets: definitions.length > 0 ? definitions : undefined,
  }
  const pendingChanges = new Map<string, SourceFile | undefined>()
  let snapshot = createSnapshot([], settings)
  let hasOutsideChange = false
  const terraform = createTerraformFilter()
  const fileAt = (uri: string) => (pendingChanges.has(uri) ? pendingChanges : snapshot.files).get(uri)
  const valuesFiles = definitions.flatMap(({ values = [] }) => values)
  // A values file outside the repository is never read. It stays in the group as an unread file, which is a gap.
  const outsideValuesFiles = new Set<string>()
  for (const uri of valuesFiles) {
    const reason = configuration?.whyOutside?.(uri)
    if (reason === undefined) continue
    outsideValuesFiles.add(uri)
    pendingChanges.set(uri, unreadFile(uri, reason))
  }
  return {
    values: new Set(valuesFiles.filter(uri => !outsideValuesFiles.has(uri))),
    put(uri, file) {
      if (isTerraformFile(uri)) return terraform.put(uri, file)
      const isChange = file !== fileAt(uri) && !outsideValuesFiles.has(uri)
      if (isChange) pendingChanges.set(uri, file)
      return isChange
    },
    noteOutsideChange() {
      hasOutsideChange = true
    },
    snapshot(current, isIncluded) {
      if (hasOutsideChange) snapshot = snapshot.afterOutsideChange()
      hasOutsideChange = false
      const { kubernetesVersion, findDownload, hclParser } = current
      if (kubernetesVersion !== snapshot.settings.kubernetesVersion || hclParser !== snapshot.settings.hclParser)
        snapshot = createSnapshot([...snapshot.files.values()], { ...settings, ...current })
      if (findDownload && findDownload !== snapshot.settings.findDownload)
        snapshot = snapshot.withDownloads(findDownload)
      for (const [uri, file] of terraform.takeChanges()) pendingChanges.set(uri, file)
      const changesToApply = [...pendingChanges].filter(([uri]) => isIncluded(uri))
      if (changesToApply.length > 0) snapshot = snapshot.withFiles(changesToApply)
      for (const [uri] of changesToApply) pendingChanges.delete(uri)
      return snapshot
    },
  }
}

/** Holds all files of Terraform. Only those that can matter become changes of the snapshot. */
function createTerraformFilter() {
  const files = new Map<string, SourceFile>()
  let usedFiles = new Map<string, SourceFile>()
  let hasChanged = false
  return {
    put(uri: string, file: SourceFile | undefined): boolean {
      if (file === files.get(uri)) return false
      // This caches the searches in its text now, while files are read with pauses.
      if (file) mayInstallCharts(file)
      if (file) files.set(uri, file)
      else files.delete(uri)
      hasChanged = true
      return true
    },
    takeChanges(): (readonly [string, SourceFile | undefined])[] {
      if (!hasChanged) return []
      const earlierFiles = usedFiles
      const unreadFiles = [...files.values()].filter(({ unreadReason }) => unreadReason !== undefined)
      usedFiles = new Map(
        [...withoutUnusedTerraform([...files.values()]), ...unreadFiles].map(file => [file.uri, file]),
      )
      hasChanged = false
      const uris = [...new Set([...earlierFiles.keys(), ...usedFiles.keys()])]
      return uris.filter(uri => earlierFiles.get(uri) !== usedFiles.get(uri)).map(uri => [uri, usedFiles.get(uri)])
    },
  }
}

/** The targets of a configuration, with URIs in place of paths. */
export function readTargetDefinitions(
  configuration: Pick<ConfigurationFile, 'uri' | 'config'> | undefined,
): (TargetDefinition & Target)[] {
  if (!configuration) return []
  const toUri = (path: string) => uriNextTo(configuration.uri, path)
  return Object.entries(configuration.config.targets ?? {}).map(([name, target]) => ({
    name,
    ...mapTargetPaths(target, toUri),
  }))
}
