/** Finds the policy of Istio that denies a connection. No edit is proposed for it. */

import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import type { Denial } from '../../../contract/candidate-edit.ts'
import { checkMesh } from '../../evaluate/istio/check.ts'
import { findDecidingMeshPolicy, findPolicyPath } from '../../explain/istio/step.ts'
import { describeMeshCause, findClosestMeshRule } from '../../explain/istio/words.ts'
import type { NeededConnection } from '../needed.ts'

const checkPorts = ({ from, to, podPorts = [] }: NeededConnection, cluster: ManifestIndex) =>
  (podPorts.length > 0 ? podPorts : [{ protocol: 'TCP', port: undefined }]).map(({ protocol, port }) =>
    protocol === 'TCP' ? checkMesh(from, to, port, cluster) : undefined,
  )

export function adviseOnMesh(connection: NeededConnection, cluster: ManifestIndex): string | undefined {
  const doubt = checkPorts(connection, cluster).find(result => result?.verdict === 'depends')
  const policy = doubt && findDecidingMeshPolicy(doubt)
  return policy && `Istio may still deny this connection, because of ${policy.title}.`
}

export function findMeshDenial(
  connection: NeededConnection,
  cluster: ManifestIndex,
): Pick<Denial, 'reason' | 'deniedAt'> | undefined {
  const results = checkPorts(connection, cluster)
  const denials = results.filter(result => result?.verdict === 'denied')
  const [denial] = connection.isForAnyPort && denials.length < results.length ? [] : denials
  const policy = denial && findDecidingMeshPolicy(denial)
  if (!policy) return undefined
  const { cause } = denial.shown
  const result = cause.type === 'rule' ? cause.result : findClosestMeshRule(denial.shown)?.result
  const path = (result?.skippedFor ?? result?.failures[0] ?? result?.rule)?.path ?? findPolicyPath(policy, denial)
  return {
    reason: `${describeMeshCause(denial)}. Whichrule does not edit Istio's policies`,
    deniedAt: { object: policy.object, path: path.slice(policy.object.path.length) },
  }
}
