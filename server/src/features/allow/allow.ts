/**
 * Finds edits that allow denied requests, best edit first. An analyzer suggests candidate edits for each denial. A
 * candidate edit that is applied to the file texts is a proposed edit. It becomes a verified edit once the query has
 * been rerun on the edited files and those have been diffed against the originals.
 */

import type { Allowance, AllowEdit, AllowOptions } from '../../api/allow.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, runSync, type Task } from '../../base/task.ts'
import { formatRequestTitle } from '../../request/format-request.ts'
import { renewBudget, type Snapshot, snapshotForTarget } from '../../workspace/snapshot.ts'
import { readRequestInput } from '../query/explain.ts'
import { describeEdit } from './describe.ts'
import { logLess, NOT_DENIED, wasAuthorized } from './log-less.ts'
import { adviseAfterEdit, listAssumptions } from './notes.ts'
import { createOriginFinder, explainRefusal } from './pasted-text.ts'
import { type Copy, findDenyingCopies, groupIntoQuestions, type Question } from './question.ts'
import { countOpenings } from './rank.ts'
import { searchEdits, verdictUnlessAllowed } from './search.ts'
import type { Search, VerifiedEdit } from './verified-edit.ts'
import { createEmptyEdit } from './verified-edit.ts'

interface AllowSettings extends AllowOptions {
  /** True if the requests were read from a file or a pipe. */
  isLog?: boolean
}

/**
 * Finds the edits that allow the requests. A request that is unsafe to grant (see `explainRefusal`) is reported with
 * the reason, unless it is already allowed. As a special case, a single audit event that was authorized yields an audit
 * policy edit that stops logging it.
 */
export function* allowRequests(
  requests: readonly Request[],
  given: Snapshot,
  { isLog = false, ...options }: AllowSettings,
): Task<Allowance> {
  const snapshot = snapshotForTarget(given, options)
  const needed = requests.filter(request => !('verb' in request && request.isOptional))
  const distinct = distinctBy(needed, request => JSON.stringify(request))
  const [first] = distinct
  if (first && wasAuthorized(first) && distinct.length === 1 && !isLog) return yield* logLess(first, snapshot, options)

  const originOf = createOriginFinder(distinct, isLog)
  const accepted: Request[] = []
  const refused: Allowance['remaining'] = []
  for (const request of distinct) {
    const reason = wasAuthorized(request) ? NOT_DENIED : explainRefusal(request, originOf(request))
    const isHarmless =
      reason === undefined || (yield* verdictUnlessAllowed(request, snapshot, false, options)) === undefined
    if (isHarmless) accepted.push(request)
    else refused.push({ request: formatRequestTitle(request), reason })
  }
  const isPasted = accepted.some(request => originOf(request) !== 'typed')
  const allowance = yield* findEdits(accepted, {
    start: createEmptyEdit(snapshot),
    options,
    isPasted,
    omissions: new Set(),
  })
  if (refused.length === 0) return allowance
  return { ...allowance, isAllowed: false, remaining: [...refused, ...allowance.remaining] }
}

/**
 * Finds the edits for the first target that denies the requests. If other copies of the objects also deny them, appends
 * an edit for each copy.
 */
function* findEdits(requests: readonly Request[], common: Omit<Search, 'questions'>): Task<Allowance> {
  const { start, options, omissions } = common
  const [questions = [], ...forOtherCopies] = yield* questionsForEachCopy(requests, start.snapshot, options)
  const search = { ...common, questions }
  const { edits, denied } = yield* searchEdits(search)
  const remaining = Array.from(denied, ([request, reason]) => ({ request: formatRequestTitle(request), reason }))
  const [best] = edits
  if (!best && remaining.length > 0)
    return { edits: [], isAllowed: false, remaining, ...(omissions.size > 0 && { advice: [...omissions] }) }

  const samples = best ? questions.map(question => question.requests[0]) : requests
  const notes = yield* listAssumptions(samples, start.snapshot, options)
  const withoutEdits = { edits: [], isAllowed: !best, ...(notes.length > 0 && { notes }), remaining }
  if (!best) return withoutEdits

  const offered = yield* mapTask(yield* withExactSecond(edits, search), edit => describeWithAdvice(edit, search))
  const otherCopies = offered[0]?.otherCopies ?? []
  const otherSearches = forOtherCopies.map(ofCopy => ({ ...common, questions: ofCopy }))
  offered.push(...(yield* editOtherCopies(otherCopies, otherSearches)))
  const advice = [...(offered[0]?.advice ?? []), ...omissions]
  return {
    ...withoutEdits,
    edits: distinctBy(offered, ({ files, objects }) => JSON.stringify([files, objects])),
    ...(advice.length > 0 && { advice }),
  }
}

/** Describes an edit together with the steps that remain after it. */
function* describeWithAdvice(edit: VerifiedEdit, search: Search): Task<AllowEdit> {
  const described = yield* describeEdit(edit, search)
  const advice = yield* adviseAfterEdit(edit, described.otherCopies ?? [], search)
  return advice.length > 0 ? { ...described, advice } : described
}

/** Returns the best edit for each named copy. These are the copies that the first edit does not fix. */
function* editOtherCopies(names: readonly string[], searches: readonly Search[]): Task<AllowEdit[]> {
  const needed = searches.filter(({ questions }) => questions.some(({ copy }) => copy && names.includes(copy.name)))
  const edits = yield* mapTask(needed, function* (search) {
    const [edit] = (yield* searchEdits(search)).edits
    return edit ? [yield* describeWithAdvice(edit, search)] : []
  })
  return edits.flat()
}

/**
 * Returns one list of questions per cluster that denies the first denied question. Each list has all questions, and
 * assigns each question the denying copy that shares the most targets with that cluster.
 */
function* questionsForEachCopy(
  requests: readonly Request[],
  snapshot: Snapshot,
  options: AllowOptions,
): Task<Question[][]> {
  const questions = groupIntoQuestions(requests)
  const copies = yield* mapTask(questions, question => {
    renewBudget(snapshot)
    return findDenyingCopies(snapshot, question, options)
  })
  const leading = copies.find(({ length }) => length > 0)
  if (!leading) return [questions]
  return leading.map(lead => {
    const overlap = ({ paths }: Copy) => [...paths].filter(path => lead.paths.has(path)).length
    return questions.map((question, i) => ({
      ...question,
      copy: copies[i]?.toSorted((a, b) => overlap(b) - overlap(a))[0],
    }))
  })
}

/**
 * Puts the edit with the fewest side effects in second place, for users who do not want the extra access that the first
 * edit grants.
 */
function* withExactSecond(edits: readonly VerifiedEdit[], search: Search): Task<VerifiedEdit[]> {
  const [best, ...rest] = edits
  if (!best || search.options.exact || !best.candidateEdits.some(({ isUsual, correction }) => isUsual || correction))
    return [...edits]
  const exactSearch = { ...search, options: { ...search.options, exact: true } }
  const alternatives = rest.length > 0 ? rest : (yield* searchEdits(exactSearch)).edits
  const [least] = alternatives.toSorted((a, b) => countOpenings(a.alsoOpens) - countOpenings(b.alsoOpens))
  const isWorthIt =
    least && (best.preference === 'correction' || countOpenings(least.alsoOpens) < countOpenings(best.alsoOpens))
  return [...new Set([best, ...(isWorthIt ? [least] : []), ...rest])]
}

/** Parses the inputs and runs `allowRequests` synchronously, for the library API. */
export function allowInputs(
  inputs: readonly (Request | string)[],
  snapshot: Snapshot,
  options: AllowOptions,
): Allowance {
  const parsed = inputs.map(input => readRequestInput(input, snapshot, options))
  const [problem] = parsed.flatMap(result => ('problem' in result ? result.problem : []))
  if (problem) return { edits: [], isAllowed: false, remaining: [], problem }
  const requests = parsed.flatMap(result => ('requests' in result ? result.requests : []))
  return runSync(allowRequests(requests, snapshot, options))
}
