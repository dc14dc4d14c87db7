/** Runs `whichrule permissions --log`. */

import type { Who } from '../../api/permissions.ts'
import { uncapitalize } from '../../base/wording.ts'
import { findUsage, listDistinguishedNames } from '../../features/usage/usage.ts'
import { summarizeLogs } from '../../node/audit-log/read-log.ts'
import { runUninterrupted } from '../../node/files/uninterrupted.ts'
import { needsAuditPolicy } from '../../output/usage.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { CommandError, type ExitStatus } from '../arguments/command.ts'
import type { View } from '../check/report.ts'
import { formatPruningText, formatUsageJson, formatUsageText } from '../formats/usage.ts'
import { readAuditLogs } from '../input/audit-log.ts'
import { AUDIT_POLICY_VALUE, type NamedAuditPolicy } from '../input/audit-policy-option.ts'
import { failAtExceededLimits } from '../input/exceeded-limits.ts'
import type { OpenGroup } from '../input/group.ts'
import { runWithProgress } from '../terminal/progress.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { listFileChanges, writeFileChanges } from './write-edit.ts'

export const USAGE_OPTIONS = {
  log: {
    value: 'FILE',
    multiple: true,
    isPath: true,
    description:
      'Say of each permission whether this audit log shows it as used or unused, or why that is not known. FILE can be gzipped, an export of a log service, or a folder. Use - for standard input.',
  },
  'audit-policy': {
    ...AUDIT_POLICY_VALUE,
    description: 'With --log, the audit policy that wrote the log. Default: the audit policies in the files.',
  },
  'min-period': {
    value: 'HOURS',
    description: 'With --log, the time that the logs must span before a permission counts as unused. Default: 24.',
  },
  prune: { description: 'With --log, print the patch that removes the unused permissions.' },
  write: { description: 'With --prune, apply the patch to the files.' },
} as const

interface UsageQuestion {
  logs: readonly string[]
  who: Who | undefined
  auditPolicy: NamedAuditPolicy | undefined
  minimumPeriod: number | undefined
  prune: boolean | undefined
  write: boolean | undefined
  format: 'text' | 'json'
}

export function parseMinimumPeriod(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  if (!/^\d{1,9}(?:\.\d+)?$/.test(text))
    throw new CommandError('--min-period needs a number of hours, such as 0, 0.5 or 168.')
  return Number(text)
}

/** Prints the usage report, or the patch for --prune. */
export async function printUsage(
  { logs, who, auditPolicy, minimumPeriod, prune, write, format }: UsageQuestion,
  group: OpenGroup,
  terminal: Terminal & View,
): Promise<ExitStatus> {
  const { snapshot } = group
  const options = { ...group.options, target: group.target, who, prune, auditPolicy: auditPolicy?.name, minimumPeriod }
  if (auditPolicy && !auditPolicy.published) requireAuditPolicyIn(auditPolicy.name, group)
  const names = runWithProgress(listDistinguishedNames(snapshot, options), 'Listing permissions', terminal)
  const summary = await readAuditLogs(reader => summarizeLogs(logs, names, reader), terminal)
  // The rest of a log, or a file that cannot be read, can show that a permission is needed.
  if (terminal.hasFailed()) return 2
  const usage = runWithProgress(findUsage(summary, snapshot, options), 'Comparing roles with the log', terminal)
  failAtExceededLimits([group], terminal)
  if (terminal.hasFailed()) return 2
  const { problem, pruning } = usage
  if (problem?.id === 'several-installations')
    throw new CommandError(`${uncapitalize(problem.message)}. Select one with --target.`)
  if (problem?.id === 'no-events') throw new CommandError(`${uncapitalize(problem.message)}.`)
  const changes = listFileChanges(pruning?.files ?? [], group, terminal)
  if (write) await runUninterrupted(() => writeFileChanges(changes, terminal))
  if (format === 'json') await terminal.out(formatUsageJson(usage, changes, terminal), format)
  else if (pruning) await terminal.out(formatPruningText(usage, pruning, changes, terminal), 'patch')
  else await terminal.out(formatUsageText(usage, terminal), format)
  if (needsAuditPolicy(usage, summary) && !auditPolicy)
    terminal.err('whichrule: to name the audit policy, add --audit-policy with eks, aks or a file.')
  if (problem?.id === 'short-log')
    terminal.err('whichrule: for the log of a test run, lower that period with --min-period.')
  return problem || usage.permissions.length === 0 || pruning?.refusals.length ? 1 : 0
}

function requireAuditPolicyIn(file: string, { snapshot }: OpenGroup): void {
  const policies = snapshot.written().policies.filter(({ analyzer }) => analyzer.id === 'audit-policy')
  if (!policies.some(({ object }) => resolvePath(object.uri) === resolvePath(file)))
    throw new CommandError(`${file} contains no audit policy, or the configuration ignores it.`)
}
