/**
 * Replays the requests of a log against the policies in the files, and compares each answer with the logged outcome.
 */

import { formatHeadline } from '../../api/answer-notes.ts'
import type { Explanation } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { formatTargetNames } from '../../api/target-names.ts'
import type { CommandAnswers } from '../../features/query/command-answers.ts'
import { decideCommand } from '../../features/query/overall.ts'
import { parseServiceAccountUser } from '../../kubernetes/identities.ts'
import { flowKey } from '../../request/flow/flow.ts'
import { toAuthorizationAttributes } from '../../request/model/normalize.ts'
import type { LogEntry, RequestLog } from './request-log.ts'

/** An entry with several answers has the first of their verdicts in this list. */
export const ENTRY_VERDICTS = [
  'Denied',
  'Not mounted',
  'Depends',
  'Allowed',
  'Can be mounted',
  'Does not load',
  'Not logged',
  'Logged',
  'Unanswered',
] as const

/** What is kept of an entry's answers. */
export interface JudgedEntry {
  entry: LogEntry
  word: (typeof ENTRY_VERDICTS)[number]
  reason: string
  /** True if the installations disagree, and one denies it. */
  isDeniedInSome?: boolean
}

export const isLoggedEvent = ({ kind }: Pick<LogEntry, 'kind'>): boolean => kind === 'worked' || kind === 'refused'

/**
 * Returns one verdict for all requests of an entry, such as those of a kubectl command. An event is denied if any
 * installation denies it, so that a stale copy of a role cannot hide the denial.
 */
export function judgeEntry(entry: LogEntry, { answers, main }: CommandAnswers<Explanation>): JudgedEntry {
  const explanations = answers
    .filter(({ request }) => !('verb' in request && request.isOptional))
    .flatMap(answer => answer.explanations)
  const deniedIn = explanations.flatMap(explanation => explanation.deniedIn ?? [])
  if (isLoggedEvent(entry) && deniedIn.length > 0)
    return { entry, word: 'Denied', reason: `Denied in ${formatTargetNames(deniedIn)}` }
  const [deciding] = ENTRY_VERDICTS.flatMap(verdict => explanations.filter(({ word }) => word === verdict))
  if (!deciding) return { entry, word: 'Unanswered', reason: '' }
  const headline = formatHeadline(deciding)
  const reason = headline === deciding.word ? deciding.reason : `${headline}: ${deciding.reason}`
  return {
    entry,
    word: decideCommand(answers, main).condition ? 'Depends' : deciding.word,
    reason,
    isDeniedInSome: deniedIn.length > 0,
  }
}

/** The events whose answers need attention. */
interface Replay {
  /** Refused in the log, and denied by the files. */
  stillDenied: JudgedEntry[]
  /** Worked in the log, but the answer is "depends". */
  uncertain: JudgedEntry[]
  /** Worked in the log, but denied by the files. */
  broken: JudgedEntry[]
  /** Worked in the log because of another authorizer, and not certainly allowed by the files. */
  ofOtherAuthorizer: JudgedEntry[]
}

export function compareWithLog(judged: readonly JudgedEntry[]): Replay {
  const refused = judged.filter(({ entry }) => entry.kind === 'refused')
  const wasDropped = createConnectionMatcher(refused.flatMap(({ entry }) => entry.requests))
  const worked = judged.filter(
    ({ entry }) => entry.kind === 'worked' && !entry.isOfOtherAuthorizer && !wasDropped(entry),
  )
  return {
    ofOtherAuthorizer: judged.filter(
      ({ entry, word }) => entry.isOfOtherAuthorizer && (word === 'Denied' || word === 'Depends'),
    ),
    stillDenied: refused.filter(({ word }) => word === 'Denied'),
    uncertain: worked.filter(({ word }) => word === 'Depends'),
    broken: worked.filter(({ word }) => word === 'Denied'),
  }
}

/**
 * Returns a test for whether an entry is one of these connections. A log has a flow from each node on the way: the
 * client's node forwards a packet that the server's node drops.
 */
function createConnectionMatcher(requests: readonly Request[]): (entry: LogEntry) => boolean {
  const keys = new Set(requests.flatMap(request => ('from' in request ? flowKey(request) : [])))
  return entry => entry.requests.some(request => 'from' in request && keys.has(flowKey(request)))
}

/** Checks whether `--fail-on denied` fails: for any denial, except for events that did not work before. */
export const hasFailingDenial = (judged: readonly JudgedEntry[]): boolean =>
  compareWithLog(judged).broken.length > 0 ||
  judged.some(
    ({ entry, word, isDeniedInSome }) =>
      !isLoggedEvent(entry) && (word === 'Denied' || isDeniedInSome || word === 'Not mounted'),
  )

/** Checks whether RBAC or a network policy answered. An audit policy alone cannot show that nothing is denied. */
export const hasAccessVerdict = (judged: readonly JudgedEntry[]): boolean =>
  judged.some(({ word }) => !['Logged', 'Not logged', 'Does not load', 'Unanswered'].includes(word))

/** How `allow` treats the entries of a log. */
interface GrantSelection {
  /** The requests to grant. */
  requests: Request[]
  /** The other events that worked. They get no edit, because observed traffic is not always wanted. */
  worked: LogEntry[]
  /** The refused audit events of users that are not service accounts. */
  refusedToPeople: LogEntry[]
}

export function selectGrants({ entries, isRecorded }: RequestLog): GrantSelection {
  const refusedToPeople = new Set(entries.filter(({ kind, requests }) => kind === 'refused' && requests.some(isPerson)))
  const isGranted = (entry: LogEntry): boolean => {
    // A pod can log its own traffic, such as "GET /login".
    if (entry.kind === 'typed') return !isRecorded
    // In Cilium's audit mode, a denied flow passes.
    if (entry.kind === 'worked') return entry.requests.some(request => 'wasDenied' in request)
    return !refusedToPeople.has(entry)
  }
  const requests = entries.filter(isGranted).flatMap(listRequestsByName)
  const isGrantedConnection = createConnectionMatcher(requests)
  const worked = entries.filter(entry => entry.kind === 'worked' && !isGrantedConnection(entry))
  return { requests, worked, refusedToPeople: [...refusedToPeople] }
}

const isPerson = (request: Request): boolean =>
  'verb' in request && !parseServiceAccountUser(toAuthorizationAttributes(request).user ?? '')

/** Returns an entry's requests, with one for each object of merged audit events. */
const listRequestsByName = ({ requests, names }: LogEntry): Request[] =>
  requests.flatMap((request): Request[] =>
    'verb' in request && request.name && names.size > 1 ? [...names].map(name => ({ ...request, name })) : [request],
  )
