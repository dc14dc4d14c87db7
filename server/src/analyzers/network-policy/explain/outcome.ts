import type { ConnectionOutcome } from '../../../api/explanation.ts'
import type { Connection } from '../../../api/request.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { assumptionsOf } from './assumptions.ts'
import { endpointsOf } from './endpoint.ts'
import { isUnresolved } from './evaluate-port.ts'
import { evaluateSide, evaluateSideBriefly, type ResolvedConnection } from './evaluate-side.ts'
import type { NetworkPolicyRuleResult, PolicyResult, SideResult } from './evaluatement.ts'
import type { PolicyIndex } from './policies.ts'

type ByPolicy = ConnectionOutcome['byPolicies'][number]

function outcomeOf(egress: SideResult, ingress: SideResult, cluster: ManifestCluster): ConnectionOutcome {
  const sides = [egress, ingress]
  const isDenied = sides.some(({ verdict }) => verdict === 'denied')
  const open = isDenied ? [] : sides.filter(({ verdict }) => verdict === 'depends')
  return {
    allowed: open.length > 0 ? 'depends' : !isDenied,
    dependsOn: [...new Set(open.flatMap(({ conditions }) => conditions.map(({ on }) => on)))],
    egress: egress.verdict,
    ingress: ingress.verdict,
    byPolicies: sides.flatMap(byPolicies),
    defaultAllow: sides.flatMap(({ side, why }) => (why === 'address' || why === 'unselected' ? [side] : [])),
    assumes: assumptionsOf(sides, cluster),
  }
}

/** If the side allows the connection, every rule that does; if not for certain, every isolating policy with the reason. */
function byPolicies({ side, verdict, why, policies }: SideResult): ByPolicy[] {
  if (why !== 'policies') return []
  if (verdict !== 'allowed') {
    const certain = policies.filter(({ selects }) => verdict === 'depends' || selects === true)
    return certain.map(evaluation => ({
      direction: side,
      policy: evaluation.indexed.title,
      effect: 'isolate',
      ...reasonOf(evaluation),
    }))
  }
  const allowing: ByPolicy[] = []
  for (const { indexed, rules } of policies)
    for (const { rule, matches } of rules)
      if (matches === true) allowing.push({ direction: side, policy: indexed.title, effect: 'allow', rule: rule.index })
  return allowing
}

/** The first rule whose peers match is the near miss. */
function reasonOf({ rules }: PolicyResult): Pick<ByPolicy, 'reason' | 'rule'> {
  if (rules.length === 0) return { reason: 'no-rules' }
  const near = nearestPolicyRule(rules)
  if (!near) return { reason: 'no-peer-match' }
  const isNamed = near.ports.every(({ cause }) => isUnresolved(cause))
  return { reason: isNamed ? 'named-port-unmatched' : 'ports-mismatch', rule: near.rule.index }
}

export const nearestPolicyRule = (rules: readonly NetworkPolicyRuleResult[]): NetworkPolicyRuleResult | undefined =>
  rules.find(({ peerMatches }) => peerMatches === true)

export interface EvaluatedConnection {
  asking: ResolvedConnection
  egress: SideResult
  ingress: SideResult
  outcome: ConnectionOutcome
}

/** Whether a connection is allowed: by the source's policies for egress, and by the destination's for ingress. */
export function evaluateConnection(
  connection: Connection,
  index: PolicyIndex,
  cluster: ManifestCluster,
  isBrief = false,
): EvaluatedConnection {
  const asking: ResolvedConnection = endpointsOf(connection, cluster)
  const evaluate = isBrief ? evaluateSideBriefly : evaluateSide
  const egress = evaluate('egress', asking, index)
  const ingress = evaluate('ingress', asking, index)
  return { asking, egress, ingress, outcome: outcomeOf(egress, ingress, cluster) }
}
