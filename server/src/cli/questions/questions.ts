/** The options and input handling that `explain` and `allow` share. */

import { SDEWAN_GROUP } from '../../api/bucket-permission.ts'
import type { Explanation } from '../../api/explanation.ts'
import type { ApiRequest, ParsedRequest, Request, RequestProblem } from '../../api/request.ts'
import { runSync, type Task } from '../../base/task.ts'
import { hasAuditPolicy } from '../../features/query/answers.ts'
import { type CommandAnswers, moveAuditToSentRequests } from '../../features/query/command-answers.ts'
import { explainRequest } from '../../features/query/explain.ts'
import { findLogScope } from '../../features/query/log-scope.ts'
import { getRequestFiles } from '../../features/query/request-files.ts'
import { parseRequest } from '../../request/parse-request.ts'
import { placeEnds } from '../../request/resolve/place-ends.ts'
import { CommandError } from '../arguments/command.ts'
import type { CliArguments } from '../arguments/declaration.ts'
import {
  BUCKET_OPTIONS,
  CLUSTER_OPTIONS,
  parseBucketOption,
  parseFeatureGatesOption,
  parseNamespaceOption,
  requireSingleVersion,
} from '../arguments/options.ts'
import { separateLogs } from '../input/further-logs.ts'
import { narrowGroupToQuery, type OpenGroup, openFileGroup, openGroupsAsCluster } from '../input/group.ts'
import { INPUT_OPTIONS } from '../input/input-options.ts'
import { readFilesToCheck } from '../input/load-input.ts'
import { withNamedChart } from '../input/named-chart.ts'
import { expandTargetOption, filterGroupsByTarget } from '../input/target.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { inferHelmOption } from './infer-helm-option.ts'
import { createKnownBindingTest } from './known-bindings.ts'
import { listRequestFlags, REQUEST_OPTIONS, withRequestFlags } from './request-arguments.ts'
import { type LogEntry, RequestLog } from './request-log.ts'
import { clusterQuestionOfFiles, clusterQuestionOfRequests, type RequestContext } from './requests.ts'

export const QUESTION_OPTIONS = {
  ...REQUEST_OPTIONS,
  request: { value: 'TEXT', multiple: true, description: 'The same as REQUEST.' },
  requests: {
    value: 'FILE|-',
    multiple: true,
    isPath: true,
    description:
      'Read requests from a log, a folder of logs, or a file with one request per line. A log can be gzipped or exported from a log service, and further logs can follow it. Duplicates and lines without a request are skipped.',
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
  const { values: rawValues, positionals } = withNamedChart(args, terminal)
  const expandedValues = expandTargetOption(rawValues, terminal)
  const { logs, paths } = await separateLogs('requests', expandedValues.requests, positionals, terminal)
  const requestTexts = (expandedValues.request ?? []).map(text => withRequestFlags(text, expandedValues))
  const [flag] = listRequestFlags(expandedValues)
  if (flag && logs !== undefined) throw new CommandError(`${flag} cannot be used with --requests.`)
  const cliOptions = {
    kubernetesVersion: requireSingleVersion(expandedValues['kubernetes-version'], command),
    featureGates: parseFeatureGatesOption(expandedValues['feature-gates']),
    bucketPermission: parseBucketOption(expandedValues['bucket-permission']),
    namespace: parseNamespaceOption(expandedValues.namespace),
    isNamespaceChosen: expandedValues.namespace !== undefined,
  }
  if ((requestTexts.length === 0) === (logs === undefined)) {
    const message = `${command} needs either a request, such as "get pods -n shop", or --requests FILE.`
    throw new CommandError(message)
  }
  if (logs?.includes('-') && paths.includes('-')) throw new CommandError('only one input can be "-" (standard input).')
  const { values, folders } = await inferHelmOption(
    expandedValues,
    { paths, request: requestTexts, given: cliOptions },
    terminal,
  )
  const clusterNeeds =
    values.context === undefined || logs === undefined
      ? clusterQuestionOfRequests(requestTexts)
      : await clusterQuestionOfFiles(logs, terminal)
  const needsMarkers = logs !== undefined || clusterNeeds.analyzers?.includes('rbac') === true
  const { groups } = await readFilesToCheck(folders, terminal, values, cliOptions, {
    ...clusterNeeds,
    needsMarkers,
    logs,
  })
  const openGroups = groups.map(group => openFileGroup(group, cliOptions))
  const chosen = filterGroupsByTarget(openGroups, values.target).map(narrowGroupToQuery)
  const together =
    chosen.length === 1 && chosen[0]
      ? chosen[0]
      : narrowGroupToQuery(openGroupsAsCluster(groups, cliOptions, values.target))
  const { namespace, kubernetesVersion } = chosen[0]?.options ?? {}
  const context = {
    files: getRequestFiles(together.snapshot, { target: together.target }),
    namespace,
    chosenNamespace: cliOptions.namespace,
    kubernetesVersion,
  }
  const parsedTexts = requestTexts.map(text => readRequest(text, context, command === 'explain'))
  const typedEntries = parsedTexts
    .filter(parsed => 'requests' in parsed)
    .map((parsed): LogEntry => ({ ...parsed, kind: 'typed', count: 1, names: new Set() }))
  const log = logs === undefined ? undefined : openRequestLog(logs, context, together)
  const explainedErrors = parsedTexts.flatMap(parsed => ('problem' in parsed ? parsed.problem : []))
  return { typedEntries, log, explainedErrors, chosen, together }
}

function openRequestLog(
  sources: readonly string[],
  context: RequestContext,
  { snapshot, options, target }: OpenGroup,
): RequestLog {
  const findScope = (request: ApiRequest) => runSync(findLogScope(request, snapshot, { ...options, target }))
  const guardedGroup = options.bucketPermission?.group || SDEWAN_GROUP
  const namesKnownBinding = createKnownBindingTest(snapshot, { ...options, target })
  return new RequestLog(sources, { ...context, findScope, namesKnownBinding, guardedGroup })
}

/**
 * Answers the requests of an entry. Each audit policy answers with the settings of its own configuration, and all other kinds
 * answer once, for all files together. `run` executes the queries.
 */
export function answerEntry(
  { requests, main }: LogEntry,
  { chosen, together }: { chosen: readonly OpenGroup[]; together: OpenGroup },
  run: (task: Task<Explanation[]>) => Explanation[] = runSync,
): CommandAnswers<Explanation> {
  const explainIn = ({ snapshot, options, target }: OpenGroup, request: Request) =>
    run(explainRequest(request, snapshot, { ...options, target }))
  const isAudit = ({ kind }: Explanation) => kind === 'audit-policy'
  const explain = (request: Request) =>
    chosen.length === 1
      ? explainIn(together, request)
      : [
          ...explainIn(together, request).filter(explanation => !isAudit(explanation)),
          ...chosen
            .filter(({ snapshot }) => hasAuditPolicy(snapshot))
            .flatMap(group => explainIn(group, request).filter(isAudit)),
        ]
  return moveAuditToSentRequests(
    requests.map(request => ({ request, explanations: explain(request) })),
    main,
  )
}

/** Parses a request of the command line. With `acceptsCauses`, an error whose causes are in the files is not a failure. */
function readRequest(
  text: string,
  { files, namespace, chosenNamespace, kubernetesVersion }: RequestContext,
  acceptsCauses: boolean,
): ParsedRequest {
  const parsed = parseRequest(text, files, namespace, kubernetesVersion)
  if ('problem' in parsed && !(acceptsCauses && parsed.problem.causes)) {
    throw new CommandError(parsed.problem.message, requestExcerpt(text, parsed.problem))
  }
  return runSync(placeEnds(parsed, chosenNamespace, files?.names))
}

/** Formats the request's line with a caret under the parse error. */
function requestExcerpt(text: string, { offset }: RequestProblem): string {
  const start = text.lastIndexOf('\n', offset - 1) + 1
  const line = text.slice(start).split('\n', 1)[0] ?? ''
  return line.trim() === '' ? '' : `  ${line}\n  ${' '.repeat(offset - start)}^`
}
