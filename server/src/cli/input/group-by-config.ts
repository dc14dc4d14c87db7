/** Assigns each input and target to the .whichrule.yaml that applies to it. */

import { resolve } from 'node:path'
import type { ConfigFile } from '../../node/files/configuration.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { InputFile } from './find-files.ts'
import { configOfTarget, type ReadContext } from './read-context.ts'
import type { Inputs } from './read-inputs.ts'
import type { TargetFiles } from './target-files.ts'
import type { TextFile } from './text-file.ts'

export interface InputsByConfig {
  targets: Map<ConfigFile | undefined, TargetFiles[]>
  wanted: Map<ConfigFile | undefined, InputFile[]>
  read: Map<ConfigFile | undefined, TextFile[]>
  skipped: Map<ConfigFile | undefined, SourceFile[]>
}

/** Groups by configuration. All files of a target are in one group, even if a base has a configuration of its own. */
export function groupByConfig(
  inputs: Inputs,
  targetFiles: readonly TargetFiles[],
  context: ReadContext,
): InputsByConfig {
  const { cwd } = context.terminal
  const targets = Map.groupBy(targetFiles, ({ definition }) => configOfTarget(definition, context))
  const targetConfigByPath = new Map<string, ConfigFile | undefined>()
  for (const [config, configTargets] of targets) {
    for (const uri of configTargets.flatMap(({ manifests }) => manifests))
      targetConfigByPath.set(resolve(cwd, uri), config)
  }
  const configOfFile = ({ path = '' }: { path: string | undefined }) =>
    targetConfigByPath.has(path) ? targetConfigByPath.get(path) : context.configOf({ path: path || undefined })
  return {
    targets,
    wanted: Map.groupBy(inputs.wanted, configOfFile),
    read: Map.groupBy(inputs.read, configOfFile),
    skipped: Map.groupBy(inputs.skipped, ({ uri }) => configOfFile({ path: resolve(cwd, uri) })),
  }
}

/** Lists the configurations that get a group. */
export function listConfigs(
  { read, targets, skipped }: InputsByConfig,
  { installerFiles }: Inputs,
  { configOf }: ReadContext,
): Set<ConfigFile | undefined> {
  const configs = [...read.keys(), ...targets.keys(), ...skipped.keys()]
  // A repository can consist of Terraform alone.
  return new Set(configs.length > 0 ? configs : installerFiles.slice(0, 1).map(configOf))
}
