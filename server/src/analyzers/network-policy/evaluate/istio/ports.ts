/** Istio's check for all ports at once, for lists and for requests without a port. */

import { memoizeByObject } from '../../../../base/memoize.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import type { MeshPolicy, MeshRule } from '../../model/istio/read.ts'
import type { PortDecision } from '../decision.ts'
import type { Endpoint } from '../endpoint.ts'
import { EVERY_PORT, type PortSet, subtractPorts, unionOfPorts } from '../port-set.ts'
import type { TrafficSide } from '../selection.ts'
import { checkMesh, listDistinctPorts, type MeshResult, OTHER_PORT } from './check.ts'
import { listDeclaredSidecarPorts, SIDECAR_PORTS } from './enrollment.ts'
import { findPodPolicies } from './policies.ts'

export interface AllowingMeshRule {
  policy: MeshPolicy
  rule: MeshRule
}

/** Each port is in at least one set. Istio does not see UDP and SCTP. */
export interface MeshDecision {
  mayAllow: PortSet<AllowingMeshRule>
  mayDeny: PortSet<never>
  /** The policies that deny ports, or may deny them. */
  denying: MeshPolicy[]
  dependsOn: string | undefined
}

export const TCP_PORTS = EVERY_PORT.filter(({ protocol }) => protocol === 'TCP')

const OTHER_PROTOCOLS = subtractPorts(EVERY_PORT, TCP_PORTS)

export interface MeshContext {
  cluster: ManifestIndex
  evaluator: { side(side: TrafficSide, from: Endpoint, to: Endpoint): PortDecision }
}

/** A sidecar's own ports are open on every pod, so they only count if a container or a network policy's rule names them. */
export function listNamedSidecarPorts(from: Endpoint, to: Endpoint, { evaluator }: MeshContext): number[] {
  const named = [
    ...evaluator.side('egress', from, to).mayAllow,
    ...evaluator.side('ingress', from, to).mayAllow,
  ].filter(
    ({ protocol, first, last }) => protocol === 'TCP' && SIDECAR_PORTS.includes(first) && SIDECAR_PORTS.includes(last),
  )
  const declared = to.type === 'pod' ? listDeclaredSidecarPorts(to) : []
  return SIDECAR_PORTS.filter(
    port => declared.includes(port) || named.some(({ first, last }) => first <= port && port <= last),
  )
}

/** Returns undefined if Istio allows every port without a rule. */
export function decideMeshPorts(from: Endpoint, to: Endpoint, context: MeshContext): MeshDecision | undefined {
  const { cluster } = context
  if (to.type !== 'pod' || !findPodPolicies(to, cluster)) return undefined
  const ports = [...new Set([...listDistinctPorts(from, to, cluster), ...listNamedSidecarPorts(from, to, context)])]
  const toSet = (port: number) => TCP_PORTS.map(range => ({ ...range, first: port, last: port }))
  const otherPorts = subtractPorts(TCP_PORTS, unionOfPorts(ports.filter(port => port !== OTHER_PORT).flatMap(toSet)))
  const results = ports.flatMap(port => {
    const result = checkMesh(from, to, port, cluster)
    return result ? { ...result, ranges: port === OTHER_PORT ? otherPorts : toSet(port) } : []
  })
  const restricted = results.filter(({ verdict }) => verdict !== 'allowed')
  if (restricted.length === 0 && results.every(({ shown }) => shown.cause.type !== 'rule')) return undefined
  const allowedRanges = results
    .filter(({ verdict }) => verdict !== 'denied')
    .flatMap(result => result.ranges.map(range => ({ ...range, reasons: listAllowingRules(result) })))
  return {
    mayAllow: unionOfPorts([...allowedRanges, ...OTHER_PROTOCOLS]),
    mayDeny: unionOfPorts(restricted.flatMap(({ ranges }) => ranges)),
    denying: [...new Set(restricted.flatMap(({ shown }) => shown.cause.policy ?? []))],
    dependsOn: restricted.find(({ verdict }) => verdict === 'depends')?.conditions[0]?.on,
  }
}

const listAllowingRules = ({ shown: { cause } }: MeshResult): AllowingMeshRule[] =>
  cause.type === 'rule' && cause.policy.action === 'ALLOW' ? [toAllowingRule(cause.result.rule, cause.policy)] : []

/** Ranges are only joined if their reasons are the same objects. */
const toAllowingRule = (rule: MeshRule, policy: MeshPolicy): AllowingMeshRule =>
  listRules(policy)[rule.index] ?? { policy, rule }

const listRules = memoizeByObject((policy: MeshPolicy) => policy.rules.map(rule => ({ policy, rule })))
