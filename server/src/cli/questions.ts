/** What explain and allow share: their options, and reading the requests and the files. */

import type { ParsedRequest, RequestProblem } from '../api/request.ts'
import { parseRequest } from '../request/parse-request.ts'
import { getRequestFiles } from '../workspace/request-files.ts'
import type { parseCliArguments } from './arguments.ts'
import { CommandError } from './command.ts'
import { withConcernedChart } from './concerned-chart.ts'
import { DEPLOYMENT_HELP, DEPLOYMENT_OPTIONS, expandDeploymentOption, filterGroupsByDeployment } from './deployment.ts'
import { readFilesToCheck } from './files-to-check.ts'
import { reportMissingBases } from './gaps.ts'
import { openFileGroup, openGroupsAsCluster } from './group.ts'
import {
  BUCKET_HELP,
  BUCKET_OPTIONS,
  CLUSTER_OPTIONS,
  GATES_HELP,
  NAMESPACE_HELP,
  parseBucketOption,
  parseFeatureGatesOption,
  parseNamespaceOption,
  requireSingleVersion,
  VERSION_HELP,
} from './options.ts'
import {
  clusterQuestionOfFile,
  clusterQuestionOfRequests,
  type RequestContext,
  readDistinctRequests,
  splitRequestArgument,
} from './requests.ts'
import type { Terminal } from './terminal.ts'

export const QUESTION_OPTIONS = {
  ...CLUSTER_OPTIONS,
  ...BUCKET_OPTIONS,
  ...DEPLOYMENT_OPTIONS,
  format: { type: 'string' },
  request: { type: 'string', multiple: true },
  requests: { type: 'string' },
} as const

/** `extraOptions`: the lines of the command's other options. */
export const formatQuestionHelp = (extraOptions: string): string => `Options:
  --request TEXT             The same as REQUEST: one line in quotes, or a document. Can be repeated.
  --requests FILE|-          A log, or a file with one request per line; - for standard input. Other lines
                             and repeats are skipped.
${extraOptions}
${NAMESPACE_HELP}
${DEPLOYMENT_HELP}
${VERSION_HELP}
${GATES_HELP}
${BUCKET_HELP}
  --help                     Show this help.`

type Arguments = ReturnType<typeof parseCliArguments<typeof QUESTION_OPTIONS>>

/** The requests, and everything in the files that can answer them: by configuration (`chosen`), and as one cluster. */
export async function openQuestions(command: string, { values: typed, positionals }: Arguments, terminal: Terminal) {
  const isAsked = (typed.request ?? typed.requests) !== undefined
  const { request: first, paths } = isAsked ? { paths: positionals } : splitRequestArgument(positionals, terminal.cwd)
  const named = expandDeploymentOption(typed, terminal)
  const { request = first === undefined ? [] : [first], requests } = named
  const given = {
    kubernetesVersion: requireSingleVersion(named['kubernetes-version'], command),
    featureGates: parseFeatureGatesOption(named['feature-gates']),
    bucketPermission: parseBucketOption(named['bucket-permission']),
    namespace: parseNamespaceOption(named.namespace),
  }
  if ((request.length === 0) === (requests === undefined)) {
    const message = `${command} needs either a request in quotes, such as 'get pods -n shop', or --requests FILE.`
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
  const chosen = filterGroupsByDeployment(opened, values.deployment)
  reportMissingBases(chosen, terminal)
  const together = chosen.length === 1 && chosen[0] ? chosen[0] : openGroupsAsCluster(groups, given, values.deployment)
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

/** The line of the text with a caret at the odd word. */
function requestExcerpt(text: string, { offset }: RequestProblem): string {
  const start = text.lastIndexOf('\n', offset - 1) + 1
  const line = text.slice(start).split('\n', 1)[0] ?? ''
  return line.trim() === '' ? '' : `  ${line}\n  ${' '.repeat(offset - start)}^`
}
