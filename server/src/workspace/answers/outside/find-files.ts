/** Finds by text the files of the work tree that can change a result, so that the rest of a repository is not built. */

import {
  CHART_FILE,
  folderOfPath,
  isKustomization,
  isManifestFileName,
  isTerraformModuleFile,
  isTerraformVariablesFile,
  mayMatterToInstallers,
} from '../../../base/file-names.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { once } from '../../../base/memoize.ts'
import { WORKLOAD_KINDS } from '../../../cluster/pod-places.ts'
import { formatKindAndName } from '../../../objects/changes.ts'
import { isChart } from '../../charts/chart-target.ts'
import { isYamlPath } from '../../dependents/references.ts'
import { isInsideFolder, joinPath, listAncestorFolders, listPathPrefixes } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import { isAccountOrPods } from '../../target-selection/query.ts'
import { readObjectName } from '../../targets/resource.ts'
import { appliedObjects } from '../../targets/target.ts'
import { isAboutConnections, isAccessQuery, listDecidingPolicies, type QueryContext } from '../context.ts'
import { listEndNamespaces } from '../ends.ts'
import type { Row } from '../rows.ts'
import {
  createNetworkFinder,
  createRbacFinder,
  findChartAround,
  type PolicyFinder,
  readMatchingObjects,
  type Search,
} from './policy-finders.ts'
import {
  findOutsideValues,
  isApplicationFile,
  isInstallerFile,
  listBuilders,
  listInstallersOf,
  readKind,
  type Surroundings,
  splitDocuments,
} from './surroundings.ts'

export interface OutsideFiles {
  files: SourceFile[]
  /** The number of files with policies that were not tried. */
  untried: number
}

/** Returns the installers and values of the row's charts, the policies for a request, and what builds all these. */
export function findOutsideFiles<T>(context: QueryContext<T>, row: Row<T>, surroundings: Surroundings): OutsideFiles {
  const rowPaths = row.cluster.targets.flatMap(({ files }) =>
    [...files].flatMap(path => surroundings.workTree.nameOf(path) ?? []),
  )
  const search = { context, row, surroundings, rowPaths }
  const finder = isAboutConnections(context.query) ? createNetworkFinder(search) : createRbacFinder(search)
  const yamlFiles = isAccessQuery(context.query) ? surroundings.outside.filter(({ path }) => isYamlPath(path)) : []
  const mentioning = sortByNearness(
    yamlFiles.filter(({ text }) => finder.isMentioned(text())),
    rowPaths,
  )
  const policies = mentioning.slice(0, INPUT_LIMITS.scenarios).flatMap(createPolicyFinder(search, finder))
  const charts = [
    ...listChartFolders(search),
    ...policies.flatMap(({ path }) => findChartAround(path, surroundings) ?? []),
  ]
  const installers = listInstallersOf(
    [...charts, ...rowPaths.filter(isTerraformModuleFile).map(folderOfPath)],
    surroundings,
  )
  const starts = [...installers, ...findValuesFiles(search), ...policies]
  const untried = Math.max(mentioning.length - INPUT_LIMITS.scenarios, 0)
  if (starts.length === 0) return { files: [], untried }
  const seeds = [...starts, ...findFilesOfEnds(search, starts), ...findNamespaces(search, policies)]
  const builders = listBuilders([...rowPaths, ...seeds.map(({ path }) => path)], surroundings)
  const inputs = [...seeds, ...builders]
    .flatMap(file => listInputsOf(file, surroundings))
    .filter(createInputTest(search))
  return { files: [...new Set([...seeds, ...builders, ...inputs, ...findSources(builders, surroundings)])], untried }
}

const PATCHES = /^[ -]*(?:patches\w*|replacements):/m

function sortByNearness(files: readonly SourceFile[], [origin = '']: readonly string[]): SourceFile[] {
  const countShared = ({ path }: SourceFile) =>
    listPathPrefixes(origin).filter(folder => isInsideFolder(path, folder)).length
  return files.toSorted((a, b) => countShared(b) - countShared(a))
}

/** Returns a file with the roles that it needs, if it has a policy or binding that can apply, or a patch for the row. */
function createPolicyFinder<T>({ row, surroundings, rowPaths }: Search<T>, finder: PolicyFinder) {
  const listRowBuilders = once(() => listBuilders(rowPaths, surroundings))
  const titles = new Set(row.cluster.targets.flatMap(appliedObjects).map(formatKindAndName))
  const patchesRow = (file: SourceFile) => PATCHES.test(file.text()) && listRowBuilders().includes(file)
  return (file: SourceFile): SourceFile[] => {
    if (isKustomization(file.path) || isApplicationFile(file)) return patchesRow(file) ? [file] : []
    const objects = readMatchingObjects(file, finder.isMentioned)
    const isPatch =
      objects.some(object => titles.has(formatKindAndName(object))) &&
      surroundings.listReferrers(file.path).some(patchesRow)
    return isPatch ? [file] : objects.flatMap(object => finder.listNeededFiles(object, file))
  }
}

const listChartFolders = <T>({ row, surroundings }: Search<T>): string[] =>
  row.cluster.targets.filter(isChart).flatMap(({ chart }) => surroundings.workTree.nameOf(chart.folder || '.') ?? [])

/** The other charts that a values file can be meant for come along, without their templates. */
function findValuesFiles<T>(search: Search<T>): SourceFile[] {
  const { surroundings, rowPaths } = search
  return findOutsideValues(listChartFolders(search), rowPaths, surroundings).flatMap(({ file, otherOwners }) => [
    file,
    ...otherOwners.flatMap(folder =>
      [CHART_FILE, 'values.yaml'].flatMap(name => surroundings.files.get(joinPath(folder, name)) ?? []),
    ),
  ])
}

const END_KINDS = ['ServiceAccount', ...WORKLOAD_KINDS]

/**
 * Finds the accounts or workloads of a request next to each file. The row may lack an end. And without its own copy of the ends,
 * the policies of another environment would join the row.
 */
function findFilesOfEnds<T>({ context: { query }, surroundings }: Search<T>, files: readonly SourceFile[]) {
  const names = query.participants.filter(isAccountOrPods).flatMap(({ name }) => name ?? [])
  const withEnds = listFilesWith(END_KINDS, names, surroundings)
  const folders = new Set(files.map(({ path }) => folderOfPath(path)))
  const nearest = [...folders].flatMap(folder => {
    const shared = listAncestorFolders(joinPath(folder, 'file')).find(each =>
      withEnds.some(({ path }) => isInsideFolder(path, each)),
    )
    return withEnds
      .filter(({ path }) => shared !== undefined && isInsideFolder(path, shared))
      .slice(0, INPUT_LIMITS.alternatives)
  })
  return [...new Set(nearest)]
}

/** A policy can select a namespace by the labels of its manifest. */
function findNamespaces<T>({ context: { query }, row, surroundings }: Search<T>, policies: readonly SourceFile[]) {
  const selectsNamespaces = policies.some(({ text }) => /namespaceSelector|namespace\.labels/.test(text()))
  const names = selectsNamespaces ? listEndNamespaces(row.cluster.targets, query.participants) : []
  return listFilesWith(['Namespace'], names, surroundings).slice(0, INPUT_LIMITS.alternatives)
}

/** Lists the outside files with a document of one of these kinds, whose first name is one of these. */
function listFilesWith(kinds: readonly string[], names: readonly string[], { outside }: Surroundings): SourceFile[] {
  const isWanted = (text: string) =>
    kinds.includes(readKind(text) ?? '') && names.includes(/\bname: *["']?([\w.-]+)/.exec(text)?.[1] ?? '')
  return outside.filter(
    ({ path, text }) =>
      isYamlPath(path) &&
      names.some(name => ['', '"', "'"].some(quote => text().includes(`name: ${quote}${name}`))) &&
      splitDocuments(text()).some(isWanted),
  )
}

const BUILD_KIND =
  /^kind: *["']?\w*(?:Kustomization|Component|Transformer|Release|Application|ApplicationSet|Repository)\b/m

/** A manifest only matters if it is a part of a build, or names an end, a policy or values. The rest of a kustomization is left out. */
function createInputTest<T>({ context: { query }, row }: Search<T>): (file: SourceFile) => boolean {
  const policyNames = listDecidingPolicies(query, row.value).map(object => readObjectName(object).name)
  const words = [
    'values',
    ...(isAccessQuery(query) ? policyNames : []),
    ...query.participants.flatMap(({ name }) => name ?? []),
  ]
  return ({ path, text }) =>
    !isYamlPath(path) ||
    path.includes('templates/') ||
    !/^kind:/m.test(text()) ||
    BUILD_KIND.test(text()) ||
    words.some(word => text().includes(word))
}

/** Lists what a file needs to be built. A kustomization only gets its own files, because its other resources have no policy for the row. */
export function listInputsOf(file: SourceFile, surroundings: Surroundings): SourceFile[] {
  const { files, folders, listNamedPaths } = surroundings
  const listBelow = (path: string): string[] => folders().get(path)?.flatMap(listBelow) ?? [path]
  const chart = findChartAround(file.path, surroundings)
  const toFiles = (paths: readonly string[]) => paths.flatMap(path => files.get(path) ?? [])
  if (chart !== undefined && file.path.includes('templates/')) return toFiles(listBelow(chart))
  if (isKustomization(file.path) || isApplicationFile(file)) return toFiles(listNamedPaths(file))
  if (!isInstallerFile(file)) return []
  const folder = folderOfPath(file.path)
  const ofModule = isTerraformModuleFile(file.path)
    ? listBelow(folder).filter(
        path => isTerraformVariablesFile(path) || (isTerraformModuleFile(path) && folderOfPath(path) === folder),
      )
    : []
  const named = listNamedPaths(file)
    .filter(path => !isInsideFolder(file.path, path))
    .flatMap(listBelow)
    .filter(path => findChartAround(path, surroundings) === undefined || /(?:^|\/)values[^/]*$/.test(path))
  return toFiles([...ofModule, ...named.filter(path => isManifestFileName(path) || mayMatterToInstallers(path))])
}

/** The source of a Flux object says whether its path is in this repository. */
export const findSources = (builders: readonly SourceFile[], { outside }: Surroundings): SourceFile[] =>
  builders.some(({ text }) => text().includes('toolkit.fluxcd.io/v'))
    ? outside.filter(({ path, text }) => isYamlPath(path) && /^kind: GitRepository/m.test(text()))
    : []
