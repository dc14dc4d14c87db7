/** Verifies a proposed edit by rerunning the query on the edited files and diffing them against the originals. */

import type { AllowOptions } from '../../api/allow.ts'
import type { ConnectionChange, Diff, PermissionChange } from '../../api/diff.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { completedTask, mapTask, type Task } from '../../base/task.ts'
import { isBuildError } from '../../cluster/gap.ts'
import { userOfAccount } from '../../kubernetes/identities.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { appliedObjects, listPolicyKinds } from '../../workspace/target-selection/contents.ts'
import type { ClusterPair } from '../diff/cluster-pairs.ts'
import { diffEdit, type EditDiff } from '../diff/diff.ts'
import { joinDiffs } from '../diff/merge.ts'
import { addsWarning } from './fit.ts'
import { isForEveryone } from './pasted-text.ts'
import type { DenialContext, ProposedEdit } from './proposed-edit.ts'
import { type AskedCluster, findAskedCluster, findQuestionAnalyzer, type Question } from './question.ts'

/** An edit that has removed a denial, and breaks nothing. */
export interface VerifiedEdit extends ProposedEdit {
  /**
   * The side effects: all changes other than the requests, with the chart values as configured. Used to reject and rank
   * edits.
   */
  alsoOpens: Diff
  /** Everything that `whichrule diff` shows for the edit, apart from the requests. */
  findAllChanges(): Task<Diff>
  /** Whether `check` has a new error or warning in the edited files. */
  hasNewWarning: boolean
}

/** The context that is shared by all steps of a search for edits. */
export interface Search {
  /** The empty edit, which represents the unedited files. */
  start: VerifiedEdit
  questions: readonly Question[]
  options: AllowOptions
  /** Whether any request is from pasted text. */
  isPasted: boolean
  /** Collects notes about parts of the search that were cut short. */
  omissions: Set<string>
}

export const createEmptyEdit = (snapshot: Snapshot): VerifiedEdit => ({
  snapshot,
  texts: new Map(),
  printed: [],
  candidateEdits: [],
  senders: [],
  preference: 'unusual',
  misfits: 0,
  inBases: 0,
  lines: 0,
  hasNewWarning: false,
  alsoOpens: joinDiffs([]),
  findAllChanges: () => completedTask(joinDiffs([])),
})

/**
 * Verifies that an edit removes the denial, breaks no object or build, and removes no access that is in use. Returns
 * undefined otherwise.
 */
export function* verifyEdit(
  proposed: ProposedEdit,
  context: DenialContext,
  search: Search,
): Task<VerifiedEdit | undefined> {
  const { start, questions, options, isPasted } = search
  const cluster = yield* findAskedCluster(proposed, context.question, options)
  if (countFaults(cluster) > countFaults(context.cluster)) return undefined
  if (cluster.findDenial()?.key === context.denial.key) return undefined
  if (proposed.preference === 'correction' && changesOtherKinds(context, cluster)) return undefined
  const { enabled, inAsked, complete } = yield* findSideEffects(start, proposed, questions, options)
  const verified = { ...proposed, alsoOpens: enabled, findAllChanges: complete, hasNewWarning: false }
  if (isPasted && enabled.permissions.some(isForEveryone)) return undefined
  if (removesExistingAccess(verified)) return undefined
  const isShared = proposed.preference === 'object at fault' && grantsToOthers(inAsked, proposed)
  // Only network policy edits are checked. A dangerous RBAC permission can cause a warning, but the edit's title
  // already reports it.
  const isChecked = context.denial.sides !== undefined && !options.exact
  const hasNewWarning =
    isChecked && (yield* addsWarning(start.snapshot, proposed.snapshot, [...proposed.texts.keys()], options))
  return { ...verified, hasNewWarning, preference: isShared ? 'unusual' : verified.preference }
}

/**
 * Checks whether another subject in the same cluster gains a permission, because a binding in other files shares the
 * edited role.
 */
function grantsToOthers({ permissions }: Diff, { senders }: ProposedEdit): boolean {
  const userOf = ({ kind, namespace = '', name }: PermissionChange['subject']) =>
    kind === 'ServiceAccount' ? userOfAccount(namespace, name) : name
  return permissions.some(({ change, subject }) => change === 'gained' && !senders.includes(userOf(subject)))
}

/**
 * Counts build errors and objects that kube-apiserver rejects. A broken policy denies nothing, so breaking it would
 * otherwise look like a fix.
 */
const countFaults = ({ listRejected, candidate }: AskedCluster): number =>
  listRejected().length + candidate.targets.flatMap(({ gaps }) => gaps).filter(isBuildError).length

/**
 * Checks whether an edit changes rendered objects other than policies. For example, a wrong port can come from a chart
 * value that the Service and the container also use, so correcting the value would change their ports as well.
 */
function changesOtherKinds({ cluster: before, question }: DenialContext, after: AskedCluster): boolean {
  const policyKinds = listPolicyKinds(findQuestionAnalyzer(question).id)
  const listTexts = ({ candidate }: AskedCluster) =>
    candidate.targets
      .flatMap(appliedObjects)
      .flatMap(({ kind = '', rendered, document }) => (rendered && !policyKinds.includes(kind) ? document.text : []))
  const textsBefore = new Set(listTexts(before))
  return listTexts(after).some(text => !textsBefore.has(text))
}

/** Checks whether an edit removes a permission or connection that none of its corrections is meant to remove. */
function removesExistingAccess(edit: VerifiedEdit): boolean {
  const { permissions, connections } = findUnstatedEffects(edit)
  const mayClose = (change: ConnectionChange | PermissionChange) =>
    edit.candidateEdits.some(({ correction }) => correction?.mayClose(change))
  return (
    permissions.some(change => change.change === 'lost' && !mayClose(change)) ||
    connections.some(change => change.workload || (change.before.length > 0 && !mayClose(change)))
  )
}

/** Returns the side effects that the titles of the candidate edits do not mention. */
export const findUnstatedEffects = ({ alsoOpens, candidateEdits }: VerifiedEdit): Diff => ({
  ...alsoOpens,
  permissions: alsoOpens.permissions.filter(entry => !candidateEdits.some(({ isStated }) => isStated?.(entry))),
  connections: alsoOpens.connections.filter(
    entry => !candidateEdits.some(({ isConnectionStated }) => isConnectionStated?.(entry)),
  ),
})

/** Computes an edit's changes other than the requests, both in the queried clusters and in all other targets. */
function* findSideEffects(
  before: ProposedEdit,
  after: ProposedEdit,
  questions: readonly Question[],
  options: ExplainOptions,
): Task<EditDiff> {
  const asked = yield* listAskedClusterPairs(before, after, questions, options)
  const except = questions.flatMap(({ requests }) => requests)
  const settings = { ...options, target: undefined, openFile: undefined }
  const diff = yield* diffEdit({ before: before.snapshot, after: after.snapshot }, asked, except, settings)
  const withOwnGaps = (changes: Diff): Diff => ({
    ...changes,
    notCompared: changes.notCompared.filter(({ location }) => !location || after.texts.has(location.uri)),
  })
  return {
    ...diff,
    enabled: withOwnGaps(diff.enabled),
    *complete() {
      return withOwnGaps(yield* diff.complete())
    },
  }
}

/** Returns each distinct queried cluster before and after an edit. */
function* listAskedClusterPairs(
  before: ProposedEdit,
  after: ProposedEdit,
  questions: readonly Question[],
  options: ExplainOptions,
) {
  const pairs = yield* mapTask(questions, function* (question): Task<ClusterPair> {
    const old = yield* findAskedCluster(before, question, options)
    const { candidate, namespace } = yield* findAskedCluster(after, question, options)
    return { before: old.candidate.targets, after: candidate.targets, parts: candidate.parts, namespace }
  })
  return distinctBy(pairs, ({ namespace, parts, after: targets }) =>
    JSON.stringify([namespace, parts, targets.map(({ path, assumptions }) => [path, assumptions])]),
  )
}
