import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { toPodsParticipant } from '../../analyzers/contract/reads.ts'
import { joinShortList } from '../../analyzers/shared/quoting.ts'
import type { Reach } from '../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { formatCommandLine } from '../../base/shell.ts'
import { runSync } from '../../base/task.ts'
import { listConnections, listWorkloads } from '../../features/query/reach.ts'
import { placeScope, readScopeEnd } from '../../features/query/reach-scope.ts'
import { isDns1123Label } from '../../kubernetes/names.ts'
import { findNearestBy } from '../../kubernetes/nearest.ts'
import { findSimilarlyNamed } from '../../kubernetes/similar-name.ts'
import { formatNamespacedName } from '../../objects/applied-to.ts'
import { formatReach, REACH_FORMATS } from '../../output/connections/formats.ts'
import { ANY_POD, parseConnectionEnd } from '../../request/line/connection.ts'
import { type Command, CommandError, type ExitStatus } from '../arguments/command.ts'
import type { CliArguments } from '../arguments/declaration.ts'
import { createSuggestion } from '../arguments/near-misses.ts'
import {
  CLUSTER_OPTIONS,
  formatOption,
  parseFeatureGatesOption,
  parseNamespaceOption,
  requireSingleVersion,
} from '../arguments/options.ts'
import { formatJsonOutput } from '../formats/json.ts'
import { failAtExceededLimits } from '../input/exceeded-limits.ts'
import { PATHS_HELP } from '../input/find-files.ts'
import { reportGaps } from '../input/gaps.ts'
import { createObjectNamer, describeSearchedInput, narrowGroupToQuery, openGroupsAsCluster } from '../input/group.ts'
import { INPUT_OPTIONS } from '../input/input-options.ts'
import { readFilesToCheck } from '../input/load-input.ts'
import { withNamedChart } from '../input/named-chart.ts'
import { expandTargetOption, pathsOrDefault } from '../input/target.ts'
import { createPaint } from '../terminal/color.ts'
import { runWithProgress } from '../terminal/progress.ts'
import type { Terminal } from '../terminal/terminal.ts'

const OPTIONS = {
  ...formatOption(REACH_FORMATS),
  workload: {
    value: 'NAME',
    description:
      'List only the connections of this workload, with the rules that decide them. Write NAME, NS/NAME or NS/KIND/NAME, or "NS/*" for a whole namespace.',
  },
  ...INPUT_OPTIONS,
  ...CLUSTER_OPTIONS,
  namespace: {
    ...CLUSTER_OPTIONS.namespace,
    description: 'List only connections from or to this namespace. Objects without a namespace are also placed in it.',
  },
} as const

export const reachCommand: Command<typeof OPTIONS> = {
  name: 'reach',
  summary: 'list allowed connections between workloads',
  examples: [
    'whichrule reach --workload shop/web manifests',
    'whichrule reach --workload "shop/*" --format svg manifests > shop.svg',
  ],
  usage: ['[OPTIONS] [PATH…]'],
  notes: [
    'If installations differ, one is listed, and the others are compared with it. The formats mermaid and svg are diagrams.',
    PATHS_HELP,
  ],
  options: OPTIONS,
  exitStatus: '0 success, 1 no pods to list, 2 the command failed, or a file could not be read.',
  run,
}

async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const { values: rawValues, positionals } = withNamedChart(args, terminal)
  rejectWorkloadsAsPaths(positionals, terminal.cwd)
  const values = expandTargetOption(rawValues, terminal)
  const namespace = parseNamespaceOption(values.namespace)
  const writtenWorkload = values.workload ?? (namespace && `${namespace}/*`)
  const format = values.format ?? 'text'
  if (writtenWorkload !== undefined) rejectInvalidWorkload(writtenWorkload)
  const options = {
    kubernetesVersion: requireSingleVersion(values['kubernetes-version'], 'reach'),
    featureGates: parseFeatureGatesOption(values['feature-gates']),
    namespace,
    isNamespaceChosen: namespace !== undefined,
  }
  const { groups } = await readFilesToCheck(pathsOrDefault(positionals, values), terminal, values, options, {
    analyzers: ['network-policy'],
    namespaces: writtenWorkload === undefined ? [] : [runSync(readScopeEnd(writtenWorkload)).namespace ?? []].flat(),
  })
  const mergedGroup = narrowGroupToQuery(openGroupsAsCluster(groups, options, values.target))
  const { snapshot, options: settings } = mergedGroup
  const workload = writtenWorkload && runSync(placeScope(writtenWorkload, snapshot, { namespace }))
  const mostConnections = format === 'json' ? undefined : DISPLAY_LIMITS.listedConnections
  const listing = runWithProgress(
    listConnections(snapshot, { ...settings, workload, mostConnections }),
    'Listing connections',
    terminal,
  )
  failAtExceededLimits([mergedGroup], terminal)
  if (workload !== undefined) rejectAmbiguous(listing, workload)
  if (listing.inScope === 0 && listing.installation === undefined) {
    reportGaps([mergedGroup], terminal)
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

function rejectInvalidWorkload(workload: string): void {
  if ('problem' in parseConnectionEnd({ text: workload, offset: 0, quoted: false }))
    throw new CommandError(`--workload ${workload}: use NAME, NAMESPACE/NAME, NAMESPACE/KIND/NAME or "NAMESPACE/*".`)
}

/** Throws with a suggested command if the paths look like workload names, as in "reach web" or "reach web db". */
function rejectWorkloadsAsPaths(words: readonly string[], cwd: string): void {
  const [from, to, ...others] = words
  const isName = (word: string) => isDns1123Label(word) && !existsSync(resolve(cwd, word))
  if (from === undefined || others.length > 0 || !words.every(isName)) return
  const meant = to === undefined ? ['reach', '--workload', from] : ['explain', `${from} -> ${to}`]
  throw createSuggestion(`${from}: no such file or folder.`, formatCommandLine(meant))
}

/** Throws for an unknown --workload and suggests the nearest name, because a typo is likely. */
function rejectUnknown(workloads: ReturnType<typeof listWorkloads>, workload: string, source: string): void {
  if (workloads.length === 0) return
  const { namespace, name = ANY_POD } = toPodsParticipant(runSync(readScopeEnd(workload)))
  const closestWorkload =
    name === ANY_POD
      ? findNearestBy(namespace ?? '', workloads, candidate => candidate.namespace)
      : (workloads.find(candidate => candidate.name === name) ?? findSimilarlyNamed({ namespace, name }, workloads))
  const hint = closestWorkload
    ? ` Did you mean ${formatNamespacedName(closestWorkload.namespace, name === ANY_POD ? name : closestWorkload.name)}?`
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
