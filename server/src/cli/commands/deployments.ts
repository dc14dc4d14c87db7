import type { DeploymentSummary } from '../../api/deployment.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { listDeployments } from '../../features/query/deployments.ts'
import { parseCliArguments } from '../arguments.ts'
import { createPaint } from '../color.ts'
import type { Command, ExitStatus } from '../command.ts'
import {
  DEPLOYMENT_HELP,
  DEPLOYMENT_OPTIONS,
  expandDeploymentOption,
  filterGroupsByDeployment,
  pathsOrDefault,
} from '../deployment.ts'
import { PATHS_HELP } from '../files.ts'
import { readFilesToCheck } from '../files-to-check.ts'
import { adviseDownload } from '../gaps.ts'
import { openFileGroup } from '../group.ts'
import {
  NAMESPACE_HELP,
  NAMESPACE_OPTION,
  parseChoiceOption,
  parseNamespaceOption,
  requireSingleVersion,
  VERSION_HELP,
} from '../options.ts'
import { BUILDING, runWithProgress } from '../progress.ts'
import type { View } from '../report.ts'
import type { Terminal } from '../terminal.ts'

const FORMATS = ['text', 'json'] as const

const HELP = `whichrule deployments: list the deployments in the files, with their assumptions and gaps.

Usage: whichrule deployments [OPTIONS] [PATH…]

${PATHS_HELP}

A deployment is a set of objects that are applied together: what Flux or Argo CD reaches, what a
kustomization builds, what a chart renders, or plain files. Only objects that can matter to a problem or an
answer are counted. A gap is something that is not in the files, or that cannot be built.

Options:
  --format FORMAT            ${FORMATS.join(', ')}. Default: text.
${NAMESPACE_HELP}
${DEPLOYMENT_HELP}
${VERSION_HELP}
  --help                     Show this help.

Exit status: 0 success, 1 no deployments in the files, 2 the command failed, or a file could not be read.

Examples:
  whichrule deployments
  whichrule deployments --helm charts/shop --values production.yaml
`

const OPTIONS = {
  ...NAMESPACE_OPTION,
  ...DEPLOYMENT_OPTIONS,
  'kubernetes-version': { type: 'string' },
  format: { type: 'string' },
} as const

export const deploymentsCommand: Command = {
  name: 'deployments',
  summary: 'list the deployments in the files, with their gaps',
  help: HELP,
  run,
}

async function run(args: string[], terminal: Terminal): Promise<ExitStatus> {
  const { values: typed, positionals } = parseCliArguments(args, OPTIONS)
  const values = expandDeploymentOption(typed, terminal)
  const format = parseChoiceOption('format', values.format, FORMATS) ?? 'text'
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
