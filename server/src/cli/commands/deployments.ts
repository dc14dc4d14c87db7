import type { DeploymentSummary } from '../../api/deployment.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { listDeployments } from '../../features/query/deployments.ts'
import { createPaint } from '../color.ts'
import type { Command, ExitStatus } from '../command.ts'
import type { CliArguments } from '../declaration.ts'
import { expandDeploymentOption, filterGroupsByDeployment, pathsOrDefault } from '../deployment.ts'
import { PATHS_HELP } from '../files.ts'
import { readFilesToCheck } from '../files-to-check.ts'
import { adviseDownload } from '../gaps.ts'
import { openFileGroup } from '../group.ts'
import { INPUT_OPTIONS } from '../input-options.ts'
import { withNamedChart } from '../named-chart.ts'
import {
  formatOption,
  NAMESPACE_OPTION,
  parseNamespaceOption,
  requireSingleVersion,
  VERSION_OPTION,
} from '../options.ts'
import { BUILDING, runWithProgress } from '../progress.ts'
import type { View } from '../report.ts'
import type { Terminal } from '../terminal.ts'

const FORMATS = ['text', 'json'] as const

const OPTIONS = {
  ...formatOption(FORMATS),
  ...INPUT_OPTIONS,
  ...NAMESPACE_OPTION,
  ...VERSION_OPTION,
} as const

export const deploymentsCommand: Command<typeof OPTIONS> = {
  name: 'deployments',
  summary: 'list the charts, overlays and clusters in the files, with their gaps',
  examples: ['whichrule deployments', 'whichrule deployments --helm charts/shop --values production.yaml'],
  usage: ['[OPTIONS] [PATH…]'],
  notes: [
    'Here, a deployment is not the kind Deployment, but a set of objects that are applied together: by Flux, Argo CD, a kustomization, a chart, or as plain files. A gap is something that is not in the files, or cannot be built.',
    PATHS_HELP,
  ],
  options: OPTIONS,
  exitStatus: '0 success, 1 no deployments in the files, 2 the command failed, or a file could not be read.',
  run,
}

async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const { values: typed, positionals } = withNamedChart(args, terminal)
  const values = expandDeploymentOption(typed, terminal)
  const format = values.format ?? 'text'
  const given = {
    kubernetesVersion: requireSingleVersion(values['kubernetes-version'], 'deployments'),
    namespace: parseNamespaceOption(values.namespace),
  }
  const { groups } = await readFilesToCheck(pathsOrDefault(positionals, values), terminal, values, given)
  const opened = groups.map(group => openFileGroup(group, given))
  const deployments = filterGroupsByDeployment(opened, values.deployment).flatMap(({ snapshot, options, deployment }) =>
    runWithProgress(listDeployments(snapshot, { ...options, deployment }), BUILDING, terminal).filter(
      ({ name }) => name === (deployment ?? name),
    ),
  )
  if (deployments.length === 0) terminal.err('whichrule: no deployments in these files.')
  const text = deployments.map(deployment => deploymentText(deployment, terminal)).join('')
  await terminal.out(format === 'json' ? `${JSON.stringify({ deployments })}\n` : text, format)
  if (format === 'text' && deployments.some(({ needsDownload }) => needsDownload)) adviseDownload(terminal)
  return deployments.length > 0 ? 0 : 1
}

function deploymentText({ name, source, objects, assumptions, gaps }: DeploymentSummary, { color }: View): string {
  const paint = createPaint(color)
  return [
    `${paint.bold(toPrintableLine(name))}  ${source}, ${objects === 1 ? '1 object' : `${objects} objects`}`,
    ...(assumptions.length > 0 ? [paint.dim(`  Assumes: ${toPrintableLine(assumptions.join('; '))}`)] : []),
    ...gaps.map(gap => `  ${paint.result('depends', '?')} Not known: ${toPrintableLine(gap)}`),
    '',
  ].join('\n')
}
