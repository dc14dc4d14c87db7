/** The options and input handling that `explain` and `allow` share. */

import type { ParsedRequest, RequestProblem } from '../api/request.ts'
import { parseRequest } from '../request/parse-request.ts'
import { getRequestFiles } from '../workspace/request-files.ts'
import { CommandError } from './command.ts'
import { withConcernedChart } from './concerned-chart.ts'
import type { CliArguments } from './declaration.ts'
import { readFilesToCheck } from './files-to-check.ts'
import { reportMissingBases } from './gaps.ts'
import { openFileGroup, openGroupsAsCluster } from './group.ts'
import { INPUT_OPTIONS } from './input-options.ts'
import { withNamedChart } from './named-chart.ts'
import {
  BUCKET_OPTIONS,
  CLUSTER_OPTIONS,
  parseBucketOption,
  parseFeatureGatesOption,
  parseNamespaceOption,
  requireSingleVersion,
} from './options.ts'
import { listRequestFlags, REQUEST_OPTIONS, withRequestFlags } from './request-arguments.ts'
import {
  clusterQuestionOfFile,
  clusterQuestionOfRequests,
  type RequestContext,
  readDistinctRequests,
} from './requests.ts'
import { expandTargetOption, filterGroupsByTarget } from './target.ts'
import type { Terminal } from './terminal.ts'

export const QUESTION_OPTIONS = {
  ...REQUEST_OPTIONS,
  request: { value: 'TEXT', multiple: true, description: 'The same as REQUEST.' },
  requests: {
    value: 'FILE|-',
    isPath: true,
    description: 'A log, or a file with one request per line. Other lines and repeats are skipped.',
  },
  ...INPUT_OPTIONS,
  ...CLUSTER_OPTIONS,
  ...BUCKET_OPTIONS,
} as const

type Arguments = CliArguments<typeof QUESTION_OPTIONS>

/**
 * Parses the requests and loads the files. Returns the files both as one snapshot per configuration (`chosen`) and
 * merged (`together`).
 */
export async function openQuestions(command: string, args: Arguments, terminal: Terminal) {
  const { values: typed, positionals: paths } = withNamedChart(args, terminal)
  const named = expandTargetOption(typed, terminal)
  const { requests } = named
  const request = (named.request ?? []).map(text => withRequestFlags(text, named))
  const [flag] = listRequestFlags(named)
  if (flag && requests !== undefined) throw new CommandError(`${flag} cannot be used with --requests.`)
  const given = {
    kubernetesVersion: requireSingleVersion(named['kubernetes-version'], command),
    featureGates: parseFeatureGatesOption(named['feature-gates']),
    bucketPermission: parseBucketOption(named['bucket-permission']),
    namespace: parseNamespaceOption(named.namespace),
  }
  if ((request.length === 0) === (requests === undefined)) {
    const message = `${command} needs either a request, such as "get pods -n shop", or --requests FILE.`
    throw new CommandError(message)
  }
  if (requests === '-' && paths.includes('-')) throw new CommandError('only one input can be "-" (standard input).')
  const { values, folders } = await withConcernedChart(named, { paths, request, given }, terminal)
  const question =
    values.context === undefined || requests === undefined
      ? clusterQuestionOfRequests(request)
      : await clusterQuestionOfFile(requests, terminal)
  const needsMarkers = requests !== undefined || question.analyzers?.includes('rbac') === true
  const { groups } = await readFilesToCheck(folders, terminal, values, given, { ...question, needsMarkers })
  const opened = groups.map(group => openFileGroup(group, given))
  const chosen = filterGroupsByTarget(opened, values.target)
  reportMissingBases(chosen, terminal)
  const together = chosen.length === 1 && chosen[0] ? chosen[0] : openGroupsAsCluster(groups, given, values.target)
  const { namespace, kubernetesVersion } = chosen[0]?.options ?? {}
  const context = { files: getRequestFiles(together.snapshot), namespace, kubernetesVersion }
  const parsedTexts = request.map(text => readRequest(text, context, command === 'explain'))
  const lines =
    requests === undefined
      ? parsedTexts.filter(parsed => 'requests' in parsed)
      : readDistinctRequests(requests, terminal, context, command === 'allow')
  const explainedErrors = parsedTexts.flatMap(parsed => ('problem' in parsed ? parsed.problem : []))
  return { lines, explainedErrors, chosen, together }
}

/** Parses a request of the command line. With `acceptsCauses`, an error whose causes are in the files is not a failure. */
function readRequest(
  text: string,
  { files, namespace, kubernetesVersion }: RequestContext,
  acceptsCauses: boolean,
): ParsedRequest {
  const parsed = parseRequest(text, files, namespace, kubernetesVersion)
  if ('problem' in parsed && !(acceptsCauses && parsed.problem.causes)) {
    throw new CommandError(parsed.problem.message, requestExcerpt(text, parsed.problem))
  }
  return parsed
}

/** Formats the request's line with a caret under the parse error. */
function requestExcerpt(text: string, { offset }: RequestProblem): string {
  const start = text.lastIndexOf('\n', offset - 1) + 1
  const line = text.slice(start).split('\n', 1)[0] ?? ''
  return line.trim() === '' ? '' : `  ${line}\n  ${' '.repeat(offset - start)}^`
}
