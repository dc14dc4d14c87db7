import { formatShortList, identity } from '../../../quoting.ts'
import { isTunneled, TUNNEL } from '../../evaluate/ambient-mesh.ts'
import type { Assumption } from '../assumptions.ts'
import type { PolicyResult, SideResult } from '../results.ts'

/** What decides on one end: "no policy selects it", "2 policies isolate it". undefined: an address. */
export function sideInWords(evaluated: SideResult): string | undefined {
  const { subject, other, conditions, likely } = evaluated
  switch (evaluated.why) {
    case 'address':
      return undefined
    case 'unselected':
      return 'no policy selects it'
    case 'loopback':
      return `${subject.title} can always reach itself`
    case 'node-local':
      return `${other.title} is the node of ${subject.title}; traffic between a pod and its node is always allowed`
    case 'host-network':
      return `${subject.title} uses hostNetwork, where the effect of policies is undefined`
    case 'host-network-peer':
      return `${other.title} uses hostNetwork, so the network plugin may see the pod or its node`
    case 'other-engine':
      return `${formatShortList(
        conditions.map(({ on }) => on),
        identity,
      )}, which is not evaluated; NetworkPolicies ${likely === 'denied' ? 'deny' : 'allow'} it`
    case 'policies': {
      const count = isolating(evaluated).length
      return `${count} ${count === 1 ? 'policy isolates' : 'policies isolate'} it`
    }
  }
}

/** The policies that a denial is about. */
export const isolating = ({ by, policies }: SideResult): PolicyResult[] =>
  by ? [by] : policies.filter(({ selects }) => selects === true)

export const policyAllows = (evaluation: PolicyResult): boolean => evaluation.allows === true

/** "rule 2 of db/from-shop" */
export function allowingRule({ policies, by }: SideResult): string {
  const { indexed, rules = [] } =
    by ?? policies.find(policyAllows) ?? policies.find(({ allows }) => allows !== false) ?? {}
  const rule = rules.find(({ matches }) => matches === true) ?? rules.find(({ matches }) => matches !== false)
  return `${rule ? `rule ${rule.rule.index + 1}` : 'rules'} of ${indexed?.title ?? 'the policies'}`
}

/** The text for an assumption. */
export function assumptionInWords(assumption: Assumption, { verdict, why, subject, other }: SideResult): string {
  switch (assumption) {
    case 'ipBlock-pod-ip':
      return verdict === 'allowed'
        ? `the address of ${other.title} is assumed to match an ipBlock; some network plugins never match pods`
        : `the address of ${other.title} is unknown and is assumed to match no ipBlock; some network plugins never match pods`
    case 'node-local':
      return why === 'node-local'
        ? 'traffic between a pod and its node is always allowed'
        : `traffic between a pod and its node is always allowed; ${other.title} is assumed not to be the node of ${subject.title}`
    case 'loopback':
      return 'connections through its Service depend on the network plugin'
    case 'service-ip':
      return `the address ${other.title} belongs to a Service; most network plugins compare ipBlocks with the pod's address instead`
    case 'apiserver-node':
      return "the source is assumed to be another node; with Konnectivity, kube-apiserver connects through an agent's pod"
    case 'ambient-mesh':
      return isTunneled(subject, other)
        ? `both pods are in Istio's ambient mode, so the traffic arrives on port ${TUNNEL.port}, assuming no waypoint`
        : `in Istio's ambient mode, traffic from the mesh arrives on port ${TUNNEL.port}; ${other.title} is assumed to be outside the mesh`
  }
}
