/** The smallest edits that allow requests. Each is applied to a snapshot, asked again, and compared with the files as they are. */

import { permissionsInWords, subjectName } from '../../analyzers/granted-rule.ts'
import { formatShortList, identity } from '../../analyzers/quoting.ts'
import type { Remedy } from '../../analyzers/remedy.ts'
import type { Allowance, AllowEdit } from '../../api/allow.ts'
import { deploymentLines } from '../../api/answer-notes.ts'
import type { Diff, PermissionChange } from '../../api/diff.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { groupBy } from '../../base/group-by.ts'
import { mapTask, runSync, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import { requestTitle } from '../../request/format-request.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { renewBudget, snapshotFor } from '../../workspace/snapshot.ts'
import { fileOfText } from '../../workspace/source-file.ts'
import { createDocument, printDocument } from '../../yaml/print.ts'
import { answersTo } from '../query/answers.ts'
import { readInput } from '../query/explain.ts'
import { verdictOf } from '../query/verdict.ts'
import {
  type Attempt,
  editedDeployments,
  type FoundObstacle,
  firstObstacle,
  type Question,
  questionKey,
  sideEffects,
} from './attempt.ts'
import { textsAfter } from './file-edit.ts'
import { placements } from './files.ts'
import { withoutUnknown } from './new-objects.ts'
import { createOriginFinder, isForEveryone, whyRefused } from './pasted-text.ts'

interface Proved extends Attempt {
  alsoOpens: Diff
}

interface Search {
  start: Attempt
  questions: readonly Question[]
  options: ExplainOptions
  /** Whether any request is from pasted text. */
  isPasted: boolean
}

export interface AllowOptions extends ExplainOptions {
  /** The requests are the lines of a file or a pipe. */
  isLog?: boolean
}

/** If one obstacle denies the requests, there can be several edits. Otherwise the best one for each is joined into one. */
export function* allowRequests(
  requests: readonly Request[],
  snapshot: Snapshot,
  { isLog = false, ...options }: AllowOptions,
): Task<Allowance> {
  const needed = requests.filter(request => !('verb' in request && request.isOptional))
  const distinct = [...new Map(needed.map(request => [JSON.stringify(request), request])).values()]
  const originOf = createOriginFinder(distinct, isLog)
  const accepted: Request[] = []
  const refused: Allowance['remaining'] = []
  for (const request of distinct) {
    const reason = whyRefused(request, originOf(request))
    if (reason === undefined || (yield* isAllowedAlready(request, snapshot, options))) accepted.push(request)
    else refused.push({ request: requestTitle(request), reason })
  }
  const isPasted = accepted.some(request => originOf(request) !== 'typed')
  const allowance = yield* searchEdits(accepted, snapshot, { options, isPasted })
  if (refused.length === 0) return allowance
  return { edits: allowance.edits, isAllowed: false, remaining: [...refused, ...allowance.remaining] }
}

function* isAllowedAlready(request: Request, snapshot: Snapshot, options: ExplainOptions): Task<boolean> {
  const start = firstAttempt(snapshotFor(snapshot, options))
  if (yield* firstObstacle(start, [request], options)) return false
  return (yield* stillDenied([request], start, { reasons: new Map(), edited: new Set() }, options)).size === 0
}

const firstAttempt = (snapshot: Snapshot): Attempt => ({
  snapshot,
  texts: new Map(),
  printed: [],
  remedies: [],
  inBases: 0,
  lines: 0,
})

function* searchEdits(
  distinct: readonly Request[],
  given: Snapshot,
  { options, isPasted }: Pick<Search, 'options' | 'isPasted'>,
): Task<Allowance> {
  const questions = [...groupBy(distinct, questionKey).values()] as unknown as Question[]
  const start = firstAttempt(snapshotFor(given, options))
  const reasons = new Map<Request, string>()
  const edited = new Set<Request>()
  let best: Proved[] = []
  for (const question of questions) {
    renewBudget(start.snapshot)
    for (let open: readonly Request[] = question; open[0]; ) {
      const current = best[0] ?? start
      const obstacle = yield* firstObstacle(current, open as Question, options)
      if (!obstacle) break
      const removals = yield* remove(obstacle, current, open as Question, { start, questions, options, isPasted })
      if (removals.length > 0) best = current === start ? removals : removals.slice(0, 1)
      else open = open.filter(one => !obstacle.requests.includes(one))
      if (removals.length > 0) for (const request of obstacle.requests) edited.add(request)
      else if (obstacle.reason !== undefined) for (const one of obstacle.requests) reasons.set(one, obstacle.reason)
    }
  }
  if (best.length > 1) best = yield* asCompleteAsFirst(best, questions, options)
  const denied = yield* stillDenied(distinct, best[0] ?? start, { reasons, edited }, options)
  const remaining = Array.from(denied, ([request, reason]) => ({ request: requestTitle(request), reason }))
  if (best.length + remaining.length === 0) {
    const answers = yield* mapTask(distinct, one => answersTo(one, start.snapshot, { ...options, auditPolicies: [] }))
    const all = yield* mapTask(answers.flat(), one => one.about())
    const notes = [...new Set(all.flatMap(about => deploymentLines({ ...about, deployments: [] })))]
    return { edits: [], isAllowed: true, ...(notes.length > 0 && { notes }), remaining }
  }
  if (![...edited].some(one => denied.has(one))) {
    const names = yield* mapTask(best, one => editedDeployments(one, questions, options))
    return { edits: best.map((one, i) => toEdit(one, names[i] ?? [])), isAllowed: false, remaining }
  }
  // Nothing is opened for a request that stays denied for another reason.
  const others = yield* searchEdits(
    distinct.filter(one => !denied.has(one)),
    given,
    { options, isPasted },
  )
  return { edits: others.edits, isAllowed: false, remaining: [...remaining, ...others.remaining] }
}

/** The best edit can remove further obstacles that another one leaves: a base is in several overlays. */
function* asCompleteAsFirst(all: readonly Proved[], questions: readonly Question[], options: ExplainOptions) {
  const left: string[] = []
  for (const one of all) {
    const keys = []
    for (const question of questions) keys.push((yield* firstObstacle(one, question, options))?.key)
    left.push(keys.join())
  }
  return all.filter((_, i) => left[i] === left[0])
}

/** The same for the requests of the library. */
export function allowInputs(
  inputs: readonly (Request | string)[],
  snapshot: Snapshot,
  options: ExplainOptions,
): Allowance {
  const parsed = inputs.map(input => readInput(input, snapshot, options))
  const [problem] = parsed.flatMap(one => ('problem' in one ? one.problem : []))
  if (problem) return { edits: [], isAllowed: false, remaining: [], problem }
  return runSync(
    allowRequests(
      parsed.flatMap(one => ('requests' in one ? one.requests : [])),
      snapshot,
      options,
    ),
  )
}

/** The attempts without the obstacle, the best first. Of remedies with the same title, the first exact one is enough. */
function* remove(obstacle: FoundObstacle, current: Attempt, question: Question, search: Search): Task<Proved[]> {
  const { start, questions, options, isPasted } = search
  const found = new Map<string, Proved>()
  const least = current === start ? 0 : sizeOf((current as Proved).alsoOpens)
  const isExact = (one: Proved | undefined) => one?.printed === current.printed && sizeOf(one.alsoOpens) <= least
  const exact = () => [...found.values()].filter(isExact)
  for (const remedy of obstacle.remedies) {
    if (current !== start && exact().some(({ inBases }) => inBases === current.inBases)) break
    for (const attempt of attemptsWith(remedy, obstacle, current)) {
      const known = found.get(remedy.title)
      if (isExact(known) || (attempt.printed !== current.printed && exact().length > 0)) break
      if ((yield* firstObstacle(attempt, question, options))?.key === obstacle.key) continue
      const proved = { ...attempt, alsoOpens: yield* sideEffects(start, attempt, questions, options) }
      if (isPasted && proved.alsoOpens.permissions.some(isForEveryone)) continue
      if (!closesAny(proved.alsoOpens) && (!known || compare(proved, known) < 0)) found.set(remedy.title, proved)
    }
  }
  return [...found.values()].filter(one => one.printed === current.printed || exact().length === 0).toSorted(compare)
}

/** In the files, or else as objects to apply. */
function* attemptsWith(remedy: Remedy, obstacle: FoundObstacle, current: Attempt): Generator<Attempt> {
  const { snapshot } = current
  const remedies = [...current.remedies, { ...remedy, subject: senderOf(obstacle.requests[0]) }]
  for (const { edits, isInBase } of obstacle.hasPlace ? placements(remedy.edits, snapshot, obstacle) : []) {
    const texts = textsAfter(edits, snapshot)
    const files = Array.from(texts, ([uri, text]) => [uri, fileOfText({ uri, text }, snapshot.settings)] as const)
    const lines = current.lines + edits.reduce((sum, { newText }) => sum + linesIn(newText), 0)
    yield {
      ...current,
      snapshot: snapshot.withFiles(files),
      texts: new Map([...current.texts, ...texts]),
      remedies,
      inBases: current.inBases + Number(isInBase),
      lines,
    }
  }
  if (remedy.edits.some(one => 'object' in one)) return
  const values = remedy.edits.flatMap(one => ('values' in one ? one.values : []))
  const printed = values.map(value => printDocument(createDocument(withoutUnknown(value)), {}))
  yield {
    ...current,
    printed: [...current.printed, ...printed],
    remedies,
    lines: current.lines + linesIn(printed.join('')),
  }
}

/** Identifies the user of a request, or the source of a connection. */
function senderOf(request: Request | undefined): string {
  if (!request) return ''
  if ('from' in request) return JSON.stringify(request.from)
  if ('volume' in request) return `${request.pod.namespace}/${request.pod.name}`
  const sender = request.actingAs ?? request.user
  return typeof sender === 'string' ? sender : (sender?.name ?? '')
}

/** Without separators of documents, so that a new file and a new document have the same length. */
const linesIn = (text: string): number => text.match(/^(?!---).*\S/gm)?.length ?? 0

const sizeOf = ({ permissions, connections, notCompared }: Diff): number =>
  [...permissions, ...connections].reduce((sum, { danger }) => sum + (danger ? 2 : 1), notCompared.length)

const closesAny = ({ permissions, connections }: Diff): boolean =>
  permissions.some(({ change }) => change === 'lost') ||
  connections.some(({ before, workload }) => before.length > 0 || workload)

const compare = (a: Proved, b: Proved): number =>
  sizeOf(a.alsoOpens) - sizeOf(b.alsoOpens) ||
  a.printed.length - b.printed.length ||
  a.inBases - b.inBases ||
  a.lines - b.lines

/** The last word is that of `explain`. What depends on a gap counts as allowed if an edit has removed what denied it. */
function* stillDenied(
  requests: readonly Request[],
  attempt: Attempt,
  { reasons, edited }: { reasons: ReadonlyMap<Request, string>; edited: ReadonlySet<Request> },
  options: ExplainOptions,
) {
  const denied = new Map(reasons)
  for (const request of requests.filter(one => !reasons.has(one))) {
    if (attempt.printed.length > 0 && !(yield* firstObstacle(attempt, [request], options))) continue
    // An error is about the cluster before the edit.
    const asked = 'verb' in request && edited.has(request) ? { ...request, wasDenied: false } : request
    const answers = yield* answersTo(asked, attempt.snapshot, { ...options, auditPolicies: [] })
    if (answers.length === 0) denied.set(request, 'The files have no objects that decide it')
    for (const answer of answers) {
      const { outcome } = answer
      const result = 'published' in outcome ? outcome.published : 'allowed' in outcome && outcome.allowed
      if (result === false || (result === 'depends' && !edited.has(request)))
        denied.set(request, verdictOf(answer).verdict)
    }
  }
  return denied
}

const grantInWords = ({ rule, subject, buckets = [] }: PermissionChange): string =>
  `${permissionsInWords(rule)}${buckets.length > 0 ? ` in bucket ${listAnd(buckets)}` : ''} for ${subjectName(subject)}`

function toEdit({ texts, printed, remedies, alsoOpens }: Proved, deployments: readonly string[]): AllowEdit {
  const dangersIn = (causes: readonly { danger?: string | undefined }[]) => [
    ...new Set(causes.flatMap(({ danger }) => danger ?? [])),
  ]
  const warn = (danger: string) => `Dangerous: can ${danger}`
  const grants = Array.from(
    groupBy(remedies, ({ title }) => title),
    ([title, same]) => [title, ...dangersIn(same).map(warn)],
  )
  const sideChanges = [...alsoOpens.permissions, ...alsoOpens.connections]
  const sideDangers = dangersIn(sideChanges).filter(danger => !dangersIn(remedies).includes(danger))
  const others = [
    ...alsoOpens.permissions.filter(one => !remedies.some(({ isStated }) => isStated?.(one))).map(grantInWords),
    ...alsoOpens.connections.map(({ from, to }) => `${from.name} -> ${to.name}`),
  ]
  const sentences = [
    ...grants.flat(),
    ...(deployments.length > 1 ? [`It changes ${listAnd(deployments)}`] : []),
    ...(others.length > 0 ? [`It also allows ${formatShortList([...new Set(others)], identity)}`] : []),
    ...sideDangers.map(warn),
  ]
  return {
    title: sentences.join('. '),
    files: Array.from(texts, ([uri, text]) => ({ uri, text })),
    ...(printed.length > 0 && { objects: printed.join('---\n') }),
    alsoOpens,
    dangers: dangersIn([...remedies, ...sideChanges]),
    subjectCount: new Set(remedies.map(({ subject }) => subject)).size,
  }
}
