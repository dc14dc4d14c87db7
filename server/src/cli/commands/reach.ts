import { joinShortList } from '../../analyzers/quoting.ts'
import type { Reach } from '../../api/reach.ts'
import { listConnections, listWorkloads, READABLE } from '../../features/query/reach.ts'
import { parseScope } from '../../features/query/reach-scope.ts'
import { findNearestBy } from '../../kubernetes/nearest.ts'
import { findSimilarlyNamed } from '../../kubernetes/similar-name.ts'
import { formatNamespacedName } from '../../objects/applied-to.ts'
import { formatReach, REACH_FORMATS } from '../../output/connections/formats.ts'
import { parseCliArguments } from '../arguments.ts'
import { createPaint } from '../color.ts'
import { type Command, CommandError, type ExitStatus } from '../command.ts'
import { DEPLOYMENT_HELP, DEPLOYMENT_OPTIONS, expandDeploymentOption, pathsOrDefault } from '../deployment.ts'
import { PATHS_HELP } from '../files.ts'
import { readFilesToCheck } from '../files-to-check.ts'
import { formatJsonOutput } from '../formats/json.ts'
import { reportMissingBases, reportOtherGaps } from '../gaps.ts'
import { createObjectNamer, describeSearchedInput, openGroupsAsCluster } from '../group.ts'
import {
  CLUSTER_OPTIONS,
  GATES_HELP,
  NAMESPACE_HELP,
  parseChoiceOption,
  parseFeatureGatesOption,
  parseNamespaceOption,
  requireSingleVersion,
  VERSION_HELP,
} from '../options.ts'
import { runWithProgress } from '../progress.ts'
import type { Terminal } from '../terminal.ts'

const HELP = `whichrule reach: list the allowed connections between workloads, with ports and rules.

Usage: whichrule reach [OPTIONS] [PATH…]

${PATHS_HELP}
All files are treated as one cluster, with its workloads, namespaces and network policies.

Options:
  --workload NAME            Only connections of this workload. Use NS/NAME or NS/KIND/NAME if several
                             have the same name, and 'NS/*' for a whole namespace.
  --format FORMAT            ${REACH_FORMATS.join(', ')}. Default: text.
${NAMESPACE_HELP}
${DEPLOYMENT_HELP}
${VERSION_HELP}
${GATES_HELP}
  --help                     Show this help.

Formats: text lists what is allowed, and for one workload also the rules; markdown is a table (lists for
one workload, or if the table would be too wide); mermaid and svg are diagrams; json contains everything.

Exit status: 0 success, 1 no pods to list, 2 the command failed, or a file could not be read.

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
  const { values: typed, positionals } = parseCliArguments(args, OPTIONS)
  const values = expandDeploymentOption(typed, terminal)
  const { workload } = values
  const format = parseChoiceOption('format', values.format, REACH_FORMATS) ?? 'text'
  if (workload !== undefined && !/^[^/]+(?:\/[^/]+){0,2}$/.test(workload)) {
    throw new CommandError(`--workload ${workload}: use NAME, NAMESPACE/NAME, NAMESPACE/KIND/NAME or 'NAMESPACE/*'.`)
  }
  const options = {
    kubernetesVersion: requireSingleVersion(values['kubernetes-version'], 'reach'),
    featureGates: parseFeatureGatesOption(values['feature-gates']),
    namespace: parseNamespaceOption(values.namespace),
  }
  const { groups } = await readFilesToCheck(pathsOrDefault(positionals, values), terminal, values, options, {
    analyzers: ['network-policy'],
    namespaces: workload?.includes('/') ? [parseScope(workload).namespace] : [],
  })
  const opened = openGroupsAsCluster(groups, options, values.deployment)
  reportMissingBases([opened], terminal)
  const { snapshot, options: settings } = opened
  const mostConnections = format === 'json' ? undefined : READABLE
  const listing = runWithProgress(
    listConnections(snapshot, { ...settings, workload, mostConnections }),
    'Listing connections',
    terminal,
  )
  if (workload !== undefined) rejectAmbiguous(listing, workload)
  if (listing.inScope === 0) {
    reportOtherGaps([opened], terminal)
    const source = describeSearchedInput(groups, 'Pod')
    if (workload !== undefined) rejectUnknown(listWorkloads(snapshot, settings), workload, source)
    terminal.err(`whichrule: no workloads in ${source}.`)
    return 1
  }
  const nameObject = createObjectNamer(groups)
  const { dim } = createPaint(terminal.color)
  await terminal.out(
    format === 'json' ? formatJsonOutput(listing, { nameObject }) : formatReach(listing, format, dim, nameObject),
    format,
  )
  return 0
}

/** An unknown name is more likely a typo than a request for an empty answer. */
function rejectUnknown(workloads: ReturnType<typeof listWorkloads>, workload: string, source: string): void {
  if (workloads.length === 0) return
  const { namespace, name } = parseScope(workload)
  const closestWorkload =
    name === undefined
      ? findNearestBy(namespace ?? '', workloads, candidate => candidate.namespace)
      : (workloads.find(candidate => candidate.name === name) ?? findSimilarlyNamed({ namespace, name }, workloads))
  const hint = closestWorkload
    ? ` Did you mean ${formatNamespacedName(closestWorkload.namespace, name === undefined ? '*' : closestWorkload.name)}?`
    : ''
  throw new CommandError(`no workload ${workload} in ${source}.${hint}`)
}

function rejectAmbiguous({ ends, inScope }: Reach, workload: string): void {
  const named = ends.slice(0, inScope).flatMap(end => (end.type === 'workload' ? end : []))
  if (new Set(named.map(({ namespace }) => namespace)).size < 2) return
  throw new CommandError(
    `several namespaces have a workload ${workload}. Use ${joinShortList(
      named.map(({ title }) => title),
      'or',
    )}.`,
  )
}
