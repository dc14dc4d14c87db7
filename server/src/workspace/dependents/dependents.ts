/** Finds every build that uses some files, also outside of the paths that a command was given or an editor has open. */

import type { TargetDefinition } from '../../api/target.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { isGoFile } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeByJson } from '../../base/memoize.ts'
import { mapTask, onceTask, type Task } from '../../base/task.ts'
import { resolvePath } from '../files/paths.ts'
import { fileOfText, type SourceFile, withUri } from '../files/source-file.ts'
import type { WorkTree } from '../files/work-tree.ts'
import type { TargetFiles, Targets } from '../snapshot/find-targets.ts'
import { createSnapshot, type Snapshot, withDiscoveredTargets } from '../snapshot/snapshot.ts'
import { mapTargetPaths } from '../targets/target.ts'
import { type ReferenceGraph, readReferenceGraph, selectDependentFiles } from './select-files.ts'

/** Some of the builds that use a file of the asked snapshot. */
export interface Dependents {
  /** The asked snapshot with all its targets, or a part of a repository whose URIs are paths from its root. */
  snapshot: Snapshot
  /** Converts a URI or path of the asked snapshot to that in `snapshot`. */
  toOwn(uri: string): string
  toAsked(uri: string): string
  /** Lists the URIs in `snapshot` of a file of the asked snapshot. Symbolic links can give it several. */
  listOwnUris(uri: string): string[]
  /** True if the further builds are beyond the limit. `snapshot` is then empty. */
  isTooLarge?: boolean
}

/** Returns the builds of the asked snapshot, and then those of each repository that has further ones. */
export type FindDependents = (uris: readonly string[]) => Task<Dependents[]>

/** Creates the search for one command or request. It lists a repository once, when that is first needed. */
export function createDependentsFinder(asked: Snapshot): FindDependents {
  const inAsked: Dependents = {
    snapshot: withDiscoveredTargets(asked),
    toOwn: uri => uri,
    toAsked: uri => uri,
    listOwnUris: uri => [uri],
  }
  const searchIn = memoize((workTree: WorkTree) => {
    const readRepository = onceTask(() => readCurrentRepository(asked, workTree))
    return memoizeByJson((names: readonly string[]) =>
      onceTask(function* () {
        return openDependents(names, yield* readRepository(), asked, workTree)
      }),
    )
  })
  return function* (uris) {
    const byWorkTree = Map.groupBy(uris, uri => asked.settings.findWorkTree?.(uri))
    const further = yield* mapTask(byWorkTree, function* ([workTree, urisInTree]) {
      if (!workTree) return []
      // Without Git, the folder can be a home folder, and Flux and Argo CD cannot read it.
      const mayBeUsed = (uri: string) =>
        !isGoFile(uri) && (workTree.hasGit || !asked.project().isPlain(resolvePath(uri)))
      const names = urisInTree.filter(mayBeUsed).flatMap(uri => workTree.nameOf(uri) ?? [])
      return (names.length > 0 && (yield* searchIn(workTree)(names.toSorted())())) || []
    })
    return [inAsked, ...further.flat()]
  }
}

interface Repository {
  graph: ReferenceGraph
  /** Lists a file's name together with those that lead to it through symbolic links. */
  listAliases(name: string): string[]
}

/** The files that the snapshot has read keep their text, because an edit is for that text. */
function* readCurrentRepository(asked: Snapshot, workTree: WorkTree): Task<Repository> {
  const { files, realNames } = workTree.scan()
  const linksByRealName = Map.groupBy(realNames.keys(), name => realNames.get(name))
  const listAliases = (name: string) => {
    const realName = realNames.get(name) ?? name
    return [...new Set([name, realName, ...(linksByRealName.get(realName) ?? [])])]
  }
  const askedFiles = [...asked.files.values()].flatMap(file => {
    const name = file.outputOf || file.unreadReason !== undefined ? undefined : workTree.nameOf(file.uri)
    return name === undefined ? [] : listAliases(name).map(alias => withUri(file, alias))
  })
  return { graph: yield* readReferenceGraph(distinctBy([...askedFiles, ...files], ({ path }) => path)), listAliases }
}

/** Returns undefined if the asked snapshot has all builds. */
function openDependents(
  names: readonly string[],
  { graph, listAliases }: Repository,
  asked: Snapshot,
  workTree: WorkTree,
): Dependents | undefined {
  const askedUris = new Map(Array.from(asked.files.keys(), uri => [workTree.nameOf(uri), uri]))
  const toOwn = (uri: string) => workTree.nameOf(uri) ?? uri
  const { targets = [], only, ...settings } = asked.settings
  const askedDefinitions = targets.map(definition => mapTargetPaths(definition, toOwn))
  const definitions = distinctBy([...askedDefinitions, ...graph.definitions], identifyDefinition)
  const allNames = names.flatMap(listAliases)
  const selected = selectDependentFiles(allNames, { ...graph, definitions })
  const hasAllBuilds =
    only !== 'selected' &&
    allNames.length === names.length &&
    selected.definitions.every(definition => askedDefinitions.includes(definition)) &&
    // A path that leaves the current folder and comes back does not match the name of its file.
    selected.files.every(({ uri }) => askedUris.get(uri)?.startsWith('../') === false)
  if (hasAllBuilds) return undefined
  const isTooLarge = selected.files.filter(({ uri }) => !askedUris.has(uri)).length > INPUT_LIMITS.dependentFiles
  const files = (isTooLarge ? [] : selected.files)
    .map(file => findSameChartFile(file.uri, asked, workTree) ?? withUri(file, file.uri))
    .sort((a, b) => (a.uri < b.uri ? -1 : 1))
  const snapshot = createSnapshot(files, {
    ...settings,
    ...AT_ROOT,
    namedPaths: settings.namedPaths?.map(toOwn),
    targets: selected.definitions.length > 0 ? selected.definitions : undefined,
  })
  const toAsked = (name: string) => askedUris.get(name) ?? workTree.uriOf(name)
  return { snapshot, toOwn, toAsked, listOwnUris: uri => listAliases(toOwn(uri)), isTooLarge }
}

/** Both snapshots then parse and run a template only once. */
function findSameChartFile(name: string, asked: Snapshot, workTree: WorkTree): SourceFile | undefined {
  const file = workTree.nameOf(name) === name ? asked.files.get(name) : undefined
  return file && !file.isForHelm && asked.project().charts.isOfChart(name) ? file : undefined
}

const AT_ROOT = {
  repository: '',
  root: undefined,
  input: 'folders',
  findWorkTree: undefined,
  chosenNamespace: undefined,
} as const

const identifyDefinition = ({ name, helm, kustomize }: TargetDefinition): string =>
  JSON.stringify([name, helm, kustomize])

/** Returns the builds with new texts, which have the URIs of the asked snapshot. */
export function withEditedTexts({ snapshot, listOwnUris }: Dependents, texts: ReadonlyMap<string, string>): Snapshot {
  const files = [...texts].flatMap(([askedUri, text]) =>
    listOwnUris(askedUri).map(uri => [uri, fileOfText({ uri, text }, snapshot.settings)] as const),
  )
  return files.length === 0 ? snapshot : snapshot.withFiles(files)
}

/** Lists the targets that are built from one of these files of the asked snapshot. The charts are not rendered. */
export function* listDependentTargets(
  { snapshot, listOwnUris }: Dependents,
  uris: readonly string[],
): Task<Pick<Targets, 'built' | 'charts'>> {
  const { built, charts } = yield* snapshot.targets()
  const paths = uris.flatMap(listOwnUris).map(uri => resolvePath(uri))
  const hasFile = ({ files }: TargetFiles) => paths.some(path => files.has(path))
  return { built: built.filter(hasFile), charts: charts.filter(hasFile) }
}
