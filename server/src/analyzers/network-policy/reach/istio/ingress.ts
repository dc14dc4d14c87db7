/** Adds Istio's check to the ingress side of a list. */

import { memoize, memoizeByObject } from '../../../../base/memoize.ts'
import { hasConditions } from '../../../contract/truth.ts'
import type { Endpoint } from '../../evaluate/endpoint.ts'
import { OTHER_PORT, readIdentity } from '../../evaluate/istio/check.ts'
import { findProxy, listTrafficAnnotations, mayBeGateway } from '../../evaluate/istio/enrollment.ts'
import { matchSourceFields } from '../../evaluate/istio/match.ts'
import { findPodPolicies } from '../../evaluate/istio/policies.ts'
import {
  decideMeshPorts,
  listNamedSidecarPorts,
  type MeshContext,
  type MeshDecision,
} from '../../evaluate/istio/ports.ts'
import { isSamePod } from '../../evaluate/side-decision.ts'

export type DecideMesh = (from: Endpoint, to: Endpoint) => MeshDecision | undefined

/** Sources that the destination's rules cannot tell apart share one decision. */
export function createMeshDecisions(context: MeshContext): DecideMesh {
  const { cluster } = context
  if (cluster.meshPolicies.length === 0) return () => undefined
  const describeSource = memoizeByObject((from: Endpoint) => ({
    identity: readIdentity(from),
    key: JSON.stringify([findProxy(from, cluster), listTrafficAnnotations(from), mayBeGateway(from), from.locations]),
  }))
  const decisionsAt = memoize((_: Endpoint) => new Map<string, MeshDecision | undefined>())
  return (from, to) => {
    const policies = to.type === 'pod' && !isSamePod(from, to) && findPodPolicies(to, cluster)
    if (!policies) return undefined
    const { identity, key: sourceKey } = describeSource(from)
    const connection = { from, identity, port: OTHER_PORT, isZtunnel: findProxy(to, cluster) === 'ztunnel' }
    const matches = policies.authorizations.flatMap(({ policy }) => matchSourceFields(policy, connection))
    const results = matches.map(truth => (hasConditions(truth) ? truth.map(({ on }) => on) : Number(truth)))
    const key = `${sourceKey}${results} ${listNamedSidecarPorts(from, to, context)}`
    const decisions = decisionsAt(to)
    if (!decisions.has(key)) decisions.set(key, decideMeshPorts(from, to, context))
    return decisions.get(key)
  }
}
