/** Removes one denial after the other, until the requests are allowed in their copy. */

import type { ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { renewBudget, type Snapshot } from '../../workspace/snapshot.ts'
import { answerRequest } from '../query/answers.ts'
import { formatVerdict } from '../query/verdict.ts'
import { findAskedCluster, type Question } from './question.ts'
import { removeDenial } from './remove-denial.ts'
import type { Search, VerifiedEdit } from './verified-edit.ts'

export interface SearchResult {
  /** The best first. If there are several denials, the best edit for each is joined into one. */
  edits: VerifiedEdit[]
  /** The requests that stay denied, with the reason. */
  denied: Map<Request, string>
}

/**
 * Searches edits for all requests, and checks each with `explain`. If an edited request is still denied, the
 * search starts again without it.
 */
export function* searchEdits(search: Search): Task<SearchResult> {
  const { edits, reasons, edited } = yield* removeAllDenials(search)
  const [best = search.start, ...others] = edits
  const deniedAfterBest = yield* deniedByExplain(best, search, { reasons, edited })
  const denied = new Map([...reasons, ...deniedAfterBest])
  if (![...edited].some(request => denied.has(request))) {
    const working = yield* mapTask(others, function* (edit) {
      const deniedAfterEdit = yield* deniedByExplain(edit, search, { reasons, edited })
      return deniedAfterEdit.size > deniedAfterBest.size ? [] : [edit]
    })
    return { edits: [...edits.slice(0, 1), ...working.flat()], denied }
  }
  // Nothing is opened for a request that stays denied for another reason.
  const questions = search.questions.flatMap(
    question => withoutRequests(question, request => denied.has(request)) ?? [],
  )
  const rest = yield* searchEdits({ ...search, questions })
  return { edits: rest.edits, denied: new Map([...denied, ...rest.denied]) }
}

function withoutRequests(question: Question, isLeftOut: (request: Request) => boolean): Question | undefined {
  const [first, ...rest] = question.requests.filter(request => !isLeftOut(request))
  return first && { ...question, requests: [first, ...rest] }
}

interface Progress {
  /** Why no edit removes the denial of a request. */
  reasons: Map<Request, string>
  edited: Set<Request>
}

/**
 * Removes what denies the requests, one denial at a time, each on top of the best edit so far. Alternatives are
 * only kept for the first denial. A request whose denial cannot be removed is given up, with the reason.
 */
function* removeAllDenials(search: Search): Task<Progress & { edits: VerifiedEdit[] }> {
  const { start, questions, options } = search
  const progress: Progress = { reasons: new Map(), edited: new Set() }
  let edits: VerifiedEdit[] = []
  for (const whole of questions.filter(({ copy }) => copy)) {
    renewBudget(start.snapshot)
    for (let question: Question | undefined = whole; question; ) {
      const current = edits[0] ?? start
      const cluster = yield* findAskedCluster(current, question, options)
      const denial = cluster.findDenial()
      if (!denial) break
      const verified = yield* removeDenial({ denial, cluster, question }, current, search)
      if (verified.length > 0) {
        edits = current === start ? verified : verified.slice(0, 1)
        for (const request of denial.requests) progress.edited.add(request)
        continue
      }
      const { reason, requests } = denial
      if (reason !== undefined) for (const request of requests) progress.reasons.set(request, reason)
      question = withoutRequests(question, request => requests.includes(request))
    }
  }
  return { ...progress, edits: yield* asCompleteAsFirst(edits, search) }
}

/**
 * Keeps the alternatives that allow as much as the best edit. The best edit can remove further denials that
 * another one leaves, as a ClusterRole does for other namespaces.
 */
function* asCompleteAsFirst(edits: readonly VerifiedEdit[], { questions, options }: Search): Task<VerifiedEdit[]> {
  if (edits.length < 2) return [...edits]
  const denialsLeft = yield* mapTask(edits, function* (edit) {
    const keys = yield* mapTask(questions, function* (question) {
      return (yield* findAskedCluster(edit, question, options)).findDenial()?.key
    })
    return keys.join()
  })
  return edits.filter((_, i) => denialsLeft[i] === denialsLeft[0])
}

/**
 * The requests that are still denied after an edit. The last word is that of `explain`. What depends on a gap counts
 * as allowed if an edit has removed what denied it.
 */
function* deniedByExplain(edit: VerifiedEdit, { questions, options }: Search, { reasons, edited }: Progress) {
  const denied = new Map<Request, string>()
  for (const question of questions) {
    for (const request of question.requests.filter(candidate => !reasons.has(candidate))) {
      const alone: Question = { ...question, requests: [request] }
      const isDenied = (yield* findAskedCluster(edit, alone, options)).findDenial() !== undefined
      // `explain` does not see printed objects, or what is disabled.
      if (edit.printed.length > 0 && !isDenied) continue
      const verdict = yield* verdictUnlessAllowed(request, edit.snapshot, edited.has(request), options)
      if (verdict !== undefined || isDenied) denied.set(request, verdict ?? 'No file can take the edit')
    }
  }
  return denied
}

/**
 * Returns the verdict of `explain` if the request is not allowed, and otherwise undefined. After an edit, "depends"
 * counts as allowed, because no edit can remove a gap.
 */
export function* verdictUnlessAllowed(
  request: Request,
  snapshot: Snapshot,
  isEdited: boolean,
  options: ExplainOptions,
): Task<string | undefined> {
  // An error is about the cluster before the edit.
  const asked = 'wasDenied' in request && isEdited ? { ...request, wasDenied: false } : request
  const answers = yield* answerRequest(asked, snapshot, { ...options, auditPolicies: [] })
  if (answers.length === 0) return 'The files have no objects that decide it'
  const denying = answers.findLast(({ outcome }) => {
    const result = 'published' in outcome ? outcome.published : 'allowed' in outcome && outcome.allowed
    return result === false || (result === 'depends' && !isEdited)
  })
  return denying && formatVerdict(denying).verdict
}
