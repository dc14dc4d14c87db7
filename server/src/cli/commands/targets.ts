import { DOWNLOAD_ADVICE } from '../../api/answer-notes.ts'
import type { TargetSummary } from '../../api/target.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { BUILDING } from '../../base/progress.ts'
import { listTargets } from '../../features/query/targets.ts'
import type { Command, ExitStatus } from '../arguments/command.ts'
import type { CliArguments } from '../arguments/declaration.ts'
import {
  formatOption,
  NAMESPACE_OPTION,
  parseNamespaceOption,
  requireSingleVersion,
  VERSION_OPTION,
} from '../arguments/options.ts'
import type { View } from '../check/report.ts'
import { failAtExceededLimits } from '../input/exceeded-limits.ts'
import { PATHS_HELP } from '../input/find-files.ts'
import { openFileGroup } from '../input/group.ts'
import { INPUT_OPTIONS } from '../input/input-options.ts'
import { readFilesToCheck } from '../input/load-input.ts'
import { withNamedChart } from '../input/named-chart.ts'
import { expandTargetOption, filterGroupsByTarget, pathsOrDefault } from '../input/target.ts'
import { createPaint } from '../terminal/color.ts'
import { runWithProgress } from '../terminal/progress.ts'
import type { Terminal } from '../terminal/terminal.ts'

const FORMATS = ['text', 'json'] as const

const OPTIONS = {
  ...formatOption(FORMATS),
  ...INPUT_OPTIONS,
  ...NAMESPACE_OPTION,
  ...VERSION_OPTION,
} as const

export const targetsCommand: Command<typeof OPTIONS> = {
  name: 'targets',
  summary: 'list the charts, overlays and GitOps clusters, and their unread sources',
  examples: ['whichrule targets', 'whichrule targets --helm charts/shop --values production.yaml'],
  usage: ['[OPTIONS] [PATH…]'],
  notes: [
    'A target is a set of objects that are applied together: by Flux, Argo CD, a kustomization, a chart, or as plain files. A source of objects is listed as not read if it cannot be built, or if it is not in the files, such as a remote chart that is not downloaded.',
    PATHS_HELP,
  ],
  options: OPTIONS,
  exitStatus: '0 success, 1 no targets in the files, 2 the command failed, or a file could not be read.',
  run,
}

async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const { values: rawValues, positionals } = withNamedChart(args, terminal)
  const values = expandTargetOption(rawValues, terminal)
  const format = values.format ?? 'text'
  const cliOptions = {
    kubernetesVersion: requireSingleVersion(values['kubernetes-version'], 'targets'),
    namespace: parseNamespaceOption(values.namespace),
  }
  const { groups } = await readFilesToCheck(pathsOrDefault(positionals, values), terminal, values, cliOptions)
  const openGroups = groups.map(group => openFileGroup(group, cliOptions))
  const selectedGroups = filterGroupsByTarget(openGroups, values.target)
  const targets = selectedGroups.flatMap(({ snapshot, options, target }) =>
    runWithProgress(listTargets(snapshot, { ...options, target }), BUILDING, terminal).filter(
      ({ name }) => name === (target ?? name),
    ),
  )
  failAtExceededLimits(selectedGroups, terminal)
  if (targets.length === 0) terminal.err('whichrule: no targets in these files.')
  const text = targets.map(target => targetText(target, terminal)).join('')
  await terminal.out(format === 'json' ? `${JSON.stringify({ targets })}\n` : text, format)
  if (format === 'text' && targets.some(({ needsDownload }) => needsDownload))
    terminal.err(`whichrule: ${DOWNLOAD_ADVICE}.`)
  return targets.length > 0 ? 0 : 1
}

function targetText(
  { name, source, objects, installs = [], assumptions, gaps, isDisabled }: TargetSummary,
  { color }: View,
): string {
  const paint = createPaint(color)
  return [
    `${paint.bold(toPrintableLine(name))}  ${source}, ${objects === 1 ? '1 object' : `${objects} objects`}${isDisabled ? ', not deployed' : ''}`,
    ...installs.map(release => paint.dim(`  Installs ${toPrintableLine(release)}`)),
    ...(assumptions.length > 0 ? [paint.dim(`  Assumes: ${toPrintableLine(assumptions.join('; '))}`)] : []),
    ...gaps.map(gap => `  ${paint.result('depends', '?')} Not read: ${toPrintableLine(gap)}`),
    '',
  ].join('\n')
}
