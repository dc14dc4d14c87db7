/** Says which deployments an answer is about, and what it takes for granted. */

import type { AboutDeployments } from '../../api/deployment.ts'
import { findOtherToolByFileName } from '../../base/file-names.ts'
import type { Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { ClusterCandidate } from '../choice/candidate.ts'
import { deploymentsContaining, findTargetMembers, isNamedTarget, type QueryTarget } from '../choice/targets.ts'
import type { Deployment } from '../deployment.ts'
import { resolvePath } from '../kustomize/kustomization.ts'
import type { Snapshot } from '../snapshot.ts'
import { findStoredCluster } from '../source-file.ts'
import { findOriginObjects, findSourcePaths } from './alternatives.ts'

interface AskedCase {
  candidate: ClusterCandidate
  deciding: readonly KubernetesObject[]
  /** The namespaces that were tried for its objects without a namespace; none if the user has named one. */
  namespaces: readonly string[]
}

/**
 * The "Deployments" and "Assumes" lines of an answer. If there are only plain files in one cluster, no deployment is
 * named.
 */
export function* describeDeployments(
  snapshot: Snapshot,
  cases: readonly AskedCase[],
  targets: readonly QueryTarget[],
): Task<Omit<AboutDeployments, 'notes'>> {
  const { built, charts } = yield* snapshot.deployments()
  const isAsWritten = cases.length === 1 && charts.length === 0 && built.every(({ source }) => source === 'files')
  const concerned = cases.flatMap(askedCase => findConcernedDeployments(askedCase, targets))
  const assumptions = [
    ...concerned.flatMap(deployment => deployment.assumptions),
    ...cases.flatMap(askedCase => listCaseAssumptions(askedCase, targets, snapshot)),
  ]
  const { context } = (concerned.every(({ source }) => source === 'output') && snapshot.memo(findStoredCluster)) || {}
  return {
    ...(context !== undefined && { context }),
    deployments: isAsWritten ? [] : concerned.map(({ path }) => snapshot.nameOf(path)),
    assumptions: [...new Set(assumptions)],
  }
}

/** The deployments that contain a target or an object that decides. If there are none, the only one that is built. */
function findConcernedDeployments({ candidate, deciding }: AskedCase, targets: readonly QueryTarget[]): Deployment[] {
  const { deployments } = candidate
  const paths = new Set(findSourcePaths(deciding, candidate))
  const withTarget = targets
    .filter(target => isNamedTarget(target) || target.type === 'pods')
    .flatMap(target => deploymentsContaining(target, deployments))
  const concerned = deployments.filter(deployment => paths.has(deployment.path) || withTarget.includes(deployment))
  if (concerned.length > 0) return concerned
  const built = deployments.filter(({ source }) => source !== 'files')
  return [built, deployments].find(({ length }) => length === 1)?.slice() ?? []
}

/**
 * What was assumed to ask one cluster: optional parts are applied, templates count as written, and objects without a
 * namespace are in that of the question. The last is only said if such an object took part.
 */
function listCaseAssumptions(
  { candidate, deciding, namespaces }: AskedCase,
  targets: readonly QueryTarget[],
  { nameOf }: Snapshot,
): string[] {
  const [namespace = FILES_NAMESPACE, ...others] = namespaces
  const members = targets.flatMap(target =>
    candidate.deployments.flatMap(deployment => findTargetMembers(target, deployment)),
  )
  const usesAssumedNamespace =
    members.some(member => member.namespace === '' && ['account', 'pods'].includes(member.type)) ||
    findOriginObjects(deciding, candidate).some(dependsOnTargetNamespace)
  const isToldByQuestion = namespace !== FILES_NAMESPACE && others.length === 0 && usesAssumedNamespace
  return [
    ...candidate.parts.map(part => `${nameOf(part)} is applied`),
    ...deciding.flatMap(({ document, uri }) => (document.template ? `${nameOf(resolvePath(uri))} as written` : [])),
    ...(isToldByQuestion ? [`namespace ${namespace}`] : []),
  ]
}

/** For an answer without a deployment: the files that may have what it is about. */
export function notesOnUnread({ files }: Snapshot): string[] {
  const tools = new Set([...files.keys()].flatMap(uri => findOtherToolByFileName(uri) ?? []))
  return tools.size > 0 ? [`The files of ${listAnd([...tools])} are not read`] : []
}
