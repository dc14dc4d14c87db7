/**
 * The edits that allow requests, the one that a maintainer would merge first. An analyzer proposes remedies for what denies.
 * Each is applied to a snapshot, asked again, and compared with the files as they are.
 */

import { formatShortList, identity } from '../../analyzers/quoting.ts'
import type { Allowance, AllowEdit, AllowOptions } from '../../api/allow.ts'
import { deploymentLines } from '../../api/answer-notes.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { mapTask, runSync, type Task } from '../../base/task.ts'
import { requestTitle } from '../../request/format-request.ts'
import { pathOf } from '../../workspace/kustomize/kustomization.ts'
import { renewBudget, type Snapshot, snapshotFor } from '../../workspace/snapshot.ts'
import { adviseOnMarkers } from '../markers/marker-edits.ts'
import { answersTo } from '../query/answers.ts'
import { readInput } from '../query/explain.ts'
import { verdictOf } from '../query/verdict.ts'
import { type Attempt, firstAttempt, type ProvedAttempt } from './attempt.ts'
import { describeEdit } from './describe.ts'
import { logLess, NOT_DENIED, wasAuthorized } from './log-less.ts'
import { createOriginFinder, whyRefused } from './pasted-text.ts'
import { type Copy, findCluster, findDenyingCopies, groupIntoQuestions, type Question } from './question.ts'
import { type Search, sizeOf } from './remove-obstacle.ts'
import { searchEdits, verdictUnlessAllowed } from './search.ts'

interface AllowSettings extends AllowOptions {
  /** The requests are the lines of a file or a pipe. */
  isLog?: boolean
}

export function* allowRequests(
  requests: readonly Request[],
  given: Snapshot,
  { isLog = false, ...options }: AllowSettings,
): Task<Allowance> {
  const snapshot = snapshotFor(given, options)
  const needed = distinctBy(
    requests.filter(request => !('verb' in request && request.isOptional)),
    request => JSON.stringify(request),
  )
  const [only, ...further] = needed
  if (only && wasAuthorized(only) && further.length === 0 && !isLog) return yield* logLess(only, snapshot, options)

  const originOf = createOriginFinder(needed, isLog)
  const accepted: Request[] = []
  const refused: Allowance['remaining'] = []
  for (const request of needed) {
    const reason = wasAuthorized(request) ? NOT_DENIED : whyRefused(request, originOf(request))
    const isHarmless =
      reason === undefined || (yield* verdictUnlessAllowed(request, snapshot, false, options)) === undefined
    if (isHarmless) accepted.push(request)
    else refused.push({ request: requestTitle(request), reason })
  }
  const isPasted = accepted.some(request => originOf(request) !== 'typed')
  const allowance = yield* findEdits(accepted, { start: firstAttempt(snapshot), options, isPasted })
  if (refused.length === 0) return allowance
  return { edits: allowance.edits, isAllowed: false, remaining: [...refused, ...allowance.remaining] }
}

function* findEdits(requests: readonly Request[], common: Omit<Search, 'questions'>): Task<Allowance> {
  const { start, options } = common
  const [questions = [], ...otherCopies] = yield* questionsForEachCopy(requests, start.snapshot, options)
  const search = { ...common, questions }
  const { attempts, denied } = yield* searchEdits(search)
  const remaining = Array.from(denied, ([request, reason]) => ({ request: requestTitle(request), reason }))
  const [best] = attempts
  if (!best && remaining.length > 0) return { edits: [], isAllowed: false, remaining }
  if (!best)
    return withNotes(
      { edits: [], isAllowed: true, remaining },
      yield* assumptionsFor(requests, start.snapshot, options),
    )

  const edits = yield* mapTask(yield* withExactSecond(attempts, search), attempt => describeEdit(attempt, search))
  const isLeftAlone = ({ copy }: Question) => copy !== undefined && edits[0]?.otherCopies?.includes(copy.name)
  for (const ofCopy of otherCopies.filter(candidate => candidate.some(isLeftAlone))) {
    const [attempt] = (yield* searchEdits({ ...common, questions: ofCopy })).attempts
    if (attempt) edits.push(yield* describeEdit(attempt, { ...common, questions: ofCopy }))
  }
  const objectEdits = best.remedies.flatMap(remedy => remedy.edits)
  const notes = [
    ...(yield* assumptionsFor(
      questions.map(question => question.requests[0]),
      start.snapshot,
      options,
    )),
    ...(yield* adviseOnMarkers(objectEdits, start.snapshot, options)),
    ...warnOfGeneratedFiles(best),
    ...nameOtherCopies(edits[0]),
    ...(yield* adviseDownload(best, search)),
  ]
  const distinct = distinctBy(edits, ({ files, objects }) => JSON.stringify([files, objects]))
  return withNotes({ edits: distinct, isAllowed: false, remaining }, notes)
}

const withNotes = (allowance: Allowance, notes: string[]): Allowance =>
  notes.length > 0 ? { ...allowance, notes } : allowance

/** For each cluster that denies the first denied question: all questions, each with its copy that is most like that cluster. */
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
  return leading.slice(0, INPUT_LIMITS.alternatives).map(lead => {
    const overlap = ({ paths }: Copy) => [...paths].filter(path => lead.paths.has(path)).length
    return questions.map((question, i) => ({
      ...question,
      copy: copies[i]?.toSorted((a, b) => overlap(b) - overlap(a))[0],
    }))
  })
}

/** The second edit is the one that opens least, for those who do not want what the first one adds. */
function* withExactSecond(attempts: readonly ProvedAttempt[], search: Search): Task<ProvedAttempt[]> {
  const [best, ...rest] = attempts
  if (!best || search.options.exact || !best.remedies.some(({ isUsual }) => isUsual)) return [...attempts]
  const exactSearch = { ...search, options: { ...search.options, exact: true } }
  const alternatives = rest.length > 0 ? rest : (yield* searchEdits(exactSearch)).attempts
  const [least] = alternatives.toSorted((a, b) => sizeOf(a.alsoOpens) - sizeOf(b.alsoOpens))
  const isWorthIt = least && sizeOf(least.alsoOpens) < sizeOf(best.alsoOpens)
  return [...new Set([best, ...(isWorthIt ? [least] : []), ...rest])]
}

/** Generators mark their output with a comment at its start, as the go command prescribes. */
const warnOfGeneratedFiles = ({ texts, snapshot }: Attempt): string[] =>
  [...texts]
    .filter(([, text]) => text.split('\n', 30).some(line => /\bgenerated\b.*\bDO NOT EDIT/i.test(line)))
    .map(([uri]) => `${snapshot.nameOf(pathOf(uri))} says that it is generated. Make the change in its source.`)

function nameOtherCopies({ otherCopies = [] }: Partial<AllowEdit> = {}): string[] {
  if (otherCopies.length === 0) return []
  return [`Other copies still deny it: ${formatShortList(otherCopies, identity)}. To edit one, use --deployment.`]
}

/** Without the chart, neither its role nor its values are known, so the edit can only be new objects. */
function* adviseDownload({ remedies }: Attempt, { start, questions, options }: Search): Task<string[]> {
  const accounts = remedies.flatMap(({ edits }) =>
    edits.flatMap(edit => ('values' in edit ? (edit.account ?? []) : [])),
  )
  const clusters = yield* mapTask(accounts.length > 0 ? questions : [], question =>
    findCluster(start, question, options),
  )
  const gaps = clusters.flatMap(({ candidate }) => candidate.deployments.flatMap(deployment => deployment.gaps))
  const isMissing = gaps.some(gap => gap.remote && accounts.some(({ namespace }) => namespace === gap.namespace))
  return isMissing
    ? ['The chart of this account may have a value for this. Run "whichrule download", and ask again.']
    : []
}

/** What `explain` assumes for the requests, and which switches would change its answer. */
function* assumptionsFor(requests: readonly Request[], snapshot: Snapshot, options: AllowOptions): Task<string[]> {
  const answers = yield* mapTask(requests, request => answersTo(request, snapshot, { ...options, auditPolicies: [] }))
  const described = yield* mapTask(answers.flat(), answer => answer.about())
  // These say why a connection can still fail, such as a source without DNS.
  const remarks = answers
    .flat()
    .flatMap(answer =>
      answer.kind === 'network-policy' && answer.outcome.allowed === true ? verdictOf(answer).remarks : [],
    )
  return [...new Set([...remarks, ...described.flatMap(about => deploymentLines({ ...about, deployments: [] }))])]
}

/** The same for the requests of the library. */
export function allowInputs(
  inputs: readonly (Request | string)[],
  snapshot: Snapshot,
  options: AllowOptions,
): Allowance {
  const parsed = inputs.map(input => readInput(input, snapshot, options))
  const [problem] = parsed.flatMap(result => ('problem' in result ? result.problem : []))
  if (problem) return { edits: [], isAllowed: false, remaining: [], problem }
  const requests = parsed.flatMap(result => ('requests' in result ? result.requests : []))
  return runSync(allowRequests(requests, snapshot, options))
}
