/** Keeps the saved and the open files of some folders in their groups. It is discarded as a whole if configurations change. */

import { isManifest, otherToolOf } from '../base/file-names.ts'
import { CONFIG_FILE } from '../config/config.ts'
import { editedFile, type SourceFile } from '../workspace/source-file.ts'
import type { FindConfiguration } from './configurations.ts'
import type { OpenDocuments } from './documents.ts'
import { createGroup, type FileGroup } from './file-groups.ts'
import { chartFoldersIn, isSkippedFolder } from './file-kinds.ts'
import { type Content, fileOfContent, type ListedFiles } from './file-source.ts'
import { PREVIEW_SCHEME, RENDERED_SCHEME } from './protocol.ts'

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
  /** The values files that definitions name. */
  valuesFiles(): string[]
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

const NOT_LISTED: ListedFiles = { uris: [], charts: chartFoldersIn([]), read: async () => undefined }

/** What a cluster, a commit or a preview has is another state of the same objects. */
const isOtherState = (uri: string): boolean =>
  [RENDERED_SCHEME, PREVIEW_SCHEME, 'git'].some(scheme => uri.startsWith(`${scheme}:`))

export function createStore(
  folders: readonly string[],
  find: FindConfiguration,
  documents: OpenDocuments,
  isDownloaded: (uri: string) => boolean,
): FileStore {
  let files = NOT_LISTED
  const groups = new Map<string, FileGroup>()
  /** Of the open files, as they are in the groups. */
  const revisions = new Map<string, number>()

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
    return configurationFor(uri)?.uri ?? `${tops.findLast(top => uri.startsWith(top)) ?? tops[0] ?? '/'}${CONFIG_FILE}`
  }

  function groupOf(uri: string): FileGroup {
    const name = groupNameOf(uri)
    const group = groups.get(name) ?? createGroup(name, configurationFor(uri))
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

  async function read(uri: string): Promise<boolean> {
    const isValues = groupsNaming(uri).length > 0
    const canMatter =
      isManifest(uri) ||
      otherToolOf(uri) !== undefined ||
      files.charts.chartFileOf(uri) !== undefined ||
      fileAt(uri) !== undefined
    const file = isValues || (canMatter && isWanted(uri)) ? await files.read(uri, isValues) : undefined
    const before = fileAt(uri)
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

  const isInFolders = (uri: string): boolean =>
    tops.some(top => uri.startsWith(top) && !uri.slice(top.length).split('/').slice(0, -1).some(isSkippedFolder))

  function versionsOf(contents: ReadonlyMap<string, Content>): FileVersion[] {
    // A whole chart can be deleted.
    const charts = chartFoldersIn([...files.charts.all, ...contents.keys()])
    return [...contents].flatMap(([uri, content]) => {
      const naming = [...groups].flatMap(([name, { values }]) => (values.has(uri) ? name : []))
      const isListed = isInFolders(uri) && isWanted(uri) && (isManifest(uri) || charts.chartFileOf(uri) !== undefined)
      const own = isListed || groupOf(uri).fileAt(uri) ? [groupNameOf(uri)] : []
      const file =
        content === undefined ? undefined : unlessIgnored(fileOfContent(uri, content, charts, naming.length > 0).file)
      return [...own, ...naming].map(group => ({ group, uri, file }))
    })
  }

  return {
    ...{ folders, configurationFor, groupNameOf, groupOf, sync, read, versionsOf },
    files: () => files,
    setFiles(listed) {
      files = listed
      // The open files can belong to other groups now.
      if (listed.configurationFor) for (const known of [groups, revisions]) known.clear()
    },
    groupNames: () => [...groups.keys()].filter(name => !standsAlone(name)),
    valuesFiles: () => [...groups.values()].flatMap(({ values }) => [...values]),
  }
}
