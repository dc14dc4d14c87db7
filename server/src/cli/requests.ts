import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Request, RequestProblem } from '../api/request.ts'
import { analyzersFor } from '../features/query/answers.ts'
import { isDns1123Label } from '../kubernetes/names.ts'
import type { ClusterQuestion } from '../node/deployments/cluster.ts'
import { openRegularFile, systemReason } from '../node/files/read-file.ts'
import type { RequestFiles } from '../request/kubectl/objects.ts'
import { parseRequest } from '../request/parse-request.ts'
import { namespacesIn } from '../workspace/scenarios/target-namespaces.ts'
import { CommandError } from './command.ts'
import { descriptorOf } from './files.ts'
import type { Terminal } from './terminal.ts'
import { streamOf } from './text-file.ts'

/** A line of a request file: its number, from 1, and its text. */
export interface RequestLine {
  number: number
  requests: Request[]
  /** The index of the request that a kubectl command is for, if it is not the first one. */
  main: number | undefined
  problem: RequestProblem | undefined
}

/** What the meaning of a request can depend on. */
export interface RequestContext {
  files?: RequestFiles
  /** That of requests without one. */
  namespace: string | undefined
  kubernetesVersion?: string | undefined
}

/** Takes the request from the first argument. Every request has a space, an arrow or a brace, and is not the name of a file. */
export function splitRequest(words: readonly string[], cwd: string): { request?: string; paths: readonly string[] } {
  const [first = '', ...paths] = words
  return /\s|->|→|^\{"/.test(first) && !existsSync(resolve(cwd, first)) ? { request: first, paths } : { paths: words }
}

/** Reads `--requests`: one request per line, in any form. Skips empty lines and lines that start with #. */
export async function* requestLines(
  source: string,
  terminal: Pick<Terminal, 'cwd' | 'stdin'>,
  { files, namespace, kubernetesVersion }: RequestContext,
): AsyncGenerator<RequestLine> {
  let number = 0
  try {
    const stream = streamOf(descriptorOf(source) ?? openRegularFile(resolve(terminal.cwd, source)), terminal.stdin)
    for await (const line of readRequestLines(stream)) {
      number++
      const text = line.trim()
      if (text === '' || text.startsWith('#')) continue
      const parsed = parseRequest(unquoted(text), files, namespace, kubernetesVersion)
      yield 'problem' in parsed
        ? { number, requests: [], main: undefined, problem: parsed.problem }
        : { number, main: undefined, ...parsed, problem: undefined }
    }
  } catch (error) {
    throw new CommandError(`${source} cannot be read: ${systemReason(error)}.`)
  }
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
export const questionOf = (texts: readonly string[]): ClusterQuestion =>
  texts
    .map(text => parseRequest(text, undefined, ''))
    .map(one => ('requests' in one ? one.requests : []))
    .reduce(withNeedsOf, NOTHING)

/** The same for `--requests`. A pipe can only be read once, and its answers do not wait for its end, so it needs everything. */
export async function questionOfFile(source: string, terminal: Terminal): Promise<ClusterQuestion> {
  if (descriptorOf(source) !== undefined) return {}
  let question = NOTHING
  for await (const { requests } of requestLines(source, terminal, { namespace: '' }))
    question = withNeedsOf(question, requests)
  return question === NOTHING ? {} : question
}

const NOTHING: ClusterQuestion = { analyzers: [] }

/** A text that cannot be parsed without the cluster has no requests. It names a custom resource or a file. */
function withNeedsOf(
  { analyzers = [], namespaces = [] }: ClusterQuestion,
  requests: readonly Request[],
): ClusterQuestion {
  const needed = requests.length > 0 ? requests.flatMap(analyzersFor) : ['rbac' as const]
  return {
    analyzers: [...new Set([...analyzers, ...needed])],
    // Each one costs a call for each resource, and a log can name hundreds.
    namespaces:
      namespaces.length > 0 ? namespaces : [...new Set(requests.flatMap(namespacesIn).filter(isDns1123Label))],
  }
}
