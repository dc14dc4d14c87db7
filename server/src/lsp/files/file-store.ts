/**
 * Stores the workspace's saved and open files, sorted into groups of related files. The store is replaced when a
 * configuration changes.
 */

import {
  findOtherToolByFileName,
  isGoFile,
  isGoSource,
  isInGoVendorFolder,
  isKustomization,
  isManifestFileName,
  isSkippedFolder,
  mayMatterInGo,
} from '../../base/file-names.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { folderPath } from '../../workspace/files/paths.ts'
import { editedFile, type SourceFile } from '../../workspace/files/source-file.ts'
import type { TestDataSettings } from '../../workspace/project/test-data.ts'
import { PREVIEW_SCHEME, RENDERED_SCHEME } from '../protocol.ts'
import type { FindConfiguration } from './configurations.ts'
import type { OpenDocuments } from './documents.ts'
import type { Environment } from './environment.ts'
import { createFileGroup, type FileGroup } from './file-groups.ts'
import { findChartFolders, mayHaveRole } from './file-kinds.ts'
import { type Content, type FileUse, isOnlyForMarkers, type ListedFiles, toSourceFile } from './file-source.ts'
import { createKustomizeFiles } from './kustomize-files.ts'
import { isWalkthroughUri, WALKTHROUGH_SCHEME } from './shared-uris.ts'

export interface FileStore {
  folders: readonly string[]
  files(): ListedFiles
  setFiles(files: ListedFiles): void
  configurationFor: FindConfiguration
  /** A group is named by the URI that its configuration has, or would have. */
  groupNameOf(uri: string): string
  groupOf(uri: string): FileGroup
  /** Lists the groups of the user's current files, without downloads, previews and the walkthrough. */
  groupNames(): string[]
  /** The files that the groups have now. */
  uris(): string[]
  /** Whether a check of the workspace includes this file: a manifest or a template in one of the folders. */
  isChecked(uri: string): boolean
  /** The values files that definitions name. */
  valuesFiles(): string[]
  /**
   * Returns the Go files that still have to be read, each only once. Markers only matter for roles, so there are none
   * before a role was read.
   */
  takeUnreadGoFiles(): string[]
  /**
   * Returns the files without a manifest extension that kustomizations started or stopped referencing since the last
   * call.
   */
  takeChangedKustomizeFiles(): string[]
  /** The Go files that were read and have markers. */
  markerFiles(): string[]
  /**
   * Puts the current text of the open files into their groups. Returns the files that were closed since the last call.
   */
  sync(): string[]
  /** Reads the saved file if it can affect any result. Returns whether it has changed. */
  read(uri: string): Promise<boolean>
  /**
   * Converts other versions of files, such as the last commit's, to source files for each group that would contain
   * them.
   */
  versionsOf(contents: ReadonlyMap<string, Content>): FileVersion[]
}

export interface FileVersion {
  group: string
  uri: string
  file: SourceFile | undefined
}

const NOT_LISTED: ListedFiles = {
  uris: [],
  goUris: new Set(),
  vendorIndexUris: [],
  charts: findChartFolders([]),
  read: async () => undefined,
}

/**
 * Whether a URI is that of a live cluster, a commit or a preview. These show other states of the user's objects, so
 * they must not be mixed with the files.
 */
const showsOtherState = (uri: string): boolean =>
  [RENDERED_SCHEME, PREVIEW_SCHEME, 'git'].some(scheme => uri.startsWith(`${scheme}:`))

/**
 * Whether the search of a folder would reach this path below it. A client can send a URI with "..", which starts like
 * an open folder but leads out of it.
 */
function isReachedBySearch(relativePath: string): boolean {
  const folderNames = relativePath.split('/').slice(0, -1)
  return !folderNames.some(name => name === '..' || isSkippedFolder(name))
}

/**
 * Creates an empty store that sorts the files of these folders into groups of related files. `read` adds a saved file,
 * and `sync` adds the open ones.
 */
export function createFileStore(
  folders: readonly string[],
  host: Pick<Environment, 'configurationFor' | 'findRepository'>,
  documents: OpenDocuments,
  isDownloaded: (uri: string) => boolean,
): FileStore {
  let files = NOT_LISTED
  const groups = new Map<string, FileGroup>()
  /** The revision of each open file that its group has. */
  const syncedRevisions = new Map<string, number>()
  const unreadGoFiles = new Set<string>()
  const markerFiles = new Set<string>()
  const kustomizeFiles = createKustomizeFiles(uri => isInFolders(uri))
  let hasRoles = false

  const folderPrefixes = folders.map(folder => folder.replace(/\/?$/, '/'))
  const configurationFor = (uri: string) =>
    isDownloaded(uri) ? undefined : (host.configurationFor(uri) ?? files.configurationFor?.(uri))
  const isIgnored = (uri: string): boolean => configurationFor(uri)?.ignores(uri) === true
  /**
   * Whether a file is not ignored, or is in a chart that is not ignored. A chart needs all of its files, also those
   * that are not checked.
   */
  const isNeeded = (uri: string): boolean => !isIgnored(uri) || !isIgnored(files.charts.chartFileOf(uri) ?? uri)
  /**
   * Whether a file is kept in `groupOf(uri)`. A downloaded file can be open, and the cache can be inside a folder.
   * Still, such a file only counts through the targets that name it.
   */
  const belongsInGroup = (uri: string): boolean => !isDownloaded(uri) && isNeeded(uri)

  const hasOwnGroup = (uri: string): boolean => showsOtherState(uri) || isDownloaded(uri)

  function groupNameOf(uri: string): string {
    if (hasOwnGroup(uri)) return uri
    if (isWalkthroughUri(uri)) return `${WALKTHROUGH_SCHEME}:/${CONFIG_FILE}`
    const configuration = configurationFor(uri)
    if (configuration) return configuration.uri
    // A file outside of all folders, such as an untitled one, belongs to the first folder.
    const folder = folderPrefixes.findLast(prefix => uri.startsWith(prefix)) ?? folderPrefixes[0] ?? '/'
    return `${folder}${CONFIG_FILE}`
  }

  /** To open a folder is to name it. Without Git, it is also the repository. */
  function findTestDataSettings(groupName: string): TestDataSettings {
    const root = host.findRepository?.(groupName) ?? folderPrefixes.find(prefix => groupName.startsWith(prefix))
    return { repository: root && folderPath(root), namedPaths: folders.map(folderPath) }
  }

  function groupOf(uri: string): FileGroup {
    const name = groupNameOf(uri)
    const group = groups.get(name) ?? createFileGroup(name, configurationFor(uri), findTestDataSettings(name))
    groups.set(name, group)
    return group
  }

  const groupsWithValuesFile = (uri: string): FileGroup[] =>
    [...groups.values()].filter(({ values }) => values.has(uri))
  const fileAt = (uri: string) => (groupsWithValuesFile(uri)[0] ?? groupOf(uri)).fileAt(uri)

  const withoutObjectsIfIgnored = (file: SourceFile) => (isIgnored(file.uri) ? { ...file, objects: () => [] } : file)

  /**
   * Stores a file in `groupOf(uri)` and in each group that uses it as Helm values. Without `file`, it removes the file
   * from them.
   */
  function putInGroups(uri: string, file: SourceFile | undefined): void {
    const storedFile = file && withoutObjectsIfIgnored(file)
    groupOf(uri).put(uri, belongsInGroup(uri) ? storedFile : undefined)
    for (const group of groupsWithValuesFile(uri)) group.put(uri, storedFile)
    if (isKustomization(uri) && !hasOwnGroup(uri)) kustomizeFiles.putKustomization(uri, groupOf(uri).fileAt(uri))
    if (file && isGoFile(uri) && mayMatterInGo(file.text())) markerFiles.add(uri)
    else markerFiles.delete(uri)
  }

  function sync(): string[] {
    for (const document of documents.all()) {
      const { uri, revision } = document
      if (syncedRevisions.get(uri) === revision) continue
      syncedRevisions.set(uri, revision)
      putInGroups(uri, editedFile(uri, document.stream(fileAt(uri)?.stream())))
    }
    const closedUris = [...syncedRevisions.keys()].filter(uri => !documents.get(uri))
    for (const uri of closedUris) syncedRevisions.delete(uri)
    return closedUris
  }

  /**
   * Reads a saved Go file, keeps it if it may matter, and returns whether the kept text has changed.
   * Before any role was read, it only remembers the URI for later.
   */
  async function readGoFile(uri: string): Promise<boolean> {
    if (!pathsInFolders(uri).some(isGoSource) || !belongsInGroup(uri)) return false
    if (!hasRoles) {
      unreadGoFiles.add(uri)
      return false
    }
    const fileOnDisk = await files.read(uri)
    const file = fileOnDisk && mayMatterInGo(fileOnDisk.text()) ? fileOnDisk : undefined
    if (file?.text() === fileAt(uri)?.text()) return false
    putInGroups(uri, file)
    return true
  }

  function takeUnreadGoFiles(): string[] {
    if (!hasRoles) return []
    const uris = [...unreadGoFiles]
    unreadGoFiles.clear()
    return uris
  }

  const isManifest = (uri: string): boolean => isManifestFileName(uri) || kustomizeFiles.has(uri)

  const useOf = (uri: string): FileUse => ({
    isValues: groupsWithValuesFile(uri).length > 0,
    isForKustomize: kustomizeFiles.has(uri),
  })

  /** Whether a file is worth reading: it is a manifest, is named like another tool's file, is in a chart, or is already stored. */
  const canAffectResults = (uri: string): boolean =>
    isManifest(uri) ||
    findOtherToolByFileName(uri) !== undefined ||
    files.charts.chartFileOf(uri) !== undefined ||
    fileAt(uri) !== undefined

  /** Reads a saved manifest, values file or file of a chart into its groups, and returns whether it has changed. */
  async function readManifest(uri: string): Promise<boolean> {
    const use = useOf(uri)
    const file = use.isValues || (canAffectResults(uri) && belongsInGroup(uri)) ? await files.read(uri, use) : undefined
    const previousFile = fileAt(uri)
    hasRoles ||= mayHaveRole(file?.text() ?? '')
    if (documents.get(uri)) {
      // The editor's text wins over the saved one. If the open file was left out so far, a chart or a target may
      // need it now, so the next `sync` adds it.
      if (!previousFile) syncedRevisions.delete(uri)
      return false
    }
    const isChanged =
      previousFile?.text() !== file?.text() ||
      previousFile?.bytes !== file?.bytes ||
      previousFile?.unreadReason !== file?.unreadReason ||
      // A chart's file has the same text as before when a kustomization begins to name it.
      (use.isForKustomize === true && previousFile?.objects().length !== file?.objects().length)
    putInGroups(uri, isChanged ? file : previousFile)
    // The objects are parsed now, between pauses. Parsing those of all files at once would block the first request.
    if (!file?.isForHelm) fileAt(uri)?.objects()
    return isChanged
  }

  /** Whether a file is in a Go vendor folder below an open folder. The user can also open a vendored module itself. */
  function isVendoredBelow(prefix: string, uri: string): boolean {
    const indexUris = files.vendorIndexUris.filter(indexUri => indexUri.startsWith(prefix))
    return isInGoVendorFolder(uri, indexUris)
  }

  /** Returns the path of a file below each open folder whose search would find it. */
  const pathsInFolders = (uri: string): string[] =>
    folderPrefixes
      .filter(prefix => uri.startsWith(prefix) && !isVendoredBelow(prefix, uri))
      .map(prefix => uri.slice(prefix.length))
      .filter(isReachedBySearch)
  const isInFolders = (uri: string): boolean => pathsInFolders(uri).length > 0

  /** Whether a file is a Helm template. A template of a chart can have any extension. */
  const isTemplate = (uri: string): boolean => files.charts.isForHelm(uri) && uri.includes('/templates/')

  function versionsOf(contents: ReadonlyMap<string, Content>): FileVersion[] {
    // The other version can have a chart that has since been deleted.
    const charts = findChartFolders([...files.charts.chartUris, ...contents.keys()])
    return [...contents].flatMap(([uri, content]) => {
      const valuesGroups = [...groups].flatMap(([name, { values }]) => (values.has(uri) ? name : []))
      const isListed =
        isInFolders(uri) && belongsInGroup(uri) && (isManifest(uri) || charts.chartFileOf(uri) !== undefined)
      const homeGroups = isListed || groupOf(uri).fileAt(uri) ? [groupNameOf(uri)] : []
      const file =
        content === undefined ? undefined : withoutObjectsIfIgnored(toSourceFile(uri, content, charts, useOf(uri)).file)
      return [...homeGroups, ...valuesGroups].map(group => ({ group, uri, file }))
    })
  }

  return {
    folders,
    configurationFor,
    groupNameOf,
    groupOf,
    sync,
    takeUnreadGoFiles,
    takeChangedKustomizeFiles: kustomizeFiles.takeChanges,
    versionsOf,
    read: uri => (isOnlyForMarkers(uri, files.charts) ? readGoFile(uri) : readManifest(uri)),
    markerFiles: () => [...markerFiles],
    files: () => files,
    setFiles(listing) {
      files = listing
      for (const uri of listing.goUris) unreadGoFiles.add(uri)
      // The client's configurations are only known now, so the open files can belong to other groups.
      if (listing.configurationFor) {
        groups.clear()
        syncedRevisions.clear()
      }
    },
    groupNames: () => [...groups.keys()].filter(name => !hasOwnGroup(name) && !isWalkthroughUri(name)),
    uris: () => [...groups.values()].flatMap(group => group.uris()),
    isChecked: uri => isInFolders(uri) && (isManifest(uri) || isTemplate(uri)),
    valuesFiles: () => [...groups.values()].flatMap(({ values }) => [...values]),
  }
}
