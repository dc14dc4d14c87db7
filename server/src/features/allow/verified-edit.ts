/** Verifies a proposed edit: it is asked again, and compared with the files as they are. */

import type { AllowOptions } from '../../api/allow.ts'
import type { ConnectionChange, Diff, DiffEntry } from '../../api/diff.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { isBuildError } from '../../cluster/gap.ts'
import { appliedObjects, listPolicyKinds } from '../../workspace/choice/contents.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type ClusterPair, pairClusters } from '../diff/cluster-pairs.ts'
import { diffClusters, joinDiffs } from '../diff/diff.ts'
import { isForEveryone } from './pasted-text.ts'
import type { Denial, ProposedEdit } from './proposed-edit.ts'
import { type AskedCluster, findAskedCluster, findQuestionAnalyzer, type Question } from './question.ts'

/** An edit that has removed an obstacle, and breaks nothing. */
export interface VerifiedEdit extends ProposedEdit {
  alsoOpens: Diff
}

/** What stays the same while edits are searched. */
export interface Search {
  /** The files as they are. */
  start: VerifiedEdit
  questions: readonly Question[]
  options: AllowOptions
  /** Whether any request is from pasted text. */
  isPasted: boolean
  /** Collects the sentences about what the search had to leave out. */
  omissions: Set<string>
}

export const createEmptyEdit = (snapshot: Snapshot): VerifiedEdit => ({
  snapshot,
  texts: new Map(),
  printed: [],
  remedies: [],
  senders: [],
  preference: 'unusual',
  inBases: 0,
  lines: 0,
  alsoOpens: joinDiffs([]),
})

/** Returns undefined unless the edit removes the obstacle, breaks nothing, and closes nothing that is used. */
export function* verifyEdit(proposed: ProposedEdit, denial: Denial, search: Search): Task<VerifiedEdit | undefined> {
  const { start, questions, options, isPasted } = search
  const cluster = yield* findAskedCluster(proposed, denial.question, options)
  if (countFaults(cluster) > countFaults(denial.cluster)) return undefined
  if (cluster.findObstacle()?.key === denial.obstacle.key) return undefined
  if (proposed.preference === 'correction' && changesOtherKinds(denial, cluster)) return undefined
  const verified = { ...proposed, alsoOpens: yield* findSideEffects(start, proposed, questions, options) }
  if (isPasted && verified.alsoOpens.permissions.some(isForEveryone)) return undefined
  return closesAny(verified) ? undefined : verified
}

/** The objects that kube-apiserver rejects, and the parts that fail to build. A broken policy denies nothing. */
const countFaults = ({ listRejected, candidate }: AskedCluster): number =>
  listRejected().length + candidate.deployments.flatMap(({ gaps }) => gaps).filter(isBuildError).length

/** A wrong port can come from a value that the Service and the container print too. Correcting that would move them. */
function changesOtherKinds({ cluster: before, question }: Denial, after: AskedCluster): boolean {
  const policyKinds = listPolicyKinds(findQuestionAnalyzer(question).id)
  const listTexts = ({ candidate }: AskedCluster) =>
    candidate.deployments
      .flatMap(appliedObjects)
      .flatMap(({ kind = '', rendered, document }) => (rendered && !policyKinds.includes(kind) ? document.text : []))
  const textsBefore = new Set(listTexts(before))
  return listTexts(after).some(text => !textsBefore.has(text))
}

function closesAny(edit: VerifiedEdit): boolean {
  const { permissions, connections } = findUnstatedEffects(edit)
  const mayClose = (change: ConnectionChange) => edit.remedies.some(({ correction }) => correction?.mayClose(change))
  return (
    permissions.some(({ change }) => change === 'lost') ||
    connections.some(change => change.workload || (change.before.length > 0 && !mayClose(change)))
  )
}

/** What it changes and the titles of its remedies do not say. */
export const findUnstatedEffects = ({ alsoOpens, remedies }: VerifiedEdit): Diff => ({
  ...alsoOpens,
  permissions: alsoOpens.permissions.filter(entry => !remedies.some(({ isStated }) => isStated?.(entry))),
})

/** What changes apart from the requests: in the clusters that they are about, and in all other deployments. */
function* findSideEffects(
  before: ProposedEdit,
  after: ProposedEdit,
  questions: readonly Question[],
  options: ExplainOptions,
): Task<Diff> {
  const asked = yield* askedPairs(before, after, questions, options)
  const snapshots = { before: before.snapshot, after: after.snapshot }
  const settings = { ...options, deployment: undefined, openFile: undefined }
  const askedPaths = new Set(asked.flatMap(pair => pair.after.map(({ path }) => path)))
  const except = questions.flatMap(({ requests }) => requests)
  const otherPairs = (yield* pairClusters(snapshots, settings)).filter(pair =>
    pair.after.some(({ path }) => !askedPaths.has(path)),
  )
  const inOthers = yield* diffClusters(
    snapshots,
    otherPairs.map(pair => ({ ...pair, except })),
    settings,
  )
  const inAsked = yield* diffClusters(
    snapshots,
    asked.map(pair => ({ ...pair, except })),
    settings,
  )
  // Another cluster can also contain a deployment that was asked.
  const askedNames = new Set(Array.from(askedPaths, after.snapshot.nameOf))
  const isElsewhere = ({ deployment }: DiffEntry) => !askedNames.has(deployment)
  return joinDiffs([
    {
      ...inAsked,
      notCompared: inAsked.notCompared.filter(({ location }) => !location || after.texts.has(location.uri)),
    },
    {
      permissions: inOthers.permissions.filter(isElsewhere),
      connections: inOthers.connections.filter(isElsewhere),
      drivers: inOthers.drivers.filter(isElsewhere),
    },
  ])
}

function* askedPairs(
  before: ProposedEdit,
  after: ProposedEdit,
  questions: readonly Question[],
  options: ExplainOptions,
) {
  const pairs = yield* mapTask(questions, function* (question): Task<ClusterPair> {
    const old = yield* findAskedCluster(before, question, options)
    const { candidate, namespace } = yield* findAskedCluster(after, question, options)
    return { before: old.candidate.deployments, after: candidate.deployments, parts: candidate.parts, namespace }
  })
  return distinctBy(pairs, ({ namespace, parts, after: deployments }) =>
    JSON.stringify([namespace, parts, deployments.map(({ path, assumptions }) => [path, assumptions])]),
  )
}
