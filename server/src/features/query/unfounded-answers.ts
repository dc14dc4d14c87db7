/** Answers for which the files are not enough: no deployment is about the question, or an error shows what the cluster does. */

import { type ExplanationDraft, withRemarks } from '../../analyzers/explanation.ts'
import { formatShortList, identity } from '../../analyzers/quoting.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { listAnd, listOr } from '../../base/wording.ts'
import type { Gap } from '../../cluster/gap.ts'
import type { QueryTarget } from '../../workspace/choice/targets.ts'
import { notesOnUnread } from '../../workspace/scenarios/about.ts'
import type { SnapshotAnswer } from '../../workspace/scenarios/ask.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** What an answer without a deployment depends on. */
export const NOT_IN_FILES = 'objects that are not in these files'

type Answered = Pick<SnapshotAnswer<unknown>, 'gaps' | 'assumptions' | 'hasNoDeployment'>

/** `draft` is the answer of all deployments together. It only tells about similar names. */
export function withoutVerdict(
  draft: ExplanationDraft,
  targets: readonly QueryTarget[],
  { gaps }: Answered,
  snapshot: Snapshot,
): ExplanationDraft {
  if (draft.kind !== 'rbac' && draft.kind !== 'network-policy') return draft
  const reason = () => ({
    text: `These files have nothing about ${listOr(titlesOf(targets))}`,
    remarks: [
      ...(draft.reason().suggestion ? [`Did you mean ${draft.reason().suggestion}?`] : []),
      ...unreadRemarks(gaps, snapshot),
    ],
  })
  const open = {
    allowed: 'depends' as const,
    dependsOn: [NOT_IN_FILES, ...reasonsOf(gaps).slice(0, DISPLAY_LIMITS.names)],
  }
  const common = { reason, trace: () => [] }
  if (draft.kind === 'rbac') return { ...draft, ...common, outcome: open }
  const sides = { egress: 'depends', ingress: 'depends' } as const
  return { ...draft, ...common, outcome: { ...open, ...sides, byPolicies: [], defaultAllow: [], assumes: [] } }
}

function titlesOf(targets: readonly QueryTarget[]): string[] {
  const titles = targets.flatMap(({ type, namespace, name, labels = {} }) => {
    const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`)
    const title = [namespace ?? [], name ?? `(${pairs.join(',')})`].flat().join('/')
    return type === 'namespace' ? [] : `${TITLES[type]}${title}`
  })
  return titles.length > 0 ? titles.toReversed() : ['this request']
}

const TITLES = { account: 'ServiceAccount ', user: 'User ', group: 'Group ', pods: '' }

const reasonsOf = (gaps: readonly Gap[]): string[] => [...new Set(gaps.map(({ reason }) => reason))]

const unreadRemarks = (gaps: readonly Gap[], snapshot: Snapshot): string[] => [
  ...notesOnUnread(snapshot),
  ...(gaps.length > 0 ? [`They lack ${formatShortList(reasonsOf(gaps), identity)}`] : []),
]

/** The request was denied in a cluster. No gap has allowed it there, so gaps are only a note. */
export function withEvidence(draft: ExplanationDraft, answered: Answered, snapshot: Snapshot): ExplanationDraft {
  if (draft.kind !== 'rbac') return draft
  const { gaps, assumptions, hasNoDeployment } = answered
  const withNotes = (...notes: string[]) => ({ ...draft, reason: () => withRemarks(draft.reason(), ...notes) })
  if (draft.outcome.allowed === true) {
    const causes = gaps.length > 0 ? [`The cause can be in ${formatShortList(reasonsOf(gaps), identity)}`] : []
    return withNotes('But the request was denied, so the cluster must differ from these files', ...causes)
  }
  const outcome = { ...draft.outcome, allowed: false, dependsOn: [] }
  const unknown = assumptions.map(({ reason }) => reason)
  const notes = [
    ...(unknown.length > 0 ? [`The error shows that it is denied, whatever is in ${listAnd(unknown)}`] : []),
    ...(hasNoDeployment ? ['These files have nothing about this user', ...notesOnUnread(snapshot)] : []),
  ]
  if (draft.outcome.allowed === false) return { ...withNotes(...notes), outcome }
  const reason = () => {
    const { text, remarks = [] } = draft.reason()
    return {
      text: 'The error shows it, and no binding in these files is known to grant it',
      remarks: [text, ...remarks, ...notes],
    }
  }
  return { ...draft, reason, outcome }
}
