import { resolve } from 'node:path'
import type { DeploymentDefinition } from '../api/deployment.ts'
import type { CheckOptions } from '../api/problem.ts'
import type { SourceText } from '../api/text.ts'
import { groupBy } from '../base/group-by.ts'
import { limitToNewest } from '../kubernetes/version.ts'
import { type ChartReader, createChartReader } from '../node/files/chart-files.ts'
import { type ConfigFile, configurationFinder } from '../node/files/configuration.ts'
import { isManifest } from '../node/files/read-file.ts'
import { pathOf } from '../workspace/kustomize/kustomization.ts'
import { createSnapshot, type Snapshot } from '../workspace/snapshot.ts'
import { fileOfText, type SourceFile } from '../workspace/source-file.ts'
import { type DeploymentValues, definitionsOf, deploymentSources, renderSource } from './deployment.ts'
import { deploymentFiles } from './deployment-files.ts'
import { findFiles, type InputFile } from './files.ts'
import { chartsAround, kustomizationsAround } from './files-around.ts'
import { noteNewerVersions } from './options.ts'
import type { Terminal } from './terminal.ts'
import { readFiles, reportUnread, type TextFile } from './text-file.ts'

/** Files with the same configuration, which are checked together. */
export interface FileGroup {
  config: ConfigFile | undefined
  files: TextFile[]
  /** What charts and kustomizations need in addition. These files are not counted, and never fixed. */
  around: readonly SourceFile[]
  /** Those of them that nothing is reported about. */
  unchecked: ReadonlySet<SourceFile>
  /** They replace the search. */
  definitions: readonly DeploymentDefinition[] | undefined
}

export interface FilesToCheck {
  groups: FileGroup[]
  /** The number of files that a configuration ignores. */
  ignored: number
  /** The number of files that were not read. Each was reported. */
  unread: number
}

/** Reads all readable files that the command line names, and what it asks to render for these options. */
export async function readFilesToCheck(
  words: readonly string[],
  terminal: Terminal,
  deployment: DeploymentValues = {},
  given: CheckOptions = {},
): Promise<FilesToCheck> {
  const { cwd } = terminal
  const sources = deploymentSources(deployment)
  const configOf = configurationFinder(cwd, terminal.fail)
  const reader = createChartReader(cwd, (uri, error) => reportUnread(uri, error, terminal))
  const named = definitionsOf(deployment, cwd).map(one => ({ definition: one, ...deploymentFiles(one, reader, cwd) }))
  const found = findFiles([...words, ...named.flatMap(({ manifests }) => manifests)], cwd)
  const wanted = found.filter(file => !configOf(file)?.ignores(file))
  const read = await readFiles(wanted, terminal)
  const groups = groupBy(read, configOf)
  for (const source of sources) {
    const config = configOf({ path: resolve(cwd, source.path, 'rendered') })
    const file = await renderSource(source, optionsOf({ config }, given), terminal)
    groups.set(config, [file, ...(groups.get(config) ?? [])])
  }
  const inputs = groupBy(wanted, configOf)
  const list = Array.from(groups, ([config, files]): FileGroup => {
    if (named.length === 0) return { config, files, ...aroundOf(files, inputs.get(config) ?? [], reader, cwd) }
    const around = missingIn(
      files,
      named.flatMap(({ others }) => others),
    )
    const values = new Set(named.flatMap(({ definition }) => definition.values ?? []))
    const borrowed = new Set(named.flatMap(({ borrowed }) => borrowed))
    const unchecked = around.filter(file => !values.has(file.uri) && (borrowed.has(file) || !isOtherTemplate(file)))
    return { config, files, around, unchecked: new Set(unchecked), definitions: named.map(one => one.definition) }
  })
  noteNewerVersions(
    list.map(({ config }) => given.kubernetesVersion ?? config?.config.kubernetesVersion),
    terminal,
  )
  return { groups: list, ignored: found.length - wanted.length, unread: wanted.length - read.length }
}

/** A template can have any extension. Manifests that are not among the files are ignored or too large. */
const isOtherTemplate = ({ path }: SourceFile): boolean => /(?:^|\/)templates\//.test(path) && !isManifest(path)

function missingIn(files: readonly { uri: string }[], needed: readonly SourceFile[]): SourceFile[] {
  const known = new Set(files.map(({ uri }) => pathOf(uri)))
  return needed.filter(({ path }) => !known.has(path) && known.add(path))
}

function aroundOf(files: readonly TextFile[], inputs: readonly InputFile[], reader: ChartReader, cwd: string) {
  const uris = files.flatMap(({ uri, path }) => (path === undefined ? [] : uri))
  const charts = chartsAround(inputs, reader, cwd)
  const around = missingIn(files, [...kustomizationsAround(uris, cwd), ...charts.all])
  const checked = new Set(charts.inPath.filter(isOtherTemplate))
  return { around, unchecked: new Set(around.filter(file => !checked.has(file))), definitions: undefined }
}

/** The files of one or more groups, with those around them. */
export function snapshotOf(
  groups: readonly (Omit<FileGroup, 'files'> & { files: readonly SourceText[] })[],
  options: CheckOptions,
): Snapshot {
  const files = groups.flatMap(group => group.files).map(file => fileOfText(file, options))
  const around = missingIn(
    files,
    groups.flatMap(group => group.around),
  )
  return createSnapshot([...files, ...around], { ...options, deployments: groups[0]?.definitions })
}

/** Command-line options override the configuration; presets and feature gates are merged one by one. */
export function optionsOf({ config }: Pick<FileGroup, 'config'>, given: CheckOptions): CheckOptions {
  const { kubernetesVersion, featureGates, namespace, presets = [], rules, bucketPermission } = config?.config ?? {}
  return {
    ...given,
    kubernetesVersion: limitToNewest(given.kubernetesVersion ?? kubernetesVersion),
    featureGates: { ...featureGates, ...given.featureGates },
    namespace: given.namespace ?? namespace,
    presets: [...presets, ...(given.presets ?? [])],
    ...(rules && { rules }),
    ...((bucketPermission || given.bucketPermission) && {
      bucketPermission: { ...bucketPermission, ...given.bucketPermission },
    }),
  }
}
