/** Warns of settings that have no effect on the loaded files. */

import type { CheckOptions } from '../../api/problem.ts'
import { describeConfigErrors } from '../../config/read-config.ts'
import { noteIgnoredOptions } from '../arguments/options.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { type FileGroup, resolveCheckOptions, resolveKubernetesVersion } from './group.ts'

/** This does not fail the command, because the file can be another team's, or the baseline of the change that repairs it. */
export function warnOfConfigErrors(groups: readonly FileGroup[], terminal: Terminal): void {
  for (const { uri, problems } of groups.flatMap(({ config }) => config ?? [])) {
    const name = terminal.configTree ? `the baseline's ${uri}` : uri
    for (const warning of describeConfigErrors(name, problems)) terminal.err(`whichrule: ${warning}`)
  }
}

export function warnOfIgnoredOptions(groups: readonly FileGroup[], cliOptions: CheckOptions, terminal: Terminal): void {
  const options = groups.map(group => ({
    ...resolveCheckOptions(group, cliOptions),
    kubernetesVersion: resolveKubernetesVersion(group, cliOptions),
  }))
  noteIgnoredOptions(options, terminal)
}
