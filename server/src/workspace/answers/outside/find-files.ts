/** Finds by text the files of the work tree that can change a result, so that the rest of a repository is not built. */

import { canSelectLabels } from '../../../analyzers/network-policy/reads.ts'
import { createRoleTest, readRoleName } from '../../../analyzers/rbac/reads.ts'
import {
  CHART_FILE,
  fileNameOfPath,
  folderOfPath,
  isChartFile,
  isKustomization,
  isManifestFileName,
  isTerraformModuleFile,
  isTerraformVariablesFile,
  mayMatterToInstallers,
} from '../../../base/file-names.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { once } from '../../../base/memoize.ts'
import { NETWORK_POLICY_KINDS } from '../../../cluster/network-policy-kinds.ts'
import { isNamespaced } from '../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { isChart } from '../../charts/chart-target.ts'
import { isYamlPath, listPossibleValuesFiles, mayHaveApplication } from '../../dependents/references.ts'
import { hasNameAsWords, isInsideFolder, joinPath, listAncestorFolders, listPathPrefixes } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import { isBindingObject } from '../../snapshot/declared-participants.ts'
import { listParticipantGroups } from '../../target-selection/participants.ts'
import { describeEnd } from '../../target-selection/policies.ts'
import { isAccountOrPods } from '../../target-selection/query.ts'
import { createBindingTest, listAggregatedRoles } from '../../target-selection/relevance.ts'
import { readObjectName } from '../../targets/resource.ts'
import { appliedObjects } from '../../targets/target.ts'
import { isAboutConnections, isAccessQuery, isFinalValue, type QueryContext, toSelectionQuery } from '../context.ts'
import { listEndNamespaces } from '../ends.ts'
import type { Row } from '../rows.ts'
import { isInstallerFile, listBuilders, type Surroundings } from './surroundings.ts'

interface Search<T> {
  context: QueryContext<T>
  row: Row<T>
  surroundings: Surroundings
  /** The files of the row's targets. */
  rowPaths: readonly string[]
}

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
  const mentioning = isAccessQuery(context.query) ? sortByNearness(listMentioningFiles(search), rowPaths) : []
  const policies = mentioning.slice(0, INPUT_LIMITS.scenarios).filter(createPolicyTest(search))
  const starts = [
    ...findInstallers(search),
    ...findValuesFiles(search),
    ...policies,
    ...findBoundRoles(policies, surroundings),
  ]
  const untried = Math.max(mentioning.length - INPUT_LIMITS.scenarios, 0)
  if (starts.length === 0) return { files: [], untried }
  const seeds = [...starts, ...findCopiesOfEnds(search)]
  const builders = listBuilders([...rowPaths, ...seeds.map(({ path }) => path)], surroundings)
  const inputs = [...seeds, ...builders].flatMap(file => listInputsOf(file, surroundings))
  return { files: [...new Set([...seeds, ...builders, ...inputs, ...findSources(builders, surroundings)])], untried }
}

function sortByNearness(files: readonly SourceFile[], [origin = '']: readonly string[]): SourceFile[] {
  const countShared = ({ path }: SourceFile) =>
    listPathPrefixes(origin).filter(folder => isInsideFolder(path, folder)).length
  return files.toSorted((a, b) => countShared(b) - countShared(a))
}

/** Lists the files with the kind of a policy. An RBAC request also needs a name, unless all subjects can be on its path. */
function listMentioningFiles<T>({ context: { query }, row, surroundings }: Search<T>): SourceFile[] {
  const yamlFiles = surroundings.outside.filter(({ path }) => isYamlPath(path))
  if (isAboutConnections(query)) return yamlFiles.filter(file => /kind["']?: *["']?\w*NetworkPolicy/.test(file.text()))
  const names = isFinalValue(query, row.value)
    ? query.decidingObjects(row.value).map(object => readObjectName(object).name)
    : [
        ...query.participants.flatMap(({ name }) => name ?? []),
        ...listParticipantGroups(query.participants, toSelectionQuery(query).request),
        ...(isAccessQuery(query) ? query.denyingObjects(row.value) : []).map(object => readObjectName(object).name),
        query.followsAccounts ? 'cluster-admin' : 'aggregate-to-',
      ]
  return yamlFiles.filter(({ text }) => text().includes('Role') && names.some(name => text().includes(name)))
}

/** Creates a predicate for the files with a policy or binding that can apply, or with a patch for the row. */
function createPolicyTest<T>(search: Search<T>): (file: SourceFile) => boolean {
  const { context, row, surroundings, rowPaths } = search
  const { query } = context
  const listRowBuilders = once(() => listBuilders(rowPaths, surroundings))
  const isPatch = (file: SourceFile) =>
    [file, ...surroundings.listReferrers(file.path)].some(each => listRowBuilders().includes(each))
  if (isFinalValue(query, row.value)) return isPatch
  const canApply = isAboutConnections(query) ? createSelectionTest(search) : createGrantTest(search)
  return file => file.objects().some(object => canApply(object, file)) || isPatch(file)
}

function createGrantTest<T>({ context: { query }, row }: Search<T>) {
  const isForUser = createBindingTest(toSelectionQuery(query))
  const bindings = row.cluster.targets.flatMap(appliedObjects).filter(isForUser)
  const isBoundRole = createRoleTest(bindings.map(readRoleName), row.cluster.targets.flatMap(listAggregatedRoles))
  return (object: KubernetesObject): boolean =>
    isForUser(object) || isBoundRole(object) || (query.followsAccounts === true && isBindingObject(object))
}

/** A policy without a namespace gets one from its builds or its configuration, or else it can be in any. */
function createSelectionTest<T>({ context: { query, namespacesFor }, row, surroundings }: Search<T>) {
  const ends = query.participants.map(end => describeEnd(end, row.cluster.targets))
  const namespaces = [...listEndNamespaces(row.cluster.targets, query.participants), ...namespacesFor(row.cluster)]
  const setsNamespace = ({ text }: SourceFile) =>
    Array.from(text().matchAll(/(?:amespace["']?:|-n|--namespace)[ =]*["']?([\w-]+)/g)).some(([, name = '']) =>
      namespaces.includes(name),
    )
  return (policy: KubernetesObject, { path }: SourceFile): boolean => {
    if (!NETWORK_POLICY_KINDS.includes(policy.kind ?? '')) return false
    if (!isNamespaced(policy)) return true
    if (!ends.some(({ labels }) => labels.length === 0 || labels.some(each => canSelectLabels(policy, each))))
      return false
    const namespace = readObjectName(policy).namespace || surroundings.namespaceOf(path)
    if (namespace && !hasPlaceholder(namespace)) return namespaces.includes(namespace)
    const chart = findChartAround(path, surroundings)
    const builders = listBuilders([chart ?? path], surroundings)
    return builders.length > 0 ? builders.some(setsNamespace) : chart === undefined
  }
}

const findChartAround = (path: string, { files }: Surroundings): string | undefined =>
  listAncestorFolders(path).find(folder => files.has(joinPath(folder, CHART_FILE)))

function findBoundRoles(files: readonly SourceFile[], { outside }: Surroundings): SourceFile[] {
  const names = files.flatMap(file => file.objects().filter(isBindingObject).map(readRoleName))
  const definesRole = ({ text }: SourceFile) => text().includes('rules') && names.some(name => text().includes(name))
  return names.length > 0
    ? outside.filter(
        file => isYamlPath(file.path) && definesRole(file) && file.objects().some(createRoleTest(names, [])),
      )
    : []
}

const listChartFolders = <T>({ row, surroundings }: Search<T>): string[] =>
  row.cluster.targets.filter(isChart).flatMap(({ chart }) => surroundings.workTree.nameOf(chart.folder || '.') ?? [])

/** Finds what installs a chart or calls a Terraform module of the row, by its folder or by a pattern such as charts/$APP. */
function findInstallers<T>(search: Search<T>): SourceFile[] {
  const { listReferrers } = search.surroundings
  const modules = search.rowPaths.filter(isTerraformModuleFile).map(folderOfPath)
  const hasPatternFor = (folder: string) => (file: SourceFile) =>
    /\/["']?[$*{]/.test(file.text().split(fileNameOfPath(folder))[1]?.slice(0, 3) ?? '')
  return [...listChartFolders(search), ...modules].flatMap(folder => [
    ...listReferrers(folder),
    ...listReferrers(folderOfPath(folder)).filter(file => folder !== '' && hasPatternFor(folderOfPath(folder))(file)),
  ])
}

/** Finds the files that fit a chart of the row. The other charts that they can be meant for come along, without their templates. */
function findValuesFiles<T>(search: Search<T>): SourceFile[] {
  const { files, outside } = search.surroundings
  const folders = listChartFolders(search)
  if (folders.length === 0) return []
  const charts = new Set([...files.keys()].filter(isChartFile).map(folderOfPath))
  const chartFiles = search.rowPaths.flatMap(path => files.get(path) ?? [])
  const valuesFiles = listPossibleValuesFiles(chartFiles, {
    files: new Map(outside.map(file => [file.path, file])),
    charts,
  })
  const mayOwn = (folder: string) => (file: SourceFile) =>
    hasNameAsWords(file.path, fileNameOfPath(folder)) ||
    listAncestorFolders(file.path).some(near => isInsideFolder(folder, near) && !isInsideFolder(folders[0] ?? '', near))
  const rivals = [...charts].filter(folder => !folders.includes(folder) && valuesFiles.some(mayOwn(folder)))
  const ofRivals = rivals.flatMap(folder =>
    [CHART_FILE, 'values.yaml'].flatMap(name => files.get(joinPath(folder, name)) ?? []),
  )
  return [...valuesFiles, ...ofRivals]
}

/** Another environment has a file of the same name with the same account or workload. Without it, its policies would join the row. */
function findCopiesOfEnds<T>({ context: { query }, surroundings, rowPaths }: Search<T>): SourceFile[] {
  const fileNames = new Set(rowPaths.filter(path => !isKustomization(path)).map(fileNameOfPath))
  const names = query.participants.filter(isAccountOrPods).flatMap(({ name }) => name ?? [])
  const copies = surroundings.outside.filter(
    ({ path, text }) => fileNames.has(fileNameOfPath(path)) && names.some(name => text().includes(`name: ${name}`)),
  )
  return sortByNearness(copies, rowPaths).slice(0, INPUT_LIMITS.alternatives)
}

/** Lists what a file needs to be built. A kustomization only gets its own files, because its other resources have no policy for the row. */
function listInputsOf(file: SourceFile, surroundings: Surroundings): SourceFile[] {
  const { files, folders, listNamedPaths } = surroundings
  const listBelow = (path: string): string[] => folders().get(path)?.flatMap(listBelow) ?? [path]
  const chart = findChartAround(file.path, surroundings)
  const toFiles = (paths: readonly string[]) => paths.flatMap(path => files.get(path) ?? [])
  if (chart !== undefined && file.path.includes('templates/')) return toFiles(listBelow(chart))
  if (!isInstallerFile(file)) {
    const named = isKustomization(file.path) || mayHaveApplication(file.text()) ? toFiles(listNamedPaths(file)) : []
    return named.filter(({ text }) => !text().includes('kind: CustomResourceDefinition'))
  }
  const folder = folderOfPath(file.path)
  const ofModule = isTerraformModuleFile(file.path)
    ? listBelow(folder).filter(
        path => isTerraformVariablesFile(path) || (isTerraformModuleFile(path) && folderOfPath(path) === folder),
      )
    : []
  const named = listNamedPaths(file)
    .filter(path => !isInsideFolder(file.path, path))
    .flatMap(listBelow)
  return toFiles([...ofModule, ...named.filter(path => isManifestFileName(path) || mayMatterToInstallers(path))])
}

/** The source of a Flux object says whether its path is in this repository. */
const findSources = (builders: readonly SourceFile[], { outside }: Surroundings): SourceFile[] =>
  builders.some(({ text }) => text().includes('toolkit.fluxcd.io/v'))
    ? outside.filter(({ path, text }) => isYamlPath(path) && /^kind: GitRepository/m.test(text()))
    : []
