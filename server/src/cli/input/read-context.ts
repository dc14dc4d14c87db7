/** Sets up what the steps of loading share: which paths may be read, and which configuration applies to them. */

import { resolve } from 'node:path'
import { createPathCheck } from '../../node/files/boundary.ts'
import { type ChartReader, createChartReader } from '../../node/files/chart-files.ts'
import type { ConfigFile } from '../../node/files/configuration.ts'
import { pathsOfTarget } from '../../workspace/targets/target.ts'
import { type OnMissing, unlessMissing } from '../arguments/command.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { createCliConfigFinder, formatTargetOption, type NamedTarget } from './target.ts'
import { readTargetFiles, type TargetFiles } from './target-files.ts'
import { reportUnreadFile } from './text-file.ts'

/** The state that the steps of `readFilesToCheck` share. */
export interface ReadContext {
  terminal: Terminal
  reader: ChartReader
  configOf: ReturnType<typeof createCliConfigFinder>
  /** The unreadable files that were already reported, and that `reader` does not report again. */
  reportedUris: Set<string>
  onMissing: OnMissing | undefined
}

/** Sets up the file reader and the configuration lookup, which both may access the paths on the command line. */
export function createReadContext(
  words: readonly string[],
  targets: readonly NamedTarget[],
  terminal: Terminal,
  onMissing: OnMissing | undefined,
): ReadContext {
  const { cwd, tree } = terminal
  const targetPaths = targets.flatMap(target => (target.outside ? [] : pathsOfTarget(target)))
  const userPaths = [...words, ...targetPaths].map(path => resolve(cwd, path))
  const checkPath = createPathCheck(tree, { cwd, named: userPaths })
  const configOf = createCliConfigFinder(terminal, userPaths)
  const reportedUris = new Set<string>()
  const reader = createChartReader(tree, cwd, checkPath, (uri, error) => {
    if (!reportedUris.has(uri)) reportUnreadFile(uri, error, terminal)
    reportedUris.add(uri)
  })
  return { terminal, reader, configOf, reportedUris, onMissing }
}

export const readTargetUnlessMissing = (
  target: NamedTarget,
  { reader, terminal, onMissing }: ReadContext,
): TargetFiles[] =>
  unlessMissing(formatTargetOption(target), () => [readTargetFiles(target, reader, terminal.cwd, onMissing)], onMissing)

export function configOfTarget(
  { helm, kustomize }: Pick<NamedTarget, 'helm' | 'kustomize'>,
  { configOf, terminal }: ReadContext,
): ConfigFile | undefined {
  return configOf({ path: resolve(terminal.cwd, helm ?? kustomize ?? '.', 'file') })
}
