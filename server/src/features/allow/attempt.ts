/** A snapshot with some edits, and what is still denied in it. */

import { analyzerById } from '../../analyzers/index.ts'
import type { Obstacle, Remedy } from '../../analyzers/remedy.ts'
import type { Diff } from '../../api/diff.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { admittedPolicies, serverSettingsOf } from '../../workspace/choice/admitted.ts'
import { type ClusterCandidate, clusterCandidate } from '../../workspace/choice/candidate.ts'
import { chooseClusters } from '../../workspace/choice/clusters.ts'
import { hasTarget, mayHaveTarget } from '../../workspace/choice/question.ts'
import { type QueryTarget, targetsOf } from '../../workspace/choice/targets.ts'
import { policyObjects } from '../../workspace/cluster.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import { pathOf } from '../../workspace/kustomize/kustomization.ts'
import { toResource } from '../../workspace/kustomize/resource.ts'
import { namespacesIn, targetNamespaces } from '../../workspace/scenarios/target-namespaces.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { fileOfText } from '../../workspace/source-file.ts'
import { type ClusterPair, clusterPairs } from '../diff/cluster-pairs.ts'
import { diffClusters, joinDiffs } from '../diff/diff.ts'
import { analyzersFor } from '../query/answers.ts'

export interface AppliedRemedy extends Remedy {
  /** The user or the source of the requests that it is for. */
  subject: string
}

export interface Attempt {
  snapshot: Snapshot
  /** The new text of each edited file. */
  texts: ReadonlyMap<string, string>
  /** The documents that have no place in the files, and count as applied. */
  printed: readonly string[]
  remedies: readonly AppliedRemedy[]
  /** How many remedies are written in a base, where an overlay would be better. */
  inBases: number
  /** About how many it adds. */
  lines: number
}

/** Requests about the same subjects in the same namespaces. They are asked in the same clusters. */
export type Question = readonly [Request, ...Request[]]

export const questionKey = (request: Request): string =>
  JSON.stringify([analyzersFor(request), targetsOf(request), namespacesIn(request)])

interface AskedCluster {
  selection: ClusterCandidate
  /** The one that objects without a namespace are applied to. */
  namespace: string
  selected: readonly Deployment[]
  hasPlace: boolean
}

function* clustersOf(
  { snapshot, printed }: Attempt,
  [request]: Question,
  options: ExplainOptions,
): Task<AskedCluster[]> {
  const targets = targetsOf(request)
  const given = options.namespace ?? (typeof options.deployment === 'object' ? options.deployment.namespace : undefined)
  const resources = fileOfText({ uri: '', text: printed.join('---\n') })
    .objects()
    .map(toResource)
  const applied: Deployment = { source: 'output', path: '', files: new Set(), resources, gaps: [], assumptions: [] }
  const analyzer = analyzersFor(request).at(-1) ?? 'rbac'
  const { clusters, selected, isEmpty } = yield* chooseClusters(snapshot, { analyzer, targets, request }, options)
  return clusters.map(cluster => ({
    selection:
      printed.length > 0 ? clusterCandidate(snapshot, [...cluster.deployments, applied], cluster.parts) : cluster,
    namespace: given ?? (targetNamespaces(cluster, targets, namespacesIn(request))[0] as string),
    selected,
    hasPlace: !isEmpty && targets.every(target => target.type !== 'account' || isAccountOf(cluster, target)),
  }))
}

/** Every namespace has the account "default". */
const isAccountOf = ({ deployments }: ClusterCandidate, account: QueryTarget): boolean =>
  account.name === 'default' ||
  deployments.some(deployment => hasTarget(deployment, account) || mayHaveTarget(deployment, account))

export interface FoundObstacle extends Obstacle {
  deployments: readonly Deployment[]
  /** Those of them that the user has named. */
  chosen: readonly Deployment[]
  /** False if the files have nothing about the requests, or lack their account. New objects are then only printed. */
  hasPlace: boolean
}

/** If deployments are alternatives, a request has to be allowed in each. */
export function* firstObstacle(
  attempt: Attempt,
  question: Question,
  options: ExplainOptions,
): Task<FoundObstacle | undefined> {
  const analyzer = analyzerById(analyzersFor(question[0]).at(-1) ?? 'rbac')
  const server = serverSettingsOf(options)
  for (const [i, { selection, namespace, selected, hasPlace }] of (yield* clustersOf(
    attempt,
    question,
    options,
  )).entries()) {
    const cluster = admittedPolicies(selection.cluster(), analyzer, server).accepted.appliedTo(namespace)
    const obstacle = analyzer.obstacle?.(
      cluster.memo(policyObjects),
      { ...server, cluster: cluster.manifests },
      question,
    )
    if (obstacle)
      return {
        ...obstacle,
        key: `${i} ${obstacle.key}`,
        deployments: selection.deployments,
        chosen: selected,
        hasPlace,
      }
    yield
  }
  return undefined
}

/** The names of the asked deployments that are built from an edited file. */
export function* editedDeployments(attempt: Attempt, questions: readonly Question[], options: ExplainOptions) {
  const clusters = yield* mapTask(questions, question => clustersOf(attempt, question, options))
  const isEdited = ({ files, resources }: Deployment) =>
    resources.some(({ object }) => object.kind) && [...attempt.texts.keys()].some(uri => files.has(pathOf(uri)))
  const edited = clusters.flat().flatMap(({ selection }) => selection.deployments.filter(isEdited))
  return [...new Set(edited.map(({ path }) => attempt.snapshot.nameOf(path)))].sort()
}

/** What changes apart from the requests: in the clusters that they are about, and in all other deployments. */
export function* sideEffects(
  before: Attempt,
  after: Attempt,
  questions: readonly Question[],
  options: ExplainOptions,
): Task<Diff> {
  const asked = new Map<string, ClusterPair>()
  const except = questions.flat()
  for (const question of questions) {
    const old = yield* clustersOf(before, question, options)
    for (const [i, { selection, namespace }] of (yield* clustersOf(after, question, options)).entries()) {
      const [was, is] = [old[i]?.selection ?? selection, selection]
      const key = JSON.stringify([namespace, is.parts, is.deployments.map(one => [one.path, one.assumptions])])
      asked.set(key, { before: was.deployments, after: is.deployments, parts: is.parts, namespace, except })
    }
  }
  const snapshots = { before: before.snapshot, after: after.snapshot }
  const settings = { ...options, deployment: undefined, openFile: undefined }
  const paths = new Set([...asked.values()].flatMap(pair => pair.after.map(({ path }) => path)))
  const others = (yield* clusterPairs(snapshots, settings)).filter(pair =>
    pair.after.some(({ path }) => !paths.has(path)),
  )
  // Another cluster can also contain a deployment that was asked.
  const names = new Set(Array.from(paths, after.snapshot.nameOf))
  const isOther = ({ deployment }: { deployment: string }) => !names.has(deployment)
  const { permissions, connections, drivers } = yield* diffClusters(snapshots, others, settings)
  return joinDiffs([
    yield* diffClusters(snapshots, [...asked.values()], settings),
    {
      permissions: permissions.filter(isOther),
      connections: connections.filter(isOther),
      drivers: drivers.filter(isOther),
    },
  ])
}
