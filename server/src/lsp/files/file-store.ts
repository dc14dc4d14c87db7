/** Keeps the saved and the open files of some folders in their groups. It is discarded as a whole if configurations change. */

import {
  findOtherToolByFileName,
  isGoFile,
  isGoSource,
  isManifestFileName,
  isSkippedFolder,
  mayHaveGoMarkers,
} from '../../base/file-names.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { editedFile, type SourceFile } from '../../workspace/source-file.ts'
import { PREVIEW_SCHEME, RENDERED_SCHEME } from '../protocol.ts'
import type { FindConfiguration } from './configurations.ts'
import type { OpenDocuments } from './documents.ts'
import { createFileGroup, type FileGroup } from './file-groups.ts'
import { findChartFolders, mayHaveRole } from './file-kinds.ts'
import { type Content, isOnlyForMarkers, type ListedFiles, toSourceFile } from './file-source.ts'
import { isWalkthroughUri, WALKTHROUGH_SCHEME } from './shared-uris.ts'

export interface FileStore {
  folders: readonly string[]
  files(): ListedFiles
  setFiles(files: ListedFiles): void
  configurationFor: FindConfiguration
  /** The URI that the configuration of a file has, or would have. It is the same for related files. */
  groupNameOf(uri: string): string
  groupOf(uri: string): FileGroup
  /** The groups of the user's current files. */
  groupNames(): string[]
  /** The files that the groups have now. */
  uris(): string[]
  /** Whether a check of the workspace includes this file: a manifest or a template in one of the folders. */
  isChecked(uri: string): boolean
  /** The values files that definitions name. */
  valuesFiles(): string[]
  /** The Go files that are due to be read, each only once. There are none before a role was read. */
  takeUnreadGoFiles(): string[]
  /** The Go files that were read and have markers. */
  markerFiles(): string[]
  /** Includes the edits since the last call, and returns the files that were closed since. */
  sync(): string[]
  /** Reads the saved file if it can matter. Returns whether it has changed. */
  read(uri: string): Promise<boolean>
  /** What the groups would have in place of their files, if these were the saved contents. */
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
  charts: findChartFolders([]),
  read: async () => undefined,
}

/** What a cluster, a commit or a preview has is another state of the same objects. */
const isOtherState = (uri: string): boolean =>
  [RENDERED_SCHEME, PREVIEW_SCHEME, 'git'].some(scheme => uri.startsWith(`${scheme}:`))

export function createFileStore(
  folders: readonly string[],
  find: FindConfiguration,
  documents: OpenDocuments,
  isDownloaded: (uri: string) => boolean,
): FileStore {
  let files = NOT_LISTED
  const groups = new Map<string, FileGroup>()
  /** Of the open files, as they are in the groups. */
  const revisions = new Map<string, number>()
  const unreadGoFiles = new Set<string>()
  const markerFiles = new Set<string>()
  let hasRoles = false

  const tops = folders.map(folder => folder.replace(/\/?$/, '/'))
  const configurationFor = (uri: string) =>
    isDownloaded(uri) ? undefined : (find(uri) ?? files.configurationFor?.(uri))
  const isIgnored = (uri: string): boolean => configurationFor(uri)?.ignores(uri) === true
  /** A chart needs all of its files, also those that are not checked. */
  const isNeeded = (uri: string): boolean => !isIgnored(uri) || !isIgnored(files.charts.chartFileOf(uri) ?? uri)
  /** A downloaded file can be open, or the cache can be in a folder. It only counts through the deployments that name it. */
  const isWanted = (uri: string): boolean => !isDownloaded(uri) && isNeeded(uri)

  const standsAlone = (uri: string): boolean => isOtherState(uri) || isDownloaded(uri)

  function groupNameOf(uri: string): string {
    if (standsAlone(uri)) return uri
    if (isWalkthroughUri(uri)) return `${WALKTHROUGH_SCHEME}:/${CONFIG_FILE}`
    return configurationFor(uri)?.uri ?? `${tops.findLast(top => uri.startsWith(top)) ?? tops[0] ?? '/'}${CONFIG_FILE}`
  }

  function groupOf(uri: string): FileGroup {
    const name = groupNameOf(uri)
    const group = groups.get(name) ?? createFileGroup(name, configurationFor(uri))
    groups.set(name, group)
    return group
  }

  const groupsNaming = (uri: string): FileGroup[] => [...groups.values()].filter(({ values }) => values.has(uri))
  const fileAt = (uri: string) => (groupsNaming(uri)[0] ?? groupOf(uri)).fileAt(uri)

  const unlessIgnored = (file: SourceFile) => (isIgnored(file.uri) ? { ...file, objects: () => [] } : file)

  function put(uri: string, file: SourceFile | undefined): void {
    const kept = file && unlessIgnored(file)
    groupOf(uri).put(uri, isWanted(uri) ? kept : undefined)
    for (const group of groupsNaming(uri)) group.put(uri, kept)
    if (file && isGoFile(uri) && mayHaveGoMarkers(file.text())) markerFiles.add(uri)
    else markerFiles.delete(uri)
  }

  function sync(): string[] {
    for (const document of documents.all()) {
      const { uri, revision } = document
      if (revisions.get(uri) === revision) continue
      revisions.set(uri, revision)
      put(uri, editedFile(uri, document.stream(fileAt(uri)?.stream())))
    }
    return [...revisions.keys()].filter(uri => !documents.get(uri) && revisions.delete(uri))
  }

  async function readGoFile(uri: string): Promise<boolean> {
    if (!listedPaths(uri).some(isGoSource) || !isWanted(uri)) return false
    if (!hasRoles) {
      unreadGoFiles.add(uri)
      return false
    }
    const saved = await files.read(uri, false)
    const file = saved && mayHaveGoMarkers(saved.text()) ? saved : undefined
    if (file?.text() === fileAt(uri)?.text()) return false
    put(uri, file)
    return true
  }

  function takeUnreadGoFiles(): string[] {
    if (!hasRoles) return []
    const uris = [...unreadGoFiles]
    unreadGoFiles.clear()
    return uris
  }

  async function readManifest(uri: string): Promise<boolean> {
    const isValues = groupsNaming(uri).length > 0
    const canMatter =
      isManifestFileName(uri) ||
      findOtherToolByFileName(uri) !== undefined ||
      files.charts.chartFileOf(uri) !== undefined ||
      fileAt(uri) !== undefined
    const file = isValues || (canMatter && isWanted(uri)) ? await files.read(uri, isValues) : undefined
    const before = fileAt(uri)
    hasRoles ||= mayHaveRole(file?.text() ?? '')
    if (documents.get(uri)) {
      // A chart or a definition can need an open file that was left out so far.
      if (!before) revisions.delete(uri)
      return false
    }
    const isChanged =
      before?.text() !== file?.text() || before?.bytes !== file?.bytes || before?.unreadReason !== file?.unreadReason
    put(uri, isChanged ? file : before)
    // Reading the objects of all files at once would block the first request.
    if (!file?.isForHelm) fileAt(uri)?.objects()
    return isChanged
  }

  /** The paths of a file in the folders that list it. */
  const listedPaths = (uri: string): string[] =>
    tops
      .filter(top => uri.startsWith(top))
      .map(top => uri.slice(top.length))
      .filter(path => !path.split('/').slice(0, -1).some(isSkippedFolder))
  const isInFolders = (uri: string): boolean => listedPaths(uri).length > 0

  /** A template of a chart can have any extension. */
  const isTemplate = (uri: string): boolean => files.charts.isForHelm(uri) && uri.includes('/templates/')

  function versionsOf(contents: ReadonlyMap<string, Content>): FileVersion[] {
    // A whole chart can be deleted.
    const charts = findChartFolders([...files.charts.chartUris, ...contents.keys()])
    return [...contents].flatMap(([uri, content]) => {
      const naming = [...groups].flatMap(([name, { values }]) => (values.has(uri) ? name : []))
      const isListed =
        isInFolders(uri) && isWanted(uri) && (isManifestFileName(uri) || charts.chartFileOf(uri) !== undefined)
      const homeGroups = isListed || groupOf(uri).fileAt(uri) ? [groupNameOf(uri)] : []
      const file =
        content === undefined ? undefined : unlessIgnored(toSourceFile(uri, content, charts, naming.length > 0).file)
      return [...homeGroups, ...naming].map(group => ({ group, uri, file }))
    })
  }

  return {
    ...{ folders, configurationFor, groupNameOf, groupOf, sync, takeUnreadGoFiles, versionsOf },
    read: uri => (isOnlyForMarkers(uri, files.charts) ? readGoFile(uri) : readManifest(uri)),
    markerFiles: () => [...markerFiles],
    files: () => files,
    setFiles(listed) {
      files = listed
      for (const uri of listed.goUris) unreadGoFiles.add(uri)
      // The open files can belong to other groups now.
      if (listed.configurationFor) for (const known of [groups, revisions]) known.clear()
    },
    groupNames: () => [...groups.keys()].filter(name => !standsAlone(name) && !isWalkthroughUri(name)),
    uris: () => [...groups.values()].flatMap(group => group.uris()),
    isChecked: uri => isInFolders(uri) && (isManifestFileName(uri) || isTemplate(uri)),
    valuesFiles: () => [...groups.values()].flatMap(({ values }) => [...values]),
  }
}
