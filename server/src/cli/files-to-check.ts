import { posix, relative, resolve } from 'node:path'
import type { CheckOptions } from '../api/problem.ts'
import type { SourceText } from '../api/text.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { limitToNewest } from '../kubernetes/version.ts'
import type { SourceMap } from '../node/deployments/source-map.ts'
import { type ConfigFile, configurationFinder, withSlashes } from '../node/files/configuration.ts'
import { decodeText } from '../node/files/decode.ts'
import { readFile } from '../node/files/read-file.ts'
import { KUSTOMIZATION_FILES } from '../workspace/kustomize/kustomization.ts'
import { createSnapshot, type Snapshot } from '../workspace/snapshot.ts'
import { fileOfText } from '../workspace/source-file.ts'
import { type DeploymentValues, deploymentSources, renderSource } from './deployment.ts'
import { findFiles } from './files.ts'
import { kustomizationFiles } from './kustomization-files.ts'
import { noteNewerVersions } from './options.ts'
import type { Terminal } from './terminal.ts'
import { readFiles, type TextFile } from './text-file.ts'
import { typeAt } from './walk.ts'

/** Files with the same configuration, which are checked together. */
export interface FileGroup {
  config: ConfigFile | undefined
  files: TextFile[]
  /** The kustomizations of files that are named one by one. Nothing is reported about them. */
  around: SourceText[]
  /** The kustomizations that options name. They replace the search. */
  overlays: readonly string[] | undefined
}

export interface FilesToCheck {
  groups: FileGroup[]
  /** The number of files that a configuration ignores. */
  ignored: number
  /** The number of files that were not read. Each was reported. */
  unread: number
  /** For answers about rendered manifests. */
  toSources: SourceMap
}

/** Reads all readable files that the command line names, and what it asks to render for these options. */
export async function readFilesToCheck(
  words: readonly string[],
  terminal: Terminal,
  deployment: DeploymentValues = {},
  given: CheckOptions = {},
): Promise<FilesToCheck> {
  const sources = deploymentSources(deployment)
  const configOf = configurationFinder(terminal.cwd, terminal.fail)
  const groups = new Map<ConfigFile | undefined, TextFile[]>()
  const overlays = deployment.external
    ? undefined
    : deployment.kustomize?.map(folder => withSlashes(relative(terminal.cwd, resolve(terminal.cwd, folder))))
  const found = findFiles([...words, ...kustomizationFiles(overlays ?? [], terminal.cwd)], terminal.cwd)
  const wanted = found.filter(file => !configOf(file)?.ignores(file))
  const read = await readFiles(wanted, terminal)
  const add = (config: ConfigFile | undefined, file: TextFile): void => {
    const group = groups.get(config)
    if (group) group.push(file)
    else groups.set(config, [file])
  }
  const ways: SourceMap[] = []
  for (const source of sources) {
    const config = configOf({ path: resolve(terminal.cwd, source.path, 'rendered') })
    const rendered = await renderSource(source, optionsOf({ config }, given), terminal)
    add(config, rendered.file)
    ways.push(rendered.toSources)
  }
  for (const file of read) add(configOf(file), file)
  const list = Array.from(groups, ([config, files]) => ({
    config,
    files,
    overlays,
    around: overlays
      ? []
      : kustomizationsAround(
          files.flatMap(({ uri, path }) => (path === undefined ? [] : [uri])),
          terminal.cwd,
        ),
  }))
  noteNewerVersions(
    list.map(({ config }) => given.kubernetesVersion ?? config?.config.kubernetesVersion),
    terminal,
  )
  return {
    groups: list,
    ignored: found.length - wanted.length,
    unread: wanted.length - read.length,
    toSources: answer => ways.reduce((led, toSources) => toSources(led), answer),
  }
}

/** The files of one or more groups, with the kustomizations around them. */
export const snapshotOf = (
  groups: readonly (Omit<FileGroup, 'files'> & { files: readonly SourceText[] })[],
  options: CheckOptions,
): Snapshot =>
  createSnapshot(
    groups.flatMap(({ files, around }) => [...files, ...around]).map(file => fileOfText(file, options)),
    {
      ...options,
      deployments: groups[0]?.overlays?.map(kustomize => ({ kustomize })),
    },
  )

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

/**
 * The kustomizations in the folders of the files and above them, up to the current folder. Without them, a patch that is
 * checked alone looks like an object with missing fields.
 */
function kustomizationsAround(uris: readonly string[], cwd: string): SourceText[] {
  const known = new Set(uris)
  const folders = new Set(uris.flatMap(foldersAbove))
  return [...folders]
    .flatMap(folder => KUSTOMIZATION_FILES.map(name => posix.join(folder, name)))
    .filter(uri => !known.has(uri))
    .flatMap(uri => {
      try {
        const path = resolve(cwd, uri)
        return typeAt(path) === 'file'
          ? [{ uri, text: decodeText(readFile(path, INPUT_LIMITS.foundFileBytes)).text }]
          : []
      } catch {
        return []
      }
    })
}

function foldersAbove(uri: string): string[] {
  const folder = posix.dirname(uri)
  const isTop = folder === '.' || folder === '/' || posix.basename(folder) === '..'
  return isTop || posix.isAbsolute(uri) ? [folder] : [folder, ...foldersAbove(folder)]
}
