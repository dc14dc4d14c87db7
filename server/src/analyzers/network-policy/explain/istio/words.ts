/** Says why Istio allows or denies a connection. */

import { listAnd } from '../../../../base/wording.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { formatNamespacedName } from '../../../../objects/applied-to.ts'
import { displayText } from '../../../../yaml/placeholder.ts'
import type { Reason } from '../../../contract/explanation.ts'
import { formatConditions } from '../../../contract/truth.ts'
import { formatShortList } from '../../../shared/quoting.ts'
import type { Endpoint } from '../../evaluate/endpoint.ts'
import type { MeshPolicyResult } from '../../evaluate/istio/authorize.ts'
import { formatEnrollmentFact, type MeshReading, type MeshResult, OTHER_PORT } from '../../evaluate/istio/check.ts'
import { findProxy, NAMESPACE_LABEL, POD_LABEL } from '../../evaluate/istio/enrollment.ts'
import { IDENTITY_ATTRIBUTES, isAboutSource, type MeshRuleResult } from '../../evaluate/istio/match.ts'
import { findLabelHint } from '../../evaluate/namespace-hints.ts'
import type { MeshField, MeshPolicy } from '../../model/istio/read.ts'
import { listMeshFields } from '../../model/istio/read.ts'

export const formatMeshRule = ({ rule }: MeshRuleResult): string => `rule ${rule.index + 1}`

export const MESH_EFFECTS: Readonly<Record<string, string>> = {
  ALLOW: 'allows it',
  DENY: 'denies it',
  CUSTOM: 'leaves it to an external authorizer',
}

/** The sentence for the shown reading. */
export function describeMeshCause({ shown, to }: MeshResult): string {
  const { cause, connection } = shown
  switch (cause.type) {
    case 'no-proxy':
      return `${to.title} is outside the mesh, so Istio's policies do not apply to it`
    case 'bypassed':
      return `Port ${connection.port} bypasses the sidecar of ${to.title}`
    case 'open':
      return 'No policy of Istio denies it'
    case 'strict':
      return `${cause.policy.title} requires mTLS, but ${describePlaintext(shown)}`
    case 'unread':
      return `It is up to ${cause.policy.title}, which has ${cause.policy.unreadPart}`
    case 'waypoint':
      return `It is up to ${cause.policy.title}, which is for a waypoint or gateway and is not evaluated`
    case 'behind-waypoint':
      return `${to.title} has a waypoint, so ${cause.policy.title} sees the waypoint's identity, which no file shows`
    case 'rule':
      return `Rule ${cause.result.rule.index + 1} of ${cause.policy.title} ${MESH_EFFECTS[cause.policy.action]}`
    case 'no-rule':
      return describeMissingRule(shown, cause.policy)
  }
}

const describePlaintext = ({ plaintext, connection: { from } }: MeshReading): string =>
  plaintext === 'outside' ? `${from.title} connects from outside the mesh` : 'mTLS is off for this port'

function describeMissingRule(reading: MeshReading, isolating: MeshPolicy): string {
  const closest = findClosestMeshRule(reading)
  if (closest)
    return `Rule ${closest.result.rule.index + 1} of ${closest.policy.title} ${describeMeshMismatch(closest.result, closest.policy, reading)}`
  const titles = listAllowPolicies(reading).flatMap(({ policy }) => (policy.rules.length > 0 ? policy.title : []))
  if (titles.length === 0) return `${isolating.title} has no rules, so it allows nothing`
  return `No rule of ${titles.length > 1 ? `${titles.length} AuthorizationPolicies` : titles[0]} allows it`
}

const listAllowPolicies = ({ policies }: MeshReading): MeshPolicyResult[] =>
  policies.filter(({ policy }) => policy.action === 'ALLOW')

export const isMeshNearMiss = ({ matches, failures }: MeshRuleResult): boolean =>
  matches === false && failures.length <= 1

/** A rule for the right source is the likeliest to be meant. */
export function findClosestMeshRule(reading: MeshReading): { policy: MeshPolicy; result: MeshRuleResult } | undefined {
  const nearMisses = listAllowPolicies(reading).flatMap(({ policy, rules }) =>
    rules.filter(isMeshNearMiss).map(result => ({ policy, result })),
  )
  const rank = ({ result: { rule, failures } }: (typeof nearMisses)[number]) => {
    const namesSource = listMeshFields(rule).some(isAboutSource)
    if (failures.some(isAboutSource)) return 1
    return namesSource ? 0 : 2
  }
  return nearMisses.toSorted((a, b) => rank(a) - rank(b))[0]
}

/** Completes "rule 1 ...": "allows the account shop/web, not shop/cart". */
export function describeMeshMismatch(result: MeshRuleResult, policy: MeshPolicy, reading: MeshReading): string {
  const { skippedFor, failures } = result
  if (skippedFor) return `has the field ${skippedFor.name}, so it never matches in ambient mode without a waypoint`
  return listAnd(failures.map(field => describeField(field, policy.action === 'ALLOW' ? 'allows' : 'is for', reading)))
}

function describeField(field: MeshField, verb: string, reading: MeshReading): string {
  const { identity, port, from } = reading.connection
  if (!identity && IDENTITY_ATTRIBUTES.includes(field.attribute))
    return `needs mTLS to match ${field.name}, but ${describePlaintext(reading)}`
  const namespace = identity?.namespace ?? '…'
  const actualByAttribute: Record<string, [noun: string, actual: string]> = {
    'destination.port': ['port', port === OTHER_PORT ? 'another one' : String(port)],
    'source.ip': ['the address', `that of ${from.title}`],
    'source.namespace': ['the namespace', namespace],
    'source.trustDomain': ['the trust domain', "the mesh's"],
  }
  const account = identity?.account ? formatNamespacedName(namespace, identity.account) : `that of ${from.title}`
  const [noun, actual] = actualByAttribute[field.attribute] ?? ['the account', account]
  const values = formatShortList(field.values, value =>
    displayText(value.replace(/^cluster\.local\/ns\/([^/]+)\/sa\//, '$1/')),
  )
  if (field.isNegated) return `excludes ${noun} ${values}`
  // A value such as "shop/web" looks like the account, but is no principal.
  const isMalformed = field.attribute === 'source.principal' && field.values.includes(account)
  return `${verb} ${noun} ${values}, not ${isMalformed ? `cluster.local/ns/${namespace}/sa/${identity?.account}` : actual}`
}

/** The reason of an answer that Istio decides. */
export function describeMeshVerdict(result: MeshResult, cluster: ManifestIndex): Reason {
  const { shown, conditions, to } = result
  const notes = new Set([to, shown.connection.from].flatMap(end => adviseOnEnrollment(end, result, cluster)))
  const reason = { text: describeMeshCause(result), notes: [...notes] }
  if (result.verdict !== 'depends' || !shown.likely) return reason
  return { ...reason, conditions: [formatConditions(conditions)], outcomeIf: `is ${shown.likely}` }
}

function adviseOnEnrollment(end: Endpoint, { conditions }: MeshResult, cluster: ManifestIndex): string[] {
  const proxy = findProxy(end, cluster)
  if (typeof proxy === 'string' || end.type !== 'pod') return []
  if (!conditions.some(({ on }) => on === formatEnrollmentFact(proxy))) return []
  if (proxy.missing === 'pod label')
    return [`${end.title} has ${POD_LABEL} as an annotation, which newer versions of Istio ignore. Make it a label`]
  if (proxy.missing !== 'namespace label') return []
  const hint = findLabelHint({ key: NAMESPACE_LABEL, value: 'enabled' }, end, cluster)
  return [
    `${hint ? `${hint.sentence}. ` : ''}To get a definite answer, add the label ${NAMESPACE_LABEL} (enabled or disabled) to a manifest of ${proxy.subject}`,
  ]
}
