import { runSync } from '../base/task.ts'
import { listConnections, listWorkloads, READABLE } from '../features/query/reach.ts'
import { nearest } from '../kubernetes/nearest.ts'
import { titleIn } from '../objects/applied-to.ts'
import { formatReach, REACH_FORMATS } from '../output/connections/formats.ts'
import { readArguments } from './arguments.ts'
import { paintFor } from './color.ts'
import { type Command, CommandError, type ExitStatus } from './command.ts'
import { DEPLOYMENT_HELP, DEPLOYMENT_OPTIONS, requireInput, withDeployment } from './deployment.ts'
import { PATHS_HELP } from './files.ts'
import { optionsOf, readFilesToCheck, snapshotOf } from './files-to-check.ts'
import { reportMissingBases } from './gaps.ts'
import {
  CLUSTER_OPTIONS,
  choiceOption,
  GATES_HELP,
  gatesOption,
  NAMESPACE_HELP,
  namespaceOption,
  oneVersion,
  VERSION_HELP,
} from './options.ts'
import type { Terminal } from './terminal.ts'

const HELP = `whichrule reach: list the allowed connections between workloads, with ports and rules.

Usage: whichrule reach [OPTIONS] PATH…

${PATHS_HELP}
All files are treated as one cluster, with its workloads, namespaces and network policies.

Options:
  --workload NS/NAME         Only connections of this workload. Use NS/KIND/NAME if several have the
                             same name, and 'NS/*' for all workloads of a namespace.
  --format FORMAT            ${REACH_FORMATS.join(', ')}. Default: text.
${NAMESPACE_HELP}
${DEPLOYMENT_HELP}
${VERSION_HELP}
${GATES_HELP}
  --help                     Show this help.

Formats: text lists what each workload reaches and what reaches it; markdown is a table (lists for one
workload, or if the table would be too wide); mermaid and svg are diagrams; json contains everything.

Exit status: 0 success, 1 no workloads in the files, 2 the command failed, or a file could not be read.

Examples:
  whichrule reach --workload shop/web manifests
  whichrule reach --workload 'shop/*' --format svg manifests > shop.svg
`

const OPTIONS = {
  ...CLUSTER_OPTIONS,
  ...DEPLOYMENT_OPTIONS,
  format: { type: 'string' },
  workload: { type: 'string' },
} as const

export const reachCommand: Command = {
  name: 'reach',
  summary: 'list allowed connections between workloads',
  help: HELP,
  run,
}

async function run(args: string[], terminal: Terminal): Promise<ExitStatus> {
  const { values: typed, positionals } = readArguments(args, OPTIONS)
  const values = withDeployment(typed, terminal)
  const { workload } = values
  const format = choiceOption('format', values.format, REACH_FORMATS) ?? 'text'
  requireInput('reach', positionals, values)
  const options = {
    kubernetesVersion: oneVersion(values['kubernetes-version'], 'reach'),
    featureGates: gatesOption(values['feature-gates']),
    namespace: namespaceOption(values.namespace),
  }
  const { groups, toSources } = await readFilesToCheck(positionals, terminal, values, options)
  reportMissingBases(groups, terminal)
  const settings = groups[0] ? optionsOf(groups[0], options) : options
  const snapshot = snapshotOf(groups, settings)
  rejectUnknown(listWorkloads(snapshot, settings), workload)
  const mostConnections = format === 'json' ? undefined : READABLE
  const found = toSources(runSync(listConnections(snapshot, { ...settings, workload, mostConnections })))
  if (found.inScope === 0) {
    terminal.err('whichrule: no workloads in these files.')
    return 1
  }
  await terminal.out(formatReach(found, format, paintFor(terminal.color).dim), format)
  return 0
}

/** An unknown name is more likely a typo than a request for an empty answer. */
function rejectUnknown(workloads: ReturnType<typeof listWorkloads>, workload: string | undefined): void {
  if (workloads.length === 0 || workload === undefined) return
  if (!/^[^/]+(?:\/[^/]+){0,2}$/.test(workload)) {
    throw new CommandError(`--workload ${workload}: use NAMESPACE/NAME, NAMESPACE/KIND/NAME or 'NAMESPACE/*'.`)
  }
  const names = workloads.flatMap(({ namespace, kind, name }) => [
    titleIn(namespace, name),
    titleIn(namespace, `${kind}/${name}`),
    `${namespace}/*`,
  ])
  if (!names.includes(workload)) {
    throw new CommandError(`no workload ${workload} in these files.${hint(workload, names)}`)
  }
}

function hint(name: string, known: readonly string[]): string {
  const guess = nearest(name, known)
  return guess === undefined ? '' : ` Did you mean ${guess}?`
}
