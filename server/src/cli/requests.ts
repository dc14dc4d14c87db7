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
  /** The default namespace for requests. */
  namespace: string | undefined
  kubernetesVersion?: string | undefined
}

/**
 * Reads the requests in `--requests`, without duplicates. Other lines are only counted, because most log lines are not
 * requests. With `prefersErrors`, a log that contains errors yields only the errors.
 */
export async function* readDistinctRequests(
  source: string,
  terminal: Terminal,
  context: RequestContext,
  prefersErrors = false,
): AsyncGenerator<RequestLine> {
  const seen = new Set<string>()
  let skippedCount = 0
  let skippedExample = { text: '', isError: false }
  // A pod can log its own traffic, such as "GET /login".
  const bufferedLines: { number: number; text: string }[] = []
  if (prefersErrors) for await (const line of textLines(source, terminal)) bufferedLines.push(line)
  const hasErrors = bufferedLines.some(({ text }) => isErrorText(text))
  for await (const { number, text } of prefersErrors ? bufferedLines : textLines(source, terminal)) {
    const parsed = parseLogLine(text, context, hasErrors)
    if ('problem' in parsed) {
      // An error that cannot be answered matters more than the first line of a log.
      const isError = isErrorText(text)
      if (skippedCount++ === 0 || (isError && !skippedExample.isError))
        skippedExample = { text: `Line ${number}: ${parsed.problem.message}`, isError }
      continue
    }
    const key = parsed.requests.map(repeatKey).join('\n')
    if (!seen.has(key)) yield parsed
    seen.add(key)
  }
  if (skippedCount === 0) return
  if (seen.size === 0) throw new CommandError(`${source} has no request. ${skippedExample.text}`)
  terminal.err(`whichrule: skipped ${formatQuantity(skippedCount, 'line')} without a request. ${skippedExample.text}`)
}

function parseLogLine(text: string, context: RequestContext, hasErrors: boolean): ParsedRequest {
  const flows = readHubbleFlows(text)
  if (flows.length > 0 && !flows.some(isDeniedFlow))
    return requestProblem(0, 'In a log of flows, only the connections that a policy dropped count.')
  if (hasErrors && !isErrorText(text)) return requestProblem(0, 'In a log with errors, only the errors count.')
  return parseRequest(text, context.files, context.namespace, context.kubernetesVersion)
}

const repeatKey = (request: Request): string =>
  'from' in request && request.wasDenied ? flowKey(request) : JSON.stringify(request)

/** Yields the input's lines, numbered from 1, except empty lines and # comments. */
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
  let partialLine: string[] = []
  for await (const chunk of stream) {
    const text = typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true })
    const [end = '', ...more] = text.split('\n')
    partialLine.push(end)
    for (const next of more) {
      yield partialLine.join('')
      partialLine = [next]
    }
  }
  const last = partialLine.join('')
  if (last !== '') yield last
}

/** Determines which kinds and namespaces to read from a live cluster to answer the requests. */
export const clusterQuestionOfRequests = (texts: readonly string[]): ClusterQuestion =>
  texts.reduce(withNeedsOf, NOTHING)

/**
 * Like `clusterQuestionOfRequests`, for `--requests`. A pipe is streamed and cannot be read twice, so it needs all
 * kinds.
 */
export async function clusterQuestionOfFile(source: string, terminal: Terminal): Promise<ClusterQuestion> {
  if (parseFileDescriptor(source) !== undefined) return {}
  let question = NOTHING
  for await (const { text } of textLines(source, terminal)) question = withNeedsOf(question, text)
  return question === NOTHING ? {} : question
}

const NOTHING: ClusterQuestion = { analyzers: [] }

/**
 * Adds the analyzers and namespaces that one request needs. If the text cannot be parsed without the cluster's objects,
 * for example because it names a custom resource, the analyzers are guessed.
 */
function withNeedsOf({ analyzers = [], namespaces = [] }: ClusterQuestion, text: string): ClusterQuestion {
  const parsed = parseRequest(text, undefined, '')
  const requests = 'requests' in parsed ? parsed.requests : []
  const isAboutPodOrDriver = isPodError(text) || parseObjectError(text)?.type === 'immutable'
  const guessedAnalyzers = isAboutPodOrDriver ? (['network-policy', 'csi-driver'] as const) : (['rbac'] as const)
  const neededAnalyzers = requests.length > 0 ? requests.flatMap(findAnsweringAnalyzers) : guessedAnalyzers
  return {
    analyzers: [...new Set([...analyzers, ...neededAnalyzers])],
    // Only the first namespaces are kept: each costs one kubectl call per resource, and a log can name hundreds.
    namespaces:
      namespaces.length > 0 ? namespaces : [...new Set(requests.flatMap(listRequestNamespaces).filter(isDns1123Label))],
  }
}
