/** Creates the engine's snapshots from the loaded files, and resolves their options. */

import type { CheckOptions } from '../../api/problem.ts'
import type { TargetDefinition } from '../../api/target.ts'
import type { Range, SourceText } from '../../api/text.ts'
import { runSync } from '../../base/task.ts'
import { limitToNewest } from '../../kubernetes/version.ts'
import type { ConfigFile } from '../../node/files/configuration.ts'
import { isInsideFolder, resolvePath } from '../../workspace/files/paths.ts'
import { fileOfText, type SourceFile } from '../../workspace/files/source-file.ts'
import { describeSearchedPlace } from '../../workspace/files/unlisted.ts'
import type { TestDataSettings } from '../../workspace/project/test-data.ts'
import { snapshotForQuery } from '../../workspace/snapshot/query-snapshot.ts'
import { createSnapshot, type Snapshot, type SnapshotSettings } from '../../workspace/snapshot/snapshot.ts'
import { isEnabled } from '../../workspace/targets/target.ts'
import { openUserCache } from './cache.ts'
import { filterGroupsByTarget } from './target.ts'
import type { TextFile } from './text-file.ts'

/** Files with the same configuration, which are checked together. */
export interface FileGroup {
  config: ConfigFile | undefined
  files: readonly TextFile[]
  /** Context files that charts and kustomizations need. They are not counted, and never fixed. */
  around: readonly SourceFile[]
  /** The files in `around` whose problems are not reported. */
  unchecked: ReadonlySet<SourceFile>
  /** The targets of the configuration, which add to the discovered ones, or of options, which replace them. */
  definitions: readonly TargetDefinition[] | undefined
  input?: SnapshotSettings['input']
  findWorkTree?: SnapshotSettings['findWorkTree']
  /** True if the files of another configuration were read too. */
  hasSiblings?: boolean
  hclParser?: SnapshotSettings['hclParser']
  testDataSettings?: TestDataSettings | undefined
  pathFromConfiguration?: SnapshotSettings['pathFromConfiguration']
  isIgnored?: SnapshotSettings['isIgnored']
  namespacesByFile?: SnapshotSettings['namespacesByFile']
  discoveredCharts?: SnapshotSettings['discoveredCharts']
}

export interface OpenGroup {
  group: FileGroup
  options: CheckOptions
  snapshot: Snapshot
  /** The name of the only target that the command is about. */
  target?: string
}

type CliOptions = CheckOptions & Pick<SnapshotSettings, 'isNamespaceChosen' | 'hclParser'>

/** Creates a group's snapshot. `texts` overrides the group's files, for example after fixes. */
export function openFileGroup(
  group: FileGroup,
  given: CliOptions,
  texts: readonly SourceText[] = group.files,
): OpenGroup {
  const options = resolveCheckOptions(group, given)
  const files = [...texts.map(text => fileOfText(text, options)), ...group.around]
  const settings = {
    ...options,
    ...group.testDataSettings,
    chosenNamespace: given.namespace,
    isNamespaceChosen: given.isNamespaceChosen,
    isIgnored: group.isIgnored,
    namespacesByFile: group.namespacesByFile,
    discoveredCharts: group.discoveredCharts,
    targets: group.definitions,
    assumeEmpty: group.config?.config.assumeEmpty,
    pathFromConfiguration: group.pathFromConfiguration,
    input: group.input,
    findWorkTree: group.findWorkTree,
    hasAllFiles: () => !group.hasSiblings && isRepositoryPassed(group.testDataSettings),
    hclParser: group.hclParser ?? given.hclParser,
    findDownload: openUserCache(),
  }
  return { group, options, snapshot: createSnapshot(files, settings) }
}

const isRepositoryPassed = ({ repository = '', namedPaths = [] }: TestDataSettings = {}): boolean =>
  namedPaths.some(path => path === repository || (!repository.startsWith('..') && isInsideFolder(repository, path)))

/**
 * Merges the file groups (one per .whichrule.yaml) into one snapshot.
 * `targetOption` is the value of --target.
 */
export function openGroupsAsCluster(
  groups: readonly FileGroup[],
  cliOptions: CliOptions,
  targetOption?: string,
): OpenGroup {
  const files = groups.flatMap(group => group.files)
  const contextFiles = groups.flatMap(group => group.around)
  const usesOnlyDiscovery = groups.every(({ definitions }) => definitions === undefined)
  const discovered = usesOnlyDiscovery
    ? []
    : groups.flatMap(group => (group.definitions ? [] : discoverTargetDefinitions(group, cliOptions)))
  const mergedGroup = {
    ...mergeConfigurations(groups, cliOptions),
    input: groups[0]?.input,
    isIgnored: groups[0]?.isIgnored,
    findWorkTree: groups[0]?.findWorkTree,
    hclParser: groups[0]?.hclParser,
    testDataSettings: groups[0]?.testDataSettings,
    pathFromConfiguration: groups[0]?.pathFromConfiguration,
    files,
    around: findMissingFiles(files, contextFiles),
    unchecked: new Set(groups.flatMap(group => [...group.unchecked])),
    definitions: usesOnlyDiscovery ? undefined : [...groups.flatMap(group => group.definitions ?? []), ...discovered],
    discoveredCharts: discovered.flatMap(({ helm }) => helm ?? []),
  }
  const [openGroup] = filterGroupsByTarget([openFileGroup(mergedGroup, cliOptions)], targetOption) as [OpenGroup]
  return { ...openGroup, options: { ...openGroup.options, target: openGroup.target } }
}

/** Each file keeps the `namespace` of its configuration, and `assumeEmpty` adds up. The other settings are the first group's. */
function mergeConfigurations(
  groups: readonly FileGroup[],
  cliOptions: CliOptions,
): Pick<FileGroup, 'config' | 'namespacesByFile'> {
  const first = groups.find(({ config }) => config)?.config
  const namespaceOf = (group: FileGroup) => group.config?.config.namespace
  const assumeEmpty = groups.flatMap(({ config }) => config?.config.assumeEmpty ?? [])
  const config = first && { ...first, config: { ...first.config, assumeEmpty } }
  if (cliOptions.namespace !== undefined || new Set(groups.map(namespaceOf)).size < 2) return { config }
  const entries = groups.flatMap(group => {
    const namespace = namespaceOf(group)
    return namespace === undefined ? [] : group.files.map(({ uri }) => [resolvePath(uri), namespace] as const)
  })
  return {
    config: config && { ...config, config: { ...config.config, namespace: undefined } },
    namespacesByFile: new Map(entries),
  }
}

/**
 * Converts a group's discovered targets to definitions, so that they survive a merge with a group that has explicit
 * targets.
 */
function discoverTargetDefinitions(group: FileGroup, given: CheckOptions): TargetDefinition[] {
  const { built, charts } = runSync(openFileGroup(group, given).snapshot.targets())
  return [
    ...built
      .filter(isEnabled)
      .flatMap(({ source, path }) => (source === 'files' || source === 'output' ? [] : { kustomize: path })),
    ...charts.map(({ definition, plan, path }) => (plan ? { kustomize: path } : definition)),
  ]
}

/** Returns the `needed` files that are not in `files`, without duplicates. */
export function findMissingFiles(files: readonly { uri: string }[], needed: readonly SourceFile[]): SourceFile[] {
  if (needed.length === 0) return []
  const known = new Set(files.map(({ uri }) => resolvePath(uri)))
  return needed.filter(({ path }) => !known.has(path) && known.add(path))
}

type Configured = Pick<FileGroup, 'config'> & Partial<Pick<FileGroup, 'files'>>

/** Returns the Kubernetes version. The precedence is: the option, the live cluster, the configuration. */
export const resolveKubernetesVersion = ({ config, files }: Configured, given: CheckOptions): string | undefined =>
  given.kubernetesVersion ?? files?.find(({ cluster }) => cluster)?.cluster?.version ?? config?.config.kubernetesVersion

const storedFileIn = (groups: readonly FileGroup[]) =>
  groups.flatMap(({ files }) => files).find(({ cluster }) => cluster)

/** Where a command has looked for objects of this kind. */
export const describeSearchedInput = (groups: readonly FileGroup[], kind: string): string =>
  describeSearchedPlace(kind, storedFileIn(groups)?.cluster)

/**
 * Creates a function that maps a range in a live cluster's virtual file to an object name, because the user never sees
 * that file. Returns undefined without a live cluster.
 */
export function createObjectNamer(groups: readonly FileGroup[]): NameObject | undefined {
  const file = storedFileIn(groups)
  if (!file) return undefined
  return (uri, range) => {
    if (uri !== file.uri) return undefined
    const place = range && file.cluster?.places.findLast(({ line }) => line <= range.start.line)
    return place ? `${uri}: ${place.title}` : uri
  }
}

/** Command-line options override the configuration; presets and feature gates are merged one by one. */
export function resolveCheckOptions(group: Configured, cliOptions: CheckOptions): CheckOptions {
  const { featureGates, namespace, presets = [], rules, bucketPermission } = group.config?.config ?? {}
  return {
    ...cliOptions,
    kubernetesVersion: limitToNewest(resolveKubernetesVersion(group, cliOptions)),
    featureGates: { ...featureGates, ...cliOptions.featureGates },
    namespace: cliOptions.namespace ?? namespace,
    presets: [...presets, ...(cliOptions.presets ?? [])],
    ...(rules && { rules }),
    ...((bucketPermission || cliOptions.bucketPermission) && {
      bucketPermission: { ...bucketPermission, ...cliOptions.bucketPermission },
    }),
  }
}

/** Names the live cluster object at a location. Returns undefined for locations in real files. */
export type NameObject = (uri: string, range?: Range) => string | undefined

/** Leaves out the targets that a query does not ask, so that the report on unread sources does not build them. */
export const narrowGroupToQuery = (opened: OpenGroup): OpenGroup => ({
  ...opened,
  snapshot: snapshotForQuery(opened.snapshot, { target: opened.target }),
})
