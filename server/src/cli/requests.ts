import { resolve } from 'node:path'
import type { ParsedRequest, Request } from '../api/request.ts'
import { formatQuantity } from '../base/wording.ts'
import { findAnsweringAnalyzers } from '../features/query/answers.ts'
import { isDns1123Label } from '../kubernetes/names.ts'
import { describeSystemError, openRegularFile } from '../node/files/read-file.ts'
import type { ClusterQuestion } from '../node/targets/cluster.ts'
import { flowKey, isDeniedFlow } from '../request/flow/flow.ts'
import { readHubbleFlows } from '../request/flow/parse.ts'
import type { RequestFiles } from '../request/kubectl/objects.ts'
import { parseObjectError } from '../request/object-error.ts'
import { isErrorText, parseRequest } from '../request/parse-request.ts'
import { isPodError } from '../request/pod-errors.ts'
import { requestProblem } from '../request/problem.ts'
import { isSentence } from '../request/sentences.ts'
import { listRequestNamespaces } from '../workspace/answers/target-namespaces.ts'
import { CommandError } from './command.ts'
import { parseFileDescriptor } from './files.ts'
import type { Terminal } from './terminal.ts'
import { emptyPipeError, streamOfDescriptor } from './text-file.ts'

/** The requests of one text. */
export type RequestLine = Exclude<ParsedRequest, { problem: unknown }>

/** What the meaning of a request can depend on. */
export interface RequestContext {
  files?: RequestFiles
  /** That of requests without one. */
  namespace: string | undefined
  kubernetesVersion?: string | undefined
}

/** Reads `--requests`, without repeats. Other lines are only counted, because most lines of a log are not requests. */
export async function* readDistinctRequests(
  source: string,
  terminal: Terminal,
  context: RequestContext,
  prefersErrors = false,
): AsyncGenerator<RequestLine> {
  const seen = new Set<string>()
  let skipped = 0
  let example = { text: '', isError: false }
  // A pod can log its own traffic, such as "GET /login".
  const bufferedLines: { number: number; text: string }[] = []
  if (prefersErrors) for await (const line of textLines(source, terminal)) bufferedLines.push(line)
  const hasErrors = bufferedLines.some(({ text }) => isErrorText(text))
  for await (const { number, text } of prefersErrors ? bufferedLines : textLines(source, terminal)) {
    const parsed = parseLogLine(text, context, hasErrors)
    if ('problem' in parsed) {
      // An error that cannot be answered matters more than the first line of a log.
      const isError = isErrorText(text)
      if (skipped++ === 0 || (isError && !example.isError))
        example = { text: `Line ${number}: ${parsed.problem.message}`, isError }
      continue
    }
    const key = parsed.requests.map(repeatKey).join('\n')
    if (!seen.has(key)) yield parsed
    seen.add(key)
  }
  if (skipped === 0) return
  if (seen.size === 0) throw new CommandError(`${source} has no request. ${example.text}`)
  terminal.err(`whichrule: skipped ${formatQuantity(skipped, 'line')} without a request. ${example.text}`)
}

function parseLogLine(text: string, context: RequestContext, hasErrors: boolean): ParsedRequest {
  const flows = readHubbleFlows(text)
  if (flows.length > 0 && !flows.some(isDeniedFlow))
    return requestProblem(0, 'In a log of flows, only the connections that a policy dropped count.')
  if (hasErrors && !isErrorText(text)) return requestProblem(0, 'In a log with errors, only the errors count.')
  if (isSentence(text)) return requestProblem(0, 'In a file, sentences do not count. Start with the verb, or use "->".')
  return parseRequest(text, context.files, context.namespace, context.kubernetesVersion)
}

const repeatKey = (request: Request): string =>
  'from' in request && request.wasDenied ? flowKey(request) : JSON.stringify(request)

/** Without empty lines and lines that start with #. Numbers start at 1. */
async function* textLines(source: string, terminal: Terminal): AsyncGenerator<{ number: number; text: string }> {
  let number = 0
  let isEmpty = true
  try {
    const stream = streamOfDescriptor(
      parseFileDescriptor(source) ?? openRegularFile(resolve(terminal.cwd, source)),
      terminal.stdin,
    )
    for await (const line of readRequestLines(stream)) {
      number++
      const text = line.trim()
      if (text !== '') isEmpty = false
      if (text !== '' && !text.startsWith('#')) yield { number, text: unquoted(text) }
    }
  } catch (error) {
    throw new CommandError(`${source} cannot be read: ${describeSystemError(error)}.`)
  }
  if (isEmpty && parseFileDescriptor(source) !== undefined) throw emptyPipeError(source)
}

/** Among JSON objects, a one-line request can be a JSON string. */
function unquoted(text: string): string {
  if (!text.startsWith('"')) return text
  try {
    return String(JSON.parse(text))
  } catch {
    return text
  }
}

/** Only line feeds end a line, because JSON strings can contain other line separators. */
async function* readRequestLines(stream: AsyncIterable<Buffer | string>): AsyncGenerator<string> {
  const decoder = new TextDecoder()
  /** The parts of an incomplete line. They are joined only once, because a line can have many chunks. */
  let begun: string[] = []
  for await (const chunk of stream) {
    const text = typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true })
    const [end = '', ...more] = text.split('\n')
    begun.push(end)
    for (const next of more) {
      yield begun.join('')
      begun = [next]
    }
  }
  const last = begun.join('')
  if (last !== '') yield last
}

/** What these requests need of a cluster. */
export const clusterQuestionOfRequests = (texts: readonly string[]): ClusterQuestion =>
  texts.reduce(withNeedsOf, NOTHING)

/** The same for `--requests`. A pipe can only be read once, and its answers do not wait for its end, so it needs everything. */
export async function clusterQuestionOfFile(source: string, terminal: Terminal): Promise<ClusterQuestion> {
  if (parseFileDescriptor(source) !== undefined) return {}
  let question = NOTHING
  for await (const { text } of textLines(source, terminal)) question = withNeedsOf(question, text)
  return question === NOTHING ? {} : question
}

const NOTHING: ClusterQuestion = { analyzers: [] }

/** A text that cannot be parsed without the cluster has no requests. It names a custom resource or a file, or lacks its pod. */
function withNeedsOf({ analyzers = [], namespaces = [] }: ClusterQuestion, text: string): ClusterQuestion {
  const parsed = parseRequest(text, undefined, '')
  const requests = 'requests' in parsed ? parsed.requests : []
  const isAboutPodOrDriver = isPodError(text) || parseObjectError(text)?.type === 'immutable'
  const likely = isAboutPodOrDriver ? (['network-policy', 'csi-driver'] as const) : (['rbac'] as const)
  const needed = requests.length > 0 ? requests.flatMap(findAnsweringAnalyzers) : likely
  return {
    analyzers: [...new Set([...analyzers, ...needed])],
    // Each one costs a call for each resource, and a log can name hundreds.
    namespaces:
      namespaces.length > 0 ? namespaces : [...new Set(requests.flatMap(listRequestNamespaces).filter(isDns1123Label))],
  }
}
