/** Describes the targets and assumptions that an answer is based on. */

import type { Participant } from '../../analyzers/reads.ts'
import { isNamedParticipant } from '../../analyzers/reads.ts'
import type { AnswerProvenance } from '../../api/target.ts'
import { findOtherToolByFileName } from '../../base/file-names.ts'
import type { Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isChart } from '../charts/chart-target.ts'
import { resolvePath } from '../kustomize/kustomization.ts'
import type { Snapshot } from '../snapshot.ts'
import { findStoredCluster } from '../source-file.ts'
import type { Target } from '../target.ts'
import { collectAssumptions } from '../target.ts'
import type { ChosenCluster } from '../target-selection/chosen-cluster.ts'
import { createRepetitionTest } from '../target-selection/conflicts.ts'
import { findMatches, readDeclaredParticipants, targetsContaining } from '../target-selection/participants.ts'
import { findOriginObjects, findSourcePaths } from './alternatives.ts'

/** An evaluated cluster, with the objects that decided its answer. */
interface ClusterUse {
  cluster: ChosenCluster
  deciding: readonly KubernetesObject[]
  /** The namespaces that were tried for objects without a namespace. Empty if the user specified the namespace. */
  namespaces: readonly string[]
}

/**
 * Builds the "In" and "Assumes" lines of an answer. Names no target if the project has only plain files that form one
 * cluster without duplicate objects.
 */
export function* describeTargets(
  snapshot: Snapshot,
  uses: readonly ClusterUse[],
  participants: readonly Participant[],
): Task<Omit<AnswerProvenance, 'notes'>> {
  const { built, charts } = yield* snapshot.targets()
  const hasOnlyPlainFiles = charts.length === 0 && built.every(({ source }) => source === 'files')
  const isAsWritten = hasOnlyPlainFiles && uses.length === 1 && !uses.some(({ cluster }) => hasRepeatedObject(cluster))
  const concerned = uses.flatMap(use => findConcernedTargets(use, participants))
  const assumptions = [
    ...uses.flatMap(use => listAssumptionsOfObjects(use, participants)),
    ...uses.flatMap(use => listClusterAssumptions(use, participants, snapshot)),
  ]
  const { context } = (concerned.every(({ source }) => source === 'output') && snapshot.memo(findStoredCluster)) || {}
  const setValues = [...new Set(concerned.filter(isChart).flatMap(({ set }) => set))]
  return {
    ...(setValues.length > 0 && { setValues }),
    ...(context !== undefined && { context }),
    targets: isAsWritten ? [] : concerned.map(({ path }) => snapshot.nameOf(path)),
    assumptions: [...new Set(assumptions)],
  }
}

const hasRepeatedObject = ({ targets }: ChosenCluster): boolean =>
  targets.length > 1 && targets.some(createRepetitionTest(targets))

/**
 * Finds the targets that contain a participant or a deciding object. Falls back to the cluster's only built target, or
 * to its only target.
 */
function findConcernedTargets({ cluster, deciding }: ClusterUse, participants: readonly Participant[]): Target[] {
  const { targets } = cluster
  const paths = new Set(findSourcePaths(deciding, cluster))
  const withParticipant = participants
    .filter(participant => isNamedParticipant(participant) || participant.type === 'pods')
    .flatMap(participant => targetsContaining(participant, targets))
  const concerned = targets.filter(target => paths.has(target.path) || withParticipant.includes(target))
  if (concerned.length > 0) return concerned
  const built = targets.filter(({ source }) => source !== 'files')
  return [built, targets].find(({ length }) => length === 1)?.slice() ?? []
}

/** Lists the assumptions made to build the deciding objects and the objects that declare a participant. */
function listAssumptionsOfObjects(use: ClusterUse, participants: readonly Participant[]): string[] {
  const deciding = new Set(findOriginObjects(use.deciding, use.cluster))
  return findConcernedTargets(use, participants).flatMap(target => {
    const matches = new Set(participants.flatMap(participant => findMatches(participant, target)))
    const hasParticipant = (object: KubernetesObject) =>
      object.memo(readDeclaredParticipants).some(declared => matches.has(declared))
    return collectAssumptions(target, object => deciding.has(object) || hasParticipant(object))
  })
}

/**
 * Lists the assumptions made to evaluate one cluster: optional parts are applied, unrendered templates count as
 * written, and objects without a namespace are in the query's namespace. The namespace is only listed if the answer
 * used such an object.
 */
function listClusterAssumptions(
  { cluster, deciding, namespaces }: ClusterUse,
  participants: readonly Participant[],
  { nameOf }: Snapshot,
): string[] {
  const [namespace = FILES_NAMESPACE, ...others] = namespaces
  const matches = participants.flatMap(participant =>
    cluster.targets.flatMap(target => findMatches(participant, target)),
  )
  const usesAssumedNamespace =
    matches.some(match => match.namespace === '' && ['account', 'pods'].includes(match.type)) ||
    findOriginObjects(deciding, cluster).some(dependsOnTargetNamespace)
  const isNamespaceFromQuery = namespace !== FILES_NAMESPACE && others.length === 0 && usesAssumedNamespace
  return [
    ...cluster.parts.map(part => `${nameOf(part)} is applied`),
    ...deciding.flatMap(({ document, uri }) => (document.template ? `${nameOf(resolvePath(uri))} as written` : [])),
    ...(isNamespaceFromQuery ? [`namespace ${namespace}`] : []),
  ]
}

/**
 * Returns a note that names the unsupported tools whose files are in the project. It explains why no target matched a
 * query.
 */
export function describeUnreadToolFiles({ files }: Snapshot): string[] {
  const tools = new Set([...files.keys()].flatMap(uri => findOtherToolByFileName(uri) ?? []))
  return tools.size > 0 ? [`The files of ${listAnd([...tools])} are not read`] : []
}
