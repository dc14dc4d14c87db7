import type { ExplainOptions, Explanation } from '../api/explanation.ts'
import type { Request, RequestProblem } from '../api/request.ts'
import { runSync } from '../base/task.ts'
import { underSentRequests } from '../features/query/command-answers.ts'
import { explainRequest } from '../features/query/explain.ts'
import { parseRequest } from '../request/parse-request.ts'
import { requestFilesOf } from '../workspace/request-files.ts'
import { readArguments } from './arguments.ts'
import { type Command, CommandError, type ExitStatus } from './command.ts'
import {
  chooseDeployment,
  DEPLOYMENT_HELP,
  DEPLOYMENT_OPTIONS,
  type DeploymentValues,
  pathsOrDefault,
  withDeployment,
} from './deployment.ts'
import { PATHS_HELP } from './files.ts'
import { readFilesToCheck } from './files-to-check.ts'
import { answersAs, EXPLANATION_FORMATS } from './formats/explanation.ts'
import { reportMissingBases, reportOtherGaps } from './gaps.ts'
import { type OpenGroup, objectNames, openGroup, openTogether } from './group.ts'
import {
  BUCKET_HELP,
  BUCKET_OPTIONS,
  bucketOption,
  CLUSTER_OPTIONS,
  choiceOption,
  GATES_HELP,
  gatesOption,
  NAMESPACE_HELP,
  namespaceOption,
  oneVersion,
  VERSION_HELP,
} from './options.ts'
import {
  questionOf,
  questionOfFile,
  type RequestContext,
  type RequestLine,
  requestLines,
  splitRequest,
} from './requests.ts'
import type { Terminal } from './terminal.ts'

const HELP = `whichrule explain: see which rule matches a request, and why the others do not.

Usage: whichrule explain REQUEST [OPTIONS] [PATH…]
       whichrule explain --requests FILE.jsonl|- [OPTIONS] [PATH…]

${PATHS_HELP}

Options:
  --request TEXT             The same as REQUEST: one line in quotes, or a document. Can be repeated.
  --requests FILE|-          A file with one request per line, or - for standard input. Invalid
                             lines are reported on stderr and skipped.
  --format FORMAT            ${EXPLANATION_FORMATS.join(', ')} (one line for each request). Default: text.
${NAMESPACE_HELP}
${DEPLOYMENT_HELP}
${VERSION_HELP}
${GATES_HELP}
${BUCKET_HELP}
  --help                     Show this help.

Forms of a request (docs/requests.md lists all):
  GET /api/v1/namespaces/shop/pods/web-0/log as alice groups dev
  get pods/log web-0 -n shop --as alice --as-group dev
  kubectl logs web-0 -n shop, kubectl auth can-i get pods -n shop --as alice
  {"verb": "get", "resource": "pods", "subresource": "log", "name": "web-0", "namespace": "shop", "user": "alice"}
  list secrets -n shop --as shop/web (a service account)
  web -> postgres (lists the ports), shop/web -> db/postgres TCP 5432, 10.0.0.7 -> shop/(app=web) TCP 80
  the text of an error with status 403: User "alice" cannot get resource "pods" in API group "" …
  an audit Event, a SubjectAccessReview or an AdmissionReview, as YAML or JSON

Exit status: 0 every request was answered, 1 the files contain no policy for at least one of them,
2 the command failed, a file could not be read, or a line of --requests is invalid.

Examples:
  whichrule explain 'web -> postgres 5432'
  whichrule explain 'kubectl delete pod web-0 -n shop' audit-policy.yaml
  whichrule explain --requests audit.log --format json audit-policy.yaml
`

const OPTIONS = {
  ...CLUSTER_OPTIONS,
  ...BUCKET_OPTIONS,
  ...DEPLOYMENT_OPTIONS,
  format: { type: 'string' },
  request: { type: 'string', multiple: true },
  requests: { type: 'string' },
} as const

export const explainCommand: Command = { name: 'explain', summary: 'see which rule matches a request', help: HELP, run }

async function run(args: string[], terminal: Terminal): Promise<ExitStatus> {
  const { values: typed, positionals } = readArguments(args, OPTIONS)
  const isAsked = (typed.request ?? typed.requests) !== undefined
  const { request, paths } = isAsked ? { paths: positionals } : splitRequest(positionals, terminal.cwd)
  const values = withDeployment({ ...typed, ...(request !== undefined && { request: [request] }) }, terminal)
  const format = choiceOption('format', values.format, EXPLANATION_FORMATS) ?? 'text'
  const options = {
    kubernetesVersion: oneVersion(values['kubernetes-version'], 'explain'),
    featureGates: gatesOption(values['feature-gates']),
    bucketPermission: bucketOption(values['bucket-permission']),
    namespace: namespaceOption(values.namespace),
  }
  requireSource(values, paths)
  const { answer, chosen, ...context } = await createAnswers(pathsOrDefault(paths, values), values, options, terminal)
  const source = requestSource(values, context, terminal)
  const view = { ...terminal, nameObject: objectNames(chosen.map(({ group }) => group)) }
  let status: ExitStatus = 0
  let between = ''
  for await (const { number, requests, main, problem } of source) {
    if (problem) terminal.fail(`${values.requests}:${number}: ${problem.message}`)
    const all = requests.map(request => ({ request, explanations: answer(request) }))
    const { answers, main: mainIndex } = underSentRequests(all, main)
    for (const part of answersAs(format, answers, mainIndex, view)) {
      await terminal.out(between + part, format)
      between = format === 'text' ? '\n' : ''
    }
    if (answers.some(({ explanations }) => explanations.length === 0)) status = 1
    if (terminal.isClosed()) break
  }
  if (status === 1) reportOtherGaps(chosen, terminal)
  return status
}

type ExplainArguments = DeploymentValues & { request?: string[]; requests?: string }

function requireSource(values: ExplainArguments, paths: readonly string[]): void {
  const { request, requests } = values
  if ((request === undefined) === (requests === undefined)) {
    throw new CommandError(`explain needs either a request in quotes, such as 'get pods -n shop', or --requests FILE.`)
  }
  if (requests === '-' && paths.includes('-')) throw new CommandError('only one input can be "-" (standard input).')
}

const requestSource = (
  { request, requests }: ExplainArguments,
  context: RequestContext,
  terminal: Terminal,
): Iterable<RequestLine> | AsyncIterable<RequestLine> =>
  requests === undefined
    ? (request ?? []).map(text => readRequest(text, context))
    : requestLines(requests, terminal, context)

function readRequest(text: string, { files, namespace, kubernetesVersion }: RequestContext): RequestLine {
  const parsed = parseRequest(text, files, namespace, kubernetesVersion)
  if ('problem' in parsed) {
    throw new CommandError(parsed.problem.message, requestExcerpt(text, parsed.problem))
  }
  return { number: 1, main: undefined, ...parsed, problem: undefined }
}

/** The line of the text with a caret at the odd word. */
function requestExcerpt(text: string, { offset }: RequestProblem): string {
  const start = text.lastIndexOf('\n', offset - 1) + 1
  const line = text.slice(start).split('\n', 1)[0] ?? ''
  return line.trim() === '' ? '' : `  ${line}\n  ${' '.repeat(offset - start)}^`
}

/** Everything that is in the files and can answer, ready for many requests. */
async function createAnswers(
  paths: readonly string[],
  deployment: ExplainArguments,
  options: ExplainOptions,
  terminal: Terminal,
): Promise<RequestContext & { answer(request: Request): Explanation[]; chosen: OpenGroup[] }> {
  const { context, request = [], requests } = deployment
  const question =
    context === undefined || requests === undefined ? questionOf(request) : await questionOfFile(requests, terminal)
  const { groups } = await readFilesToCheck(paths, terminal, deployment, options, question)
  const opened = groups.map(group => openGroup(group, options))
  const chosen = chooseDeployment(opened, deployment.deployment)
  reportMissingBases(chosen, terminal)
  const { snapshot } = chosen.length === 1 && chosen[0] ? chosen[0] : openTogether(groups, options)
  return {
    answer: request =>
      chosen.flatMap(({ snapshot, options, deployment }) =>
        runSync(explainRequest(request, snapshot, { ...options, deployment })),
      ),
    chosen,
    files: requestFilesOf(snapshot),
    namespace: chosen[0]?.options.namespace,
    kubernetesVersion: chosen[0]?.options.kubernetesVersion,
  }
}
