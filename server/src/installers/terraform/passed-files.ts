/** Finds the files that the -var-file arguments of one command can mean. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { canBecomeText } from '../../yaml/placeholder.ts'
import { toAbsolute } from '../commands/paths.ts'
import { isKnown, MARKER, START, toPlaceholders } from '../commands/symbols.ts'
import type { ApplyCommand } from './apply-commands.ts'
import type { Module } from './modules.ts'

/** A path as it is written, or the file that it means. */
type Argument = string | ChartFile

/** The part of a path that does not depend on the folder in which its command runs. */
const tailOf = (path: string): string =>
  `/${path}`.replace(/^(?:\/+(?:\.\.?|[\ue012-\ue014]|\ue010\d+\ue011)(?=\/))*\/+/, '/')

const fits = (pattern: string, path: string): boolean => canBecomeText(toPlaceholders(pattern), path)

/** A path is relative to the module. If it fits no file from there, only its tail has to fit a tfvars file. */
function listFitting(written: string, { paths }: ApplyCommand, { folder }: Module, candidates: readonly ChartFile[]) {
  const path = paths.resolve(toAbsolute(START, written), folder) ?? ''
  // Terraform reads a file with any name.
  const pool = isKnown(path) || path.endsWith('.json') ? paths.files.files : candidates
  const exact = pool.filter(file => fits(path, file.path))
  const tail = `\ue0100\ue011${tailOf(written)}`
  return exact.length > 0 ? exact : candidates.filter(file => fits(tail, `/${file.path}`))
}

/** Gives the variables of `path` the values that they have for `file`, also in the other arguments. */
function chooseFile(args: readonly Argument[], path: string, file: ChartFile): Argument[] {
  const [texts, values] = [tailOf(path).split(MARKER), new Map<string, string>()]
  let rest = `/${file.path}`
  for (const marker of (tailOf(path).match(MARKER) ?? []).toReversed()) {
    rest = rest.slice(0, rest.length - (texts.pop() ?? '').length)
    const before = texts.at(-1) ?? ''
    const start = rest.lastIndexOf(before) + before.length
    values.set(marker, rest.slice(start))
    rest = rest.slice(0, start)
  }
  const fill = (arg: Argument) => (typeof arg === 'string' ? arg.replace(MARKER, key => values.get(key) ?? key) : arg)
  return args.map(arg => (arg === path ? file : fill(arg)))
}

/** A file that is missing can set any variable. Its script can write it, so a diff compares that. */
function toUnreadFile(written: string, { script, paths }: ApplyCommand, { folder }: Module): ChartFile {
  const path = paths.resolve(toAbsolute(START, written), folder) ?? tailOf(written).slice(1)
  return { path: path.replace(MARKER, 'unknown'), text: () => script.text(), unreadReason: 'it is missing' }
}

/** Returns one list, in ascending precedence, for each value that the variables in the paths can have. */
export function listPassedFiles(
  command: ApplyCommand,
  module: Module,
  candidates: readonly ChartFile[],
): ChartFile[][] {
  // The longest path says most about a variable: $ENV-images.tfvars fits fewer files than $ENV.tfvars.
  const order = [...command.variablesPaths.entries()].sort(([, a], [, b]) => b.length - a.length)
  let readings: (readonly Argument[])[] = [command.variablesPaths]
  for (const [at] of order) {
    const next = readings.flatMap(args => {
      const path = args[at]
      if (typeof path !== 'string') return [args]
      const files = listFitting(path, command, module, candidates).filter(file => !args.includes(file))
      return files.length > 0 ? files.map(file => chooseFile(args, path, file)) : [args]
    })
    // Beyond the limit, the path counts as a missing file.
    if (readings.length === 1 || next.length <= Math.max(readings.length, INPUT_LIMITS.installers.variants))
      readings = next
  }
  // A command that finds none of its files can be for another module.
  return readings
    .map(args => (command.folder === module.folder || args.some(arg => typeof arg !== 'string') ? args : []))
    .map(args => args.map(arg => (typeof arg === 'string' ? toUnreadFile(arg, command, module) : arg)))
}
