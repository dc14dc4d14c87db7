import { resolve } from 'node:path'
import type { ParsedRequest, Request } from '../api/request.ts'
import { formatQuantity } from '../base/wording.ts'
import { findAnsweringAnalyzers } from '../features/query/answers.ts'
import { isDns1123Label } from '../kubernetes/names.ts'
import { unzipped } from '../node/audit-log/gzip.ts'
import { describeSystemError, openRegularFile } from '../node/files/read-file.ts'
import type { ClusterQuestion } from '../node/targets/cluster.ts'
import { readDocumentRequests } from '../request/document/parse.ts'
import { flowKey, isDeniedFlow, isPassedFlow } from '../request/flow/flow.ts'
import { readJsonFlow } from '../request/flow/json.ts'
import { parseFlows, parseJsonLine, readHubbleFlows } from '../request/flow/parse.ts'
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
export type RequestLine = Exclude<ParsedRequest, { problem: unknown }> & { occurrences?: Occurrences }

/**
 * How often a request appears in `--requests`, and how often the log shows that it passed or was denied. The numbers
 * grow until all lines are read.
 */
type Occurrences = Record<'all' | 'allowed' | 'denied', number>

/** What the meaning of a request can depend on. */
export interface RequestContext {
  files?: RequestFiles
  /** The default namespace for requests. */
  namespace: string | undefined
  kubernetesVersion?: string | undefined
}

/**
 * Reads the requests in `--requests`, without duplicates. Other lines are only counted, because most log lines are not
 * requests. With `onlyDenials`, forwarded flows are skipped, and a log that contains errors yields only the errors.
 */
export async function* readDistinctRequests(
  source: string,
  terminal: Terminal,
  context: RequestContext,
  onlyDenials = false,
): AsyncGenerator<RequestLine> {
  const seen = new Map<string, Occurrences>()
  let skippedCount = 0
  let skippedExample = { text: '', isError: false }
  // A pod can log its own traffic, such as "GET /login".
  const bufferedLines: { number: number; text: string }[] = []
  if (onlyDenials) for await (const line of textLines(source, terminal)) bufferedLines.push(line)
  const hasErrors = bufferedLines.some(({ text }) => isErrorText(text))
  for await (const { number, text } of onlyDenials ? bufferedLines : textLines(source, terminal)) {
    for (const parsed of parseLogLine(text, context, onlyDenials, hasErrors)) {
      if ('problem' in parsed) {
        // An error that cannot be answered matters more than the first line of a log.
        const isFirstError: boolean = !skippedExample.isError && isErrorText(text)
        if (skippedCount++ === 0 || isFirstError)
          skippedExample = { text: `Line ${number}: ${parsed.problem.message}`, isError: isFirstError }
        continue
      }
      const occurrences = countOccurrence(seen, parsed.requests, onlyDenials)
      if (occurrences.all === 1) yield { ...parsed, occurrences }
    }
  }
  if (skippedCount === 0) return
  if (seen.size === 0) throw new CommandError(`${source} has no request. ${skippedExample.text}`)
  terminal.err(`whichrule: skipped ${formatQuantity(skippedCount, 'line')} without a request. ${skippedExample.text}`)
}

/**
 * Parses a line, with one result for each event of a list. JSON is parsed only once, and not by the YAML parser, which
 * is too slow for a log.
 */
function parseLogLine(
  text: string,
  context: RequestContext,
  onlyDenials: boolean,
  hasErrors: boolean,
): ParsedRequest[] {
  const json = parseJsonLine(text)
  const flows = json ? [readJsonFlow(json) ?? []].flat() : readHubbleFlows(text)
  if (flows.length > 0 && !flows.some(isDeniedFlow)) {
    if (onlyDenials) return [requestProblem(0, 'In a log of flows, only the connections that a policy denied count.')]
    if (!flows.some(isPassedFlow)) return [requestProblem(0, 'The flow shows no policy verdict, or no direction.')]
  }
  if (hasErrors && !isErrorText(text)) return [requestProblem(0, 'In a log with errors, only the errors count.')]
  const document = json && flows.length === 0 ? readDocumentRequests(json) : undefined
  if (document && 'requests' in document) return document.requests.map(request => ({ requests: [request] }))
  return [parseFlows(flows) ?? parseRequest(text, context.files, context.namespace, context.kubernetesVersion)]
}

/** Adds a line's requests to the counts of their repeats, and returns these counts. */
function countOccurrence(seen: Map<string, Occurrences>, requests: Request[], onlyDenials: boolean): Occurrences {
  const key = requests.map(request => repeatKey(request, onlyDenials)).join('\n')
  const occurrences = seen.get(key) ?? { all: 0, allowed: 0, denied: 0 }
  if (occurrences.all++ === 0) seen.set(key, occurrences)
  if (requests.some(request => 'wasAllowed' in request)) occurrences.allowed++
  else if (requests.some(request => 'wasDenied' in request)) occurrences.denied++
  return occurrences
}

/** Only the later stages of an audit event have `wasAllowed`. It changes the edit for a request, but not the answer. */
function repeatKey(request: Request, isForEdit: boolean): string {
  if ('from' in request && (request.wasDenied || request.wasAllowed)) return flowKey(request)
  return JSON.stringify(isForEdit ? request : { ...request, wasAllowed: undefined })
}

/** Yields the input's lines, numbered from 1, except empty lines and # comments. The input can be gzipped. */
async function* textLines(source: string, terminal: Terminal): AsyncGenerator<{ number: number; text: string }> {
  let number = 0
  let isEmpty = true
  try {
    const stream = streamOfDescriptor(
      parseFileDescriptor(source) ?? openRegularFile(resolve(terminal.cwd, source)),
      terminal.stdin,
    )
    for await (const line of readRequestLines(unzipped(stream as AsyncIterable<Uint8Array>))) {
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
async function* readRequestLines(stream: AsyncIterable<Uint8Array | string>): AsyncGenerator<string> {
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
