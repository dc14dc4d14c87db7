/** Why a connection can fail although the policies allow it. */
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { NETWORK_POLICY_KINDS } from '../../../cluster/network-policy-kinds.ts'
import { mayReachDns } from '../analysis/dns.ts'
import { isApiServer } from '../evaluate/api-server.ts'
import { isLoopback } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { isNodeEndpoint } from '../evaluate/locations.ts'
import type { EvaluatedConnection } from './outcome.ts'

/**
 * Returns notes on why an allowed connection can still fail: it goes to a loopback address, or the client cannot reach
 * the cluster DNS.
 */
export function otherCausesOfFailure(evaluated: EvaluatedConnection, isDnsBlocked: boolean): string[] {
  const { from, to } = evaluated.resolvedConnection
  if (evaluated.outcome.allowed === true && isLoopback(to))
    return [
      'If it fails, something else is wrong: nothing in the pod listens on this port, or the client lacks the address of a Service',
    ]
  if (!isDnsBlocked) return []
  return [`But ${from.title} cannot resolve the destination's name, because its egress to the cluster DNS is denied`]
}

/** Checks whether only DNS is blocked. It is not blamed if a source that could not be read may have a policy that allows it. */
export function isOnlyDnsBlocked(
  evaluated: EvaluatedConnection,
  evaluator: Evaluator,
  cluster: ManifestIndex,
): boolean {
  const { from } = evaluated.resolvedConnection
  if (evaluated.outcome.allowed !== true || from.type !== 'pod' || !needsDns(evaluated)) return false
  return !mayBeInGap(cluster, NETWORK_POLICY_KINDS, from.namespace) && !mayReachDns(from, 'UDP', { cluster, evaluator })
}

/**
 * Guesses whether the client must resolve the destination's name. Pods get kube-apiserver's address from their
 * environment, and a node's from the downward API.
 */
function needsDns({ resolvedConnection: { connection, to } }: EvaluatedConnection): boolean {
  return (
    connection.to.type !== 'address' &&
    !isLoopback(to) &&
    !isApiServer(to) &&
    !isNodeEndpoint(to) &&
    connection.port !== 53
  )
}
