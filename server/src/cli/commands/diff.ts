import type { Diff } from '../../api/diff.ts'
import { listDiffEntries } from '../../output/diff/plan.ts'
import { parseCliArguments } from '../arguments.ts'
import { diffAgainstBaseline } from '../baseline/versions.ts'
import type { Command, ExitStatus } from '../command.ts'
import { DEPLOYMENT_OPTIONS, IN_PROCESS_HELP } from '../deployment.ts'
import { PATHS_HELP } from '../files.ts'
import { DIFF_FORMATS, formatDiff } from '../formats/diff.ts'
import {
  BUCKET_HELP,
  BUCKET_OPTIONS,
  CLUSTER_OPTIONS,
  GATES_HELP,
  NAMESPACE_HELP,
  parseBucketOption,
  parseChoiceOption,
  parseFeatureGatesOption,
  parseNamespaceOption,
  requireSingleVersion,
  VERSION_HELP,
} from '../options.ts'
import type { Terminal } from '../terminal.ts'

const HELP = `whichrule diff: show what a change opens and closes: permissions, connections, audit events and mounts.

Usage: whichrule diff [OPTIONS] [PATH…]

${PATHS_HELP}

Options:
  --baseline git:REV|PATH    The earlier version: a Git revision, a folder or a file. Default: git:HEAD.
                             git:REV... is the merge base of REV and HEAD.
                             A folder replaces the only PATH, --kustomize or --helm, otherwise the current folder.
  --fail-on opened|danger    Fail only for changes that open something or log less, or only for dangerous ones.
  --allow-not-compared       Do not fail for changes that cannot be compared.
  --format FORMAT            ${DIFF_FORMATS.join(', ')}. Default: text.
${NAMESPACE_HELP}
${IN_PROCESS_HELP}
${VERSION_HELP}
${GATES_HELP}
${BUCKET_HELP}
  --help                     Show this help.

Exit status: 0 no change, 1 a change or something that was not compared, 2 the command failed, or a file or
the baseline could not be read.

Examples:
  whichrule diff
  whichrule diff --baseline git:origin/main... --format markdown --fail-on danger
`

const OPTIONS = {
  ...CLUSTER_OPTIONS,
  ...BUCKET_OPTIONS,
  ...DEPLOYMENT_OPTIONS,
  baseline: { type: 'string' },
  'fail-on': { type: 'string' },
  'allow-not-compared': { type: 'boolean' },
  format: { type: 'string' },
} as const

export const diffCommand: Command = { name: 'diff', summary: 'show what a change opens and closes', help: HELP, run }

const FAILS: Record<'change' | 'opened' | 'danger', (diff: Diff) => boolean> = {
  change: diff => listDiffEntries(diff).length > 0,
  opened: diff =>
    FAILS.danger(diff) ||
    diff.permissions.some(({ change }) => change === 'gained') ||
    diff.audit.some(({ logs }) => logs !== 'more') ||
    diff.connections.some(
      ({ after, workload }) => after.length > 0 || (workload?.change === 'added' && workload.isAllowedByRule),
    ),
  danger: diff => listDiffEntries(diff).some(({ danger }) => danger !== undefined),
}

async function run(args: string[], terminal: Terminal): Promise<ExitStatus> {
  const { values, positionals: words } = parseCliArguments(args, OPTIONS)
  const format = parseChoiceOption('format', values.format, DIFF_FORMATS) ?? 'text'
  const failOn = parseChoiceOption('fail-on', values['fail-on'], ['opened', 'danger'] as const) ?? 'change'
  const given = {
    kubernetesVersion: requireSingleVersion(values['kubernetes-version'], 'diff'),
    featureGates: parseFeatureGatesOption(values['feature-gates']),
    bucketPermission: parseBucketOption(values['bucket-permission']),
    namespace: parseNamespaceOption(values.namespace),
  }
  const diff = await diffAgainstBaseline({ baseline: values.baseline ?? 'git:HEAD', words, values, given }, terminal)
  // The objects of a file that cannot be read would look removed, or unchanged.
  if (terminal.hasFailed()) return 2
  await terminal.out(formatDiff(diff, format, terminal.color, values.baseline), format)
  if (diff.notCompared.some(({ isError }) => isError)) return 2
  const isUnproven = diff.notCompared.length > 0 && !values['allow-not-compared']
  return isUnproven || FAILS[failOn](diff) ? 1 : 0
}
