/**
 * Lists the expectations of a document, for a summary or a test view. An expectation is met if it has no `skipReason`,
 * and a complete check of its document gives it no error.
 */

import { toPodsParticipant } from '../../analyzers/contract/reads.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { End } from '../../api/request.ts'
import type { Range } from '../../api/text.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { type Expectation, listConfiguredExpectations } from '../../config/expectations.ts'
import { ANY_POD, formatEnd, isPodsEnd } from '../../request/line/connection.ts'
import { OTHER } from '../../request/model/normalize.ts'
import { DEFAULT_USER } from '../../request/model/user.ts'
import { parseRequest } from '../../request/parse-request.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { rangeOfSpan } from '../../yaml/lines.ts'
import { listExpectationComments } from '../query/comments/expectations.ts'
import { hasExpectations } from '../query/comments/read.ts'
import type { ProblemWithoutFixes } from './problems.ts'

export interface ListedExpectation {
  uri: string
  range: Range
  /** "shop/web -> shop/db 5432 => allowed" */
  text: string
  /** A short form that fits into a narrow list: "allowed: web → db 5432". */
  title: string
  /** The name of the configured target that it is about. */
  target?: string | undefined
  /** Set if it is not evaluated: "the document has a syntax error". */
  skipReason?: string | undefined
}

const SYNTAX_ERROR = 'the document has a syntax error'

/** Lists the `# expect:` comments of a document. */
export function listCommentExpectations(
  uri: string,
  document: StreamDocument,
  { snapshot, ...options }: CheckOptions & { snapshot: Snapshot },
): ListedExpectation[] {
  // Such a comment in a configuration is never evaluated, and `readConfig` reports it.
  if (!hasExpectations(document.document) || uri.split('/').at(-1) === CONFIG_FILE) return []
  const scopes = listExpectationComments(uri, document, supportedObjects(uri, document, options), snapshot)
  const comments = scopes.flatMap(({ host, comments }) => comments.map(comment => ({ host, comment })))
  const isAssertion = snapshot.project().isAssertion(resolvePath(uri))
  return comments.map(({ host, comment }, index) => {
    const expectation = { uri, range: host.toRange(spanOf(comment)), ...formatExpectation(comment) }
    if (isAssertion) return { ...expectation, skipReason: 'the file belongs to another test tool' }
    if (host.document.problems.length > 0) return { ...expectation, skipReason: SYNTAX_ERROR }
    // The first comment over the limit has a problem instead.
    if (index > INPUT_LIMITS.requestComments) return { ...expectation, skipReason: 'the document has too many' }
    return expectation
  })
}

/** Lists the expectations of a configuration. Those of a target that the snapshot lacks, such as a live cluster, are skipped. */
export function listExpectationsOfConfig(
  uri: string,
  document: StreamDocument,
  snapshot: Snapshot,
): ListedExpectation[] {
  return listConfiguredExpectations(document.document).map(configured => {
    const { target } = configured
    const expectation = describeConfiguredExpectation(uri, document, configured)
    const hasTarget = target === undefined || snapshot.settings.targets?.some(({ name }) => name === target)
    return hasTarget ? expectation : { skipReason: `target ${target} was not read`, ...expectation }
  })
}

export const describeConfiguredExpectation = (
  uri: string,
  document: StreamDocument,
  expectation: Expectation,
): ListedExpectation => ({
  uri,
  range: rangeOfSpan(document, spanOf(expectation)),
  ...formatExpectation(expectation),
  target: expectation.target,
  ...(document.document.problems.length > 0 && { skipReason: SYNTAX_ERROR }),
})

const spanOf = ({ request, expected = request }: Expectation) => ({ start: request.start, end: expected.end })

const formatExpectation = ({ request, expected }: Expectation): Pick<ListedExpectation, 'text' | 'title'> => ({
  text: [request.text, expected?.text].filter(Boolean).join(' => '),
  title: [expected?.text, shortenRequest(request.text)].filter(Boolean).join(': '),
})

/** Leaves out the namespaces and label keys of a connection, and the scope of an API request. */
function shortenRequest(text: string): string {
  const parsed = parseRequest(text)
  const [request, ...others] = 'requests' in parsed ? parsed.requests : []
  if (!request || others.length > 0 || 'volume' in request) return text
  if ('from' in request)
    return [shortenEnd(request.from), '→', shortenEnd(request.to), request.port ?? request.portName]
      .filter(Boolean)
      .join(' ')
  const [subject] = listParticipants(request).filter(({ name }) => name !== undefined && name !== DEFAULT_USER)
  const resource = [request.resource ?? request.path, request.subresource].filter(Boolean).join('/')
  return [subject?.name?.split('/').at(-1), request.verb, resource].filter(Boolean).join(' ')
}

function shortenEnd(end: End): string {
  if (!isPodsEnd(end)) return formatEnd(end)
  const { name, labels = {}, namespace, namespaceLabels } = toPodsParticipant(end)
  const podName = name ?? labels['app.kubernetes.io/name'] ?? Object.values(labels).join(',')
  if (podName !== ANY_POD && podName !== OTHER) return podName
  return [namespaceLabels ? Object.values(namespaceLabels).join(',') : namespace, podName].filter(Boolean).join('/')
}

/** Finds the problem of a broken or invalid expectation. A flow sequence can have several expectations on one line. */
export function findExpectationProblem<P extends ProblemWithoutFixes>(
  { uri, range, target }: ListedExpectation,
  problems: readonly P[],
): P | undefined {
  const isOnItsLines = ({ range: { start } }: ProblemWithoutFixes) =>
    range.start.line <= start.line && start.line <= range.end.line
  const isInItsColumns = ({ kind, range: { start } }: ProblemWithoutFixes) =>
    kind === 'comment' ||
    range.start.line < range.end.line ||
    (range.start.character <= start.character && start.character <= range.end.character)
  // Targets can share a list through a YAML anchor.
  return problems.find(
    problem =>
      ['expect/unmet', 'expect/invalid'].includes(problem.rule) &&
      problem.uri === uri &&
      problem.target === target &&
      isOnItsLines(problem) &&
      isInItsColumns(problem),
  )
}
