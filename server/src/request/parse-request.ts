import type { ApiRequest, ParsedRequest } from '../api/request.ts'
import { formatCommandLine } from '../base/shell.ts'
import type { Task } from '../base/task.ts'
import { runSync } from '../base/task.ts'
import { impliedGroups } from '../kubernetes/identities.ts'
import { type Minor, NEWEST, parseVersionRange } from '../kubernetes/version.ts'
import { isRequestDocument, parseRequestDocuments } from './document/parse.ts'
import { expandAuthenticationWarning } from './errors/authentication-warning.ts'
import { explainObjectError } from './errors/error-causes.ts'
import { describeUnusableError, parseEscalationErrors, parseForbiddenErrors } from './errors/forbidden.ts'
import { parseObjectError } from './errors/object-error.ts'
import { isPodError, readPodError } from './errors/pod-errors.ts'
import { isDeniedFlow } from './flow/flow.ts'
import { parseFlows, readHubbleFlows } from './flow/parse.ts'
import { parseKubectlLine } from './kubectl/kubectl-line.ts'
import { isConnectionLine, parseConnectionLine, splitConnectionWords } from './line/connection.ts'
import { isHttpLine, parseHttpLine } from './line/http-line.ts'
import { parseMountLine } from './line/mount.ts'
import { expandSubresourceCommand } from './line/subresource-commands.ts'
import { parseVerbLine } from './line/verb-line.ts'
import { ANY_NAMESPACE, toChosenNamespace } from './model/normalize.ts'
import type { Rejected } from './model/problem.ts'
import { FORMS, requestProblem } from './model/problem.ts'
import type { RequestFiles } from './model/request-files.ts'
import { createUser, isDefaultUser } from './model/user.ts'
import { splitShellWords, type Word } from './model/words.ts'
import type { ParsedText, WrittenRequests } from './model/written.ts'
import { resolveRequests } from './resolve/resolve-requests.ts'

/**
 * Parses a request in any supported form: an HTTP line, a verb and resource, a kubectl command, a pasted error, a
 * Hubble flow, a connection, a mount, or a YAML or JSON document.
 * `files` resolves -f arguments, custom resources and pods. `namespace` applies if the text names none, and defaults to
 * the kubectl context's namespace. `kubernetesVersion` is also used as kubectl's version, and defaults to the newest.
 */
export const parseRequest = (
  text: string,
  files?: RequestFiles,
  namespace?: string,
  kubernetesVersion?: string,
): ParsedRequest => runSync(readRequestText(text, files, { namespace, kubernetesVersion }))

interface ParseOptions {
  namespace?: string | undefined
  kubernetesVersion?: string | undefined
}

/** Like `parseRequest`, as a task. The lookups for a connection can take seconds, so the language server must use this. */
export const readRequestText = (
  text: string,
  files: RequestFiles | undefined,
  options: ParseOptions,
): Task<ParsedRequest> => resolveRequests(parseText(text, files, options), files, options.namespace)

/** Reads the text of a request. The ends of a connection stay as they are written. */
function parseText(
  text: string,
  files: RequestFiles | undefined,
  { namespace, kubernetesVersion = '' }: ParseOptions,
): ParsedText {
  const documentResult = isRequestDocument(text) ? parseRequestDocuments(text) : undefined
  if (documentResult && 'requests' in documentResult) return documentResult
  const lines = withoutBorders(text)
  const requests = parseForbiddenErrors(lines)
  if (requests.length > 0) return { requests: namespace === ANY_NAMESPACE ? requests.map(widenUnknownScope) : requests }
  const warningAsLine = expandAuthenticationWarning(text)
  if (warningAsLine) return parseLine(warningAsLine, files, namespace ?? 'default', NEWEST)
  const explicitNamespace = toChosenNamespace(namespace)
  const escalationRequests = parseEscalationErrors(lines.join(' '), explicitNamespace ?? '')
  if (escalationRequests.length > 0) return { requests: escalationRequests }
  const pastedResult =
    parseFlows(readHubbleFlows(text)) ??
    explainObjectError(lines.join(''), files, kubernetesVersion || undefined) ??
    readPodError(lines.join(''), files, explicitNamespace) ??
    describeUnusableError(text)
  if (pastedResult) return pastedResult
  // The document's parse error is only reported now, because a pasted error can look like YAML or JSON.
  if (documentResult) return documentResult
  const defaultNamespace = namespace ?? files?.namespace ?? 'default'
  const lineResult = parseLine(text, files, defaultNamespace, parseVersionRange(kubernetesVersion)?.to ?? NEWEST)
  if (!('problem' in lineResult)) return lineResult
  return findMultilineProblem(text, lineResult.problem.offset) ?? lineResult
}

/** In a who-has-access query, an error without its scope asks about every namespace. */
const widenUnknownScope = (request: ApiRequest): ApiRequest =>
  request.hasUnknownNamespace ? { ...request, namespace: ANY_NAMESPACE } : request

/** Checks whether the text is a recognized error message, or a Hubble flow that a policy denied. */
export const isErrorText = (text: string): boolean =>
  isPodError(text) ||
  parseObjectError(text) !== undefined ||
  readHubbleFlows(text).some(isDeniedFlow) ||
  parseForbiddenErrors([text]).length + parseEscalationErrors(text, '').length > 0

/**
 * Splits pasted text into lines and strips terminal borders and padding. Border characters also separate lines, because
 * an input box strips line breaks.
 */
const withoutBorders = (text: string): string[] =>
  text
    .split(/[\n│┃║]/)
    .map(line =>
      line
        .trim()
        .replace(/^\||\|$/g, '')
        .trim(),
    )
    .filter(line => line !== '')

/** Returns the main request of a parse result, or undefined if that is not an API request. */
export function mainRequest(parsed: ParsedText): ApiRequest | undefined {
  const request = 'requests' in parsed ? parsed.requests[parsed.main ?? 0] : undefined
  return request && 'verb' in request ? request : undefined
}

/** Checks whether a text leaves the namespace of its main request to the default, in whichever form it is written. */
export const usesDefaultNamespace = (text: string, files: RequestFiles): boolean =>
  mainRequest(parseText(text, files, { namespace: INVALID_NAMESPACE }))?.namespace === INVALID_NAMESPACE

const INVALID_NAMESPACE = '-'

/**
 * Returns a clearer error if parsing failed after the first line. `errorOffset` is the offset of the failure. A trailing
 * backslash continues a line.
 */
function findMultilineProblem(text: string, errorOffset: number): ParsedRequest | undefined {
  const end = text.replace(/\\\r?\n/g, continuation => ' '.repeat(continuation.length)).indexOf('\n', text.search(/\S/))
  const next = end < 0 ? 0 : text.slice(end).search(/\S/)
  if (end < 0 || next < 0 || errorOffset < end) return undefined
  return requestProblem(end + next, 'A request must be on one line. Enter each request separately.')
}

function parseLine(
  text: string,
  files: RequestFiles | undefined,
  namespace: string,
  version: Minor,
): WrittenRequests | Rejected {
  if (isHttpLine(text)) return resolveShortAccountName(text, parseHttpLine(text), files, namespace)
  const words = splitShellWords(text)
  return 'problem' in words
    ? words
    : parseWords(text, words[0]?.text === '$' ? words.slice(1) : words, files, namespace, version)
}

/** "who can", and the kubectl plugin who-can. */
const WHO_CAN_PREFIX = /^[\s$]*(?:kubectl\s+)?who(?:-|\s+)can(?=\s|$)/i

/** Rejects a question about who has access with the command that answers it. Returns undefined for any other line. */
function rejectWhoCan(line: string, words: readonly Word[]): Rejected | undefined {
  const [prefix] = WHO_CAN_PREFIX.exec(line) ?? []
  if (prefix === undefined) return undefined
  const request = words.filter(({ offset }) => offset > prefix.length).map(({ text }) => text)
  const command = formatCommandLine(['permissions', ...(request.length > 0 ? request : ['VERB', 'RESOURCE'])])
  return requestProblem(words[0]?.offset ?? 0, `To see who has access, run: ${command}`)
}

/** Dispatches a tokenized line to the parser for kubectl commands, connections, mounts, or a verb and resource. */
function parseWords(
  line: string,
  words: readonly Word[],
  files: RequestFiles | undefined,
  namespace: string,
  version: Minor,
): WrittenRequests | Rejected {
  const [first] = words
  if (!first) return requestProblem(0, FORMS)
  const whoCanProblem = rejectWhoCan(line, words)
  if (whoCanProblem) return whoCanProblem
  const kubectlNamespace = namespace === ANY_NAMESPACE ? (files?.namespace ?? namespace) : namespace
  if (first.text === 'kubectl') return parseKubectlLine(line, words.slice(1), files, kubectlNamespace, version)
  const connectionWords = splitConnectionWords(words)
  if (isConnectionLine(connectionWords)) return parseConnectionLine(connectionWords)
  if (first.text === 'mount') return parseMountLine(line, words, files, namespace)
  const verbLine = parseVerbLine(line, expandSubresourceCommand(words), namespace, files?.resource)
  return resolveShortAccountName(line, verbLine, files, namespace)
}

/**
 * Expands an unquoted user name such as "shop/web" or "web" to the service account that it refers to. Not used for
 * kubectl commands, errors and documents, whose user names are literal.
 */
function resolveShortAccountName(
  line: string,
  parseResult: ParsedRequest,
  files: RequestFiles | undefined,
  defaultNamespace: string,
): ParsedRequest {
  const request = mainRequest(parseResult)
  if (!files || typeof request?.user !== 'string' || isDefaultUser(request)) return parseResult
  const { user: typedName, groups = [] } = request
  const offset = line.lastIndexOf(typedName)
  if (offset < 0 || /["']/.test(line[offset - 1] ?? '') || defaultNamespace === ANY_NAMESPACE) return parseResult
  const {
    user,
    doubt: ambiguityMessage,
    ...accountDetails
  } = files.user(typedName, request.namespace?.replace(ANY_NAMESPACE, '') || defaultNamespace)
  if (ambiguityMessage !== undefined) return requestProblem(offset, ambiguityMessage)
  if (user === typedName) return parseResult
  const hasOwnGroups = groups.join() !== impliedGroups(typedName).join()
  return {
    ...parseResult,
    requests: [{ ...request, ...createUser(user, hasOwnGroups ? groups : undefined), ...accountDetails }],
  }
}
