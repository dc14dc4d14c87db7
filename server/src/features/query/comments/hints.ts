import type { Position } from '../../../api/text.ts'
import { DISPLAY_LIMITS, INPUT_LIMITS } from '../../../base/limits.ts'
import { once } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { formatCount, truncate } from '../../../base/wording.ts'
import { formatRequestTitle } from '../../../request/line/format-request.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import type { RequestAnswers } from '../command-answers.ts'
import { formatVerdict } from '../verdict.ts'
import { type CommentAnswer, createCommentAnswerer, labelOfAnswer, summarizeAnswers } from './answer.ts'
import { findRequestComments, hasExpectations, policiesOfFile, type RequestComment } from './read.ts'

/** A comment that contains a request, with its answer. */
export interface AnsweredComment {
  /** The position after the comment. */
  position: Position
  label: string
  /** Plain text. */
  tooltip?: string
}

/**
 * Computes the inlay hints for a document's "# explain: REQUEST" and "# expect: REQUEST => ANSWER" comments. After
 * `maxComments` answers, a last hint says that there are too many.
 */
export function* answerComments(
  uri: string,
  document: StreamDocument,
  options: FeatureOptions,
  includesPosition: (position: Position) => boolean,
  maxComments: number,
): Task<AnsweredComment[]> {
  if (!document.document.text.includes('explain:') && !hasExpectations(document.document)) return []
  const documentPolicies = supportedObjects(uri, document)
  const answeredComments: AnsweredComment[] = []
  for (const { comments, objects: policies, host } of findRequestComments(uri, document, documentPolicies)) {
    const answeringPolicies = policies.length > 0 ? policies : policiesOfFile(uri, options.snapshot)
    if (answeringPolicies.length === 0) continue
    const getAnswerer = once(() => createCommentAnswerer(answeringPolicies, { uri, document }, options))
    for (const comment of comments) {
      const position = host.toRange(comment.expected ?? comment.request).end
      if (comment.request.text === '' || comment.lacksKeyword || !includesPosition(position)) continue
      if (answeredComments.length >= maxComments) return [...answeredComments, { position, label: TOO_MANY }]
      answeredComments.push({ position, ...hintFor(comment, yield* getAnswerer()(comment.request.text)) })
      yield
    }
  }
  return answeredComments
}

const TOO_MANY = `→ not answered, because the lines above have ${formatCount(INPUT_LIMITS.requestComments)} requests`

/**
 * Returns the inlay hint for a request comment: the answer, a check mark if the expectation is met, or the parse error.
 */
function hintFor({ expected }: RequestComment, answer: CommentAnswer): Pick<AnsweredComment, 'label' | 'tooltip'> {
  if ('problem' in answer)
    return {
      label: `→ ${truncate(answer.problem.message, DISPLAY_LIMITS.hintLength)}`,
      tooltip: answer.problem.message,
    }
  const { answers } = answer
  if (answers.every(({ explanations }) => explanations.length === 0))
    return { label: '→ nothing in this file applies to this request' }
  const isMet = expected !== undefined && summarizeAnswers(answer).every(({ word }) => word === expected.text)
  return {
    label: isMet ? '✓' : truncate(`→ ${labelFor(answers)}`, DISPLAY_LIMITS.hintLength),
    tooltip: answers.map(tooltipOf).join('\n'),
  }
}

/** Formats the answers to a command's requests. Identical answers collapse into one label. */
function labelFor(answers: readonly RequestAnswers[]): string {
  const labels = answers.map(({ explanations }) => explanations.map(labelOfAnswer).join('; '))
  if (new Set(labels).size === 1) return labels[0] ?? ''
  const verbs = answers.map(({ request }) => ('verb' in request ? request.verb : ''))
  const hasVerbs = new Set(verbs).size === verbs.length
  return answers.map(({ request }, i) => `${hasVerbs ? verbs[i] : shortTitle(request)}: ${labels[i]}`).join(', ')
}

/** Returns a short title such as "get pods/exec", to distinguish the requests of one command. */
const shortTitle = (request: RequestAnswers['request']): string =>
  'verb' in request
    ? [request.verb, [request.resource ?? request.path, request.subresource].filter(Boolean).join('/')].join(' ')
    : formatRequestTitle(request)

const tooltipOf = ({ request, explanations }: RequestAnswers): string =>
  [formatRequestTitle(request), ...explanations.map(explanation => formatVerdict(explanation).verdict)].join('\n')
