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
import { RENDERED_SCHEME } from '../protocol.ts'
import type { FindConfiguration } from './configurations.ts'
import type { OpenDocuments } from './documents.ts'
import type { Environment } from './environment.ts'
import { createFileGroup, type FileGroup } from './file-groups.ts'
import { findChartFolders, mayHaveRole } from './file-kinds.ts'
import { type Content, type FileUse, isOnlyForMarkers, type ListedFiles, toSourceFile } from './file-source.ts'
import { createKustomizeFiles } from './kustomize-files.ts'
import { isWalkthroughUri, PREVIEW_SCHEME, WALKTHROUGH_SCHEME } from './shared-uris.ts'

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

interface StoreState {
  readonly folders: readonly string[]
  /** The folders, each with a final slash. */
  readonly folderPrefixes: readonly string[]
  readonly host: Pick<Environment, 'configurationFor' | 'findRepository'>
  readonly documents: OpenDocuments
  readonly isDownloaded: (uri: string) => boolean
  readonly groups: Map<string, FileGroup>
  /** The revision of each open file that its group has. */
  readonly syncedRevisions: Map<string, number>
  readonly unreadGoFiles: Set<string>
  readonly markerFiles: Set<string>
  readonly kustomizeFiles: ReturnType<typeof createKustomizeFiles>
  files: ListedFiles
  hasRoles: boolean
}

/**
 * Creates an empty store that sorts the files of these folders into groups of related files. `read` adds a saved file,
 * and `sync` adds the open ones.
 */
export function createFileStore(
  folders: readonly string[],
  host: StoreState['host'],
  documents: OpenDocuments,
  isDownloaded: (uri: string) => boolean,
): FileStore {
  const state: StoreState = {
    folders,
    folderPrefixes: folders.map(folder => folder.replace(/\/?$/, '/')),
    host,
    documents,
    isDownloaded,
    groups: new Map(),
    syncedRevisions: new Map(),
    unreadGoFiles: new Set(),
    markerFiles: new Set(),
    kustomizeFiles: createKustomizeFiles(uri => isInFolders(state, uri)),
    files: NOT_LISTED,
    hasRoles: false,
  }
  return {
    folders,
    configurationFor: uri => configurationFor(state, uri),
    groupNameOf: uri => groupNameOf(state, uri),
    groupOf: uri => groupOf(state, uri),
    sync: () => sync(state),
    takeUnreadGoFiles: () => takeUnreadGoFiles(state),
    takeChangedKustomizeFiles: state.kustomizeFiles.takeChanges,
    versionsOf: contents => versionsOf(state, contents),
    read: uri => (isOnlyForMarkers(uri, state.files.charts) ? readGoFile(state, uri) : readManifest(state, uri)),
    markerFiles: () => [...state.markerFiles],
    files: () => state.files,
    setFiles: listing => setFiles(state, listing),
    groupNames: () => [...state.groups.keys()].filter(name => !hasOwnGroup(state, name) && !isWalkthroughUri(name)),
    uris: () => [...state.groups.values()].flatMap(group => group.uris()),
    isChecked: uri => isInFolders(state, uri) && (isManifest(state, uri) || isTemplate(state, uri)),
    valuesFiles: () => [...state.groups.values()].flatMap(({ values }) => [...values]),
  }
}

const configurationFor = (state: StoreState, uri: string) =>
  state.isDownloaded(uri) ? undefined : (state.host.configurationFor(uri) ?? state.files.configurationFor?.(uri))

const isIgnored = (state: StoreState, uri: string): boolean => configurationFor(state, uri)?.ignores(uri) === true

/**
 * Whether a file is not ignored, or is in a chart that is not ignored. A chart needs all of its files, also those
 * that are not checked.
 */
const isNeeded = (state: StoreState, uri: string): boolean =>
  !isIgnored(state, uri) || !isIgnored(state, state.files.charts.chartFileOf(uri) ?? uri)

/**
 * Whether a file is kept in `groupOf(uri)`. A downloaded file can be open, and the cache can be inside a folder.
 * Still, such a file only counts through the targets that name it.
 */
const belongsInGroup = (state: StoreState, uri: string): boolean => !state.isDownloaded(uri) && isNeeded(state, uri)

const hasOwnGroup = (state: StoreState, uri: string): boolean => showsOtherState(uri) || state.isDownloaded(uri)

function groupNameOf(state: StoreState, uri: string): string {
  if (hasOwnGroup(state, uri)) return uri
  if (isWalkthroughUri(uri)) return `${WALKTHROUGH_SCHEME}:/${CONFIG_FILE}`
  const configuration = configurationFor(state, uri)
  if (configuration) return configuration.uri
  // A file outside of all folders, such as an untitled one, belongs to the first folder.
  const folder = state.folderPrefixes.findLast(prefix => uri.startsWith(prefix)) ?? state.folderPrefixes[0] ?? '/'
  return `${folder}${CONFIG_FILE}`
}

/** To open a folder is to name it. Without Git, it is also the repository. */
function findTestDataSettings(state: StoreState, groupName: string): TestDataSettings {
  const root =
    state.host.findRepository?.(groupName) ?? state.folderPrefixes.find(prefix => groupName.startsWith(prefix))
  return { repository: root && folderPath(root), namedPaths: state.folders.map(folderPath) }
}

function groupOf(state: StoreState, uri: string): FileGroup {
  const name = groupNameOf(state, uri)
  const group =
    state.groups.get(name) ?? createFileGroup(name, configurationFor(state, uri), findTestDataSettings(state, name))
  state.groups.set(name, group)
  return group
}

const groupsWithValuesFile = (state: StoreState, uri: string): FileGroup[] =>
  [...state.groups.values()].filter(({ values }) => values.has(uri))

const fileAt = (state: StoreState, uri: string) =>
  (groupsWithValuesFile(state, uri)[0] ?? groupOf(state, uri)).fileAt(uri)

const withoutObjectsIfIgnored = (state: StoreState, file: SourceFile) =>
  isIgnored(state, file.uri) ? { ...file, objects: () => [] } : file

/**
 * Stores a file in `groupOf(uri)` and in each group that uses it as Helm values. Without `file`, it removes the file
 * from them.
 */
function putInGroups(state: StoreState, uri: string, file: SourceFile | undefined): void {
  const storedFile = file && withoutObjectsIfIgnored(state, file)
  groupOf(state, uri).put(uri, belongsInGroup(state, uri) ? storedFile : undefined)
  for (const group of groupsWithValuesFile(state, uri)) group.put(uri, storedFile)
  if (isKustomization(uri) && !hasOwnGroup(state, uri))
    state.kustomizeFiles.putKustomization(uri, groupOf(state, uri).fileAt(uri))
  if (file && isGoFile(uri) && mayMatterInGo(file.text())) state.markerFiles.add(uri)
  else state.markerFiles.delete(uri)
}

function sync(state: StoreState): string[] {
  for (const document of state.documents.all()) {
    const { uri, revision } = document
    if (state.syncedRevisions.get(uri) === revision) continue
    state.syncedRevisions.set(uri, revision)
    putInGroups(state, uri, editedFile(uri, document.stream(fileAt(state, uri)?.stream())))
  }
  const closedUris = [...state.syncedRevisions.keys()].filter(uri => !state.documents.get(uri))
  for (const uri of closedUris) state.syncedRevisions.delete(uri)
  return closedUris
}

/**
 * Reads a saved Go file, keeps it if it may matter, and returns whether the kept text has changed.
 * Before any role was read, it only remembers the URI for later.
 */
async function readGoFile(state: StoreState, uri: string): Promise<boolean> {
  if (!pathsInFolders(state, uri).some(isGoSource) || !belongsInGroup(state, uri)) return false
  if (!state.hasRoles) {
    state.unreadGoFiles.add(uri)
    return false
  }
  const fileOnDisk = await state.files.read(uri)
  const file = fileOnDisk && mayMatterInGo(fileOnDisk.text()) ? fileOnDisk : undefined
  if (file?.text() === fileAt(state, uri)?.text()) return false
  putInGroups(state, uri, file)
  return true
}

function takeUnreadGoFiles(state: StoreState): string[] {
  if (!state.hasRoles) return []
  const uris = [...state.unreadGoFiles]
  state.unreadGoFiles.clear()
  return uris
}

const isManifest = (state: StoreState, uri: string): boolean => isManifestFileName(uri) || state.kustomizeFiles.has(uri)

const useOf = (state: StoreState, uri: string): FileUse => ({
  isValues: groupsWithValuesFile(state, uri).length > 0,
  isForKustomize: state.kustomizeFiles.has(uri),
})

/** Whether a file is worth reading: it is a manifest, is named like another tool's file, is in a chart, or is already stored. */
const canAffectResults = (state: StoreState, uri: string): boolean =>
  isManifest(state, uri) ||
  findOtherToolByFileName(uri) !== undefined ||
  state.files.charts.chartFileOf(uri) !== undefined ||
  fileAt(state, uri) !== undefined

/** Reads a saved manifest, values file or file of a chart into its groups, and returns whether it has changed. */
async function readManifest(state: StoreState, uri: string): Promise<boolean> {
  const use = useOf(state, uri)
  const file =
    use.isValues || (canAffectResults(state, uri) && belongsInGroup(state, uri))
      ? await state.files.read(uri, use)
      : undefined
  const previousFile = fileAt(state, uri)
  state.hasRoles ||= mayHaveRole(file?.text() ?? '')
  if (state.documents.get(uri)) {
    // The editor's text wins over the saved one. If the open file was left out so far, a chart or a target may
    // need it now, so the next `sync` adds it.
    if (!previousFile) state.syncedRevisions.delete(uri)
    return false
  }
  const isChanged =
    previousFile?.text() !== file?.text() ||
    previousFile?.bytes !== file?.bytes ||
    previousFile?.unreadReason !== file?.unreadReason ||
    // A chart's file has the same text as before when a kustomization begins to name it.
    (use.isForKustomize === true && previousFile?.objects().length !== file?.objects().length)
  putInGroups(state, uri, isChanged ? file : previousFile)
  // The objects are parsed now, between pauses. Parsing those of all files at once would block the first request.
  if (!file?.isForHelm) fileAt(state, uri)?.objects()
  return isChanged
}

/** Whether a file is in a Go vendor folder below an open folder. The user can also open a vendored module itself. */
function isVendoredBelow(state: StoreState, prefix: string, uri: string): boolean {
  const indexUris = state.files.vendorIndexUris.filter(indexUri => indexUri.startsWith(prefix))
  return isInGoVendorFolder(uri, indexUris)
}

/** Returns the path of a file below each open folder whose search would find it. */
const pathsInFolders = (state: StoreState, uri: string): string[] =>
  state.folderPrefixes
    .filter(prefix => uri.startsWith(prefix) && !isVendoredBelow(state, prefix, uri))
    .map(prefix => uri.slice(prefix.length))
    .filter(isReachedBySearch)

const isInFolders = (state: StoreState, uri: string): boolean => pathsInFolders(state, uri).length > 0

/** Whether a file is a Helm template. A template of a chart can have any extension. */
const isTemplate = (state: StoreState, uri: string): boolean =>
  state.files.charts.isForHelm(uri) && uri.includes('/templates/')

function versionsOf(state: StoreState, contents: ReadonlyMap<string, Content>): FileVersion[] {
  // The other version can have a chart that has since been deleted.
  const charts = findChartFolders([...state.files.charts.chartUris, ...contents.keys()])
  return [...contents].flatMap(([uri, content]) => {
    const valuesGroups = [...state.groups].flatMap(([name, { values }]) => (values.has(uri) ? name : []))
    const isListed =
      isInFolders(state, uri) &&
      belongsInGroup(state, uri) &&
      (isManifest(state, uri) || charts.chartFileOf(uri) !== undefined)
    const homeGroups = isListed || groupOf(state, uri).fileAt(uri) ? [groupNameOf(state, uri)] : []
    const file =
      content === undefined
        ? undefined
        : withoutObjectsIfIgnored(state, toSourceFile(uri, content, charts, useOf(state, uri)).file)
    return [...homeGroups, ...valuesGroups].map(group => ({ group, uri, file }))
  })
}

function setFiles(state: StoreState, listing: ListedFiles): void {
  state.files = listing
  for (const uri of listing.goUris) state.unreadGoFiles.add(uri)
  // The client's configurations are only known now, so the open files can belong to other groups.
  if (listing.configurationFor) {
    state.groups.clear()
    state.syncedRevisions.clear()
  }
}
