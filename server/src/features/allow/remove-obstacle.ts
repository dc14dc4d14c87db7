/** Tries the edits that can remove one obstacle, and ranks those that do. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { Obstacle, Remedy } from '../../analyzers/remedy.ts'
import type { AllowOptions } from '../../api/allow.ts'
import type { Diff } from '../../api/diff.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import type { Task } from '../../base/task.ts'
import { listPolicyKinds } from '../../workspace/choice/contents.ts'
import {
  type AppliedRemedy,
  type Attempt,
  findSideEffects,
  findUnstatedEffects,
  type ProvedAttempt,
  withFileEdits,
  withPrintedObjects,
} from './attempt.ts'
import { findPlacements } from './files.ts'
import { isForEveryone } from './pasted-text.ts'
import {
  type AskedCluster,
  countFaults,
  findAskedCluster,
  findObstacle,
  findQuestionAnalyzer,
  type Question,
} from './question.ts'
import { proposeValuesEdits, type ValuesEdit } from './values.ts'

/** What stays the same while edits are searched. */
export interface Search {
  start: ProvedAttempt
  questions: readonly Question[]
  options: AllowOptions
  /** Whether any request is from pasted text. */
  isPasted: boolean
}

/** An obstacle, and where it was found. */
export interface Denial {
  obstacle: Obstacle
  cluster: AskedCluster
  question: Question
}

/** The order in which a maintainer would consider edits. Within `unusual`, the one that opens least comes first. */
const PREFERENCES = ['switch', 'list', 'object at fault', 'list for users', 'new object', 'unusual'] as const

type Preference = (typeof PREFERENCES)[number]

interface Candidate {
  remedy: Remedy
  preference: Preference
  /** Each way to write the remedy, the best first. They are only made when they are tried. */
  attempts(): Iterable<Attempt>
}

interface Removal {
  attempt: ProvedAttempt
  preference: Preference
}

/** The attempts without the obstacle, the best first. After an earlier edit, only the best one is needed. */
export function* removeObstacle(denial: Denial, current: ProvedAttempt, search: Search): Task<ProvedAttempt[]> {
  const byTitle = new Map<string, Removal>()
  for (const candidate of yield* listCandidates(denial, current, search)) {
    const removals = [...byTitle.values()]
    if (current !== search.start && removals.some(removal => isUnbeatable(removal, current))) break
    const hasBetterKind = removals.some(removal => rankOf(removal) < rankOf(candidate))
    if (candidate.preference === 'new object' && hasBetterKind) continue
    const { title } = candidate.remedy
    const hasExactRival = candidate.preference === 'unusual' && removals.some(removal => isExact(removal, current))
    for (const attempt of candidate.attempts()) {
      const known = byTitle.get(title)
      // Each proof compares all deployments that the edit reaches. So only what can come first is tried in further places.
      if (known && (hasBetterKind || known.preference === 'object at fault' || isExact(known, current))) break
      // Objects are only printed if no file can take them.
      if (attempt.printed !== current.printed && (known || hasExactRival)) break
      const proved = yield* prove(attempt, denial, search)
      const removal = proved && { attempt: proved, preference: preferenceAfterProof(candidate, proved) }
      if (removal && (!known || compareRemovals(removal, known) < 0)) byTitle.set(title, removal)
    }
  }
  return [...byTitle.values()].sort(compareRemovals).map(({ attempt }) => attempt)
}

/** Whether it is written into files, and opens no more than the edits before it. */
const isExact = ({ attempt }: Removal, current: ProvedAttempt): boolean =>
  attempt.printed === current.printed && countOpenings(attempt.alsoOpens) <= countOpenings(current.alsoOpens)

const isUnbeatable = (removal: Removal, current: ProvedAttempt): boolean =>
  removal.preference !== 'unusual' || (isExact(removal, current) && removal.attempt.inBases === current.inBases)

/**
 * The ways to remove one obstacle, the preferred one first: by a chart's values, by editing an object, or by a new
 * object. With `exact`, only the remedies that open nothing else remain, and none is preferred.
 */
function* listCandidates(
  { obstacle, cluster, question }: Denial,
  current: Attempt,
  { options }: Search,
): Task<Candidate[]> {
  const remedies = obstacle.remedies.filter(({ isUsual }) => !(isUsual && options.exact))
  const applied = (remedy: Remedy): AppliedRemedy => ({ ...remedy, subject: senderOf(obstacle.requests[0]) })
  const { id } = findQuestionAnalyzer(question)
  const inValues = yield* proposeValuesEdits({ ...obstacle, remedies }, listPolicyKinds(id), current.snapshot)
  const ofValues = inValues.map(
    (edit): Candidate => ({
      remedy: edit.remedy,
      preference: preferenceOfValues(edit, remedies, id),
      attempts: () => [withFileEdits(current, applied(edit.remedy), { edits: edit.edits, isInBase: false })],
    }),
  )
  const ofObjects = remedies.map((remedy): Candidate => {
    const isNew = remedy.edits.every(edit => 'values' in edit)
    const usual = isNew ? 'new object' : 'object at fault'
    return {
      remedy,
      preference: remedy.isUsual ? usual : 'unusual',
      *attempts() {
        const places = cluster.hasPlace ? findPlacements(remedy.edits, current.snapshot, cluster) : []
        for (const placement of places) yield withFileEdits(current, applied(remedy), placement)
        if (isNew) yield withPrintedObjects(current, applied(remedy))
      },
    }
  })
  const candidates = [...ofValues, ...ofObjects]
  if (options.exact) return candidates.map(candidate => ({ ...candidate, preference: 'unusual' }))
  return candidates.sort((a, b) => rankOf(a) - rankOf(b))
}

function preferenceOfValues(
  { type, remedy, isDefault }: ValuesEdit,
  remedies: readonly Remedy[],
  analyzer: AnalyzerId,
): Preference {
  if (type === 'switch') return 'switch'
  if (!remedy.isUsual && remedies.some(({ isUsual }) => isUsual)) return 'unusual'
  // The authors of a chart leave its list of further permissions to their users.
  return isDefault && analyzer === 'rbac' ? 'list for users' : 'list'
}

/** A switch that grants everything, such as one that binds cluster-admin, allows any request without being meant for it. */
function preferenceAfterProof({ preference }: Candidate, { alsoOpens }: ProvedAttempt): Preference {
  const isSweeping =
    alsoOpens.permissions.some(({ rule }) => rule.resources?.includes('*')) ||
    alsoOpens.connections.some(({ danger }) => danger !== undefined)
  return preference === 'switch' && isSweeping ? 'unusual' : preference
}

/**
 * Evaluates an attempt. Returns undefined unless the attempt removes the obstacle, breaks nothing, and closes nothing.
 */
function* prove(attempt: Attempt, denial: Denial, search: Search): Task<ProvedAttempt | undefined> {
  const { start, questions, options, isPasted } = search
  const { obstacle, question } = denial
  const cluster = yield* findAskedCluster(attempt, question, options)
  if (countFaults(cluster, question, options) > countFaults(denial.cluster, question, options)) return undefined
  if (findObstacle(cluster, question, options)?.key === obstacle.key) return undefined
  const proved = { ...attempt, alsoOpens: yield* findSideEffects(start, attempt, questions, options) }
  if (isPasted && proved.alsoOpens.permissions.some(isForEveryone)) return undefined
  return closesAny(findUnstatedEffects(proved)) ? undefined : proved
}

const closesAny = ({ permissions, connections }: Diff): boolean =>
  permissions.some(({ change }) => change === 'lost') ||
  connections.some(({ before, workload }) => before.length > 0 || workload)

/** Identifies the user of a request, or the source of a connection. */
function senderOf(request: Request | undefined): string {
  if (!request) return ''
  if ('from' in request) return JSON.stringify(request.from)
  if ('volume' in request) return `${request.pod.namespace}/${request.pod.name}`
  const sender = request.actingAs ?? request.user
  return typeof sender === 'string' ? sender : (sender?.name ?? '')
}

const rankOf = ({ preference }: { preference: Preference }): number => PREFERENCES.indexOf(preference)

/** How much an edit opens apart from the requests. The same effect in several overlays counts once. */
export function countOpenings({ permissions, connections }: Diff): number {
  const effects = distinctBy(
    [...permissions, ...connections],
    ({ deployment, location, relatedLocations, ...effect }) => JSON.stringify(effect),
  )
  return effects.reduce((sum, { danger }) => sum + (danger ? 2 : 1), 0)
}

/**
 * Orders two attempts, the better one first. The usual remedies for the object at fault are meant to open more, so only
 * what their titles do not say counts against them.
 */
function compareRemovals(a: Removal, b: Removal): number {
  if (a.preference !== b.preference) return rankOf(a) - rankOf(b)
  if (a.preference === 'object at fault')
    return countOpenings(findUnstatedEffects(a.attempt)) - countOpenings(findUnstatedEffects(b.attempt))
  return (
    countOpenings(a.attempt.alsoOpens) - countOpenings(b.attempt.alsoOpens) ||
    a.attempt.printed.length - b.attempt.printed.length ||
    a.attempt.inBases - b.attempt.inBases ||
    a.attempt.lines - b.attempt.lines
  )
}
