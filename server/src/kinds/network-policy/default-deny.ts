import { isKustomized } from '../../objects/object.ts'
import type { FixPlan, Json } from '../../yaml/change.ts'
import { namespaceOf } from './defaults.ts'
import { DNS_RULE } from './dns.ts'
import type { Direction } from './model.ts'
import { DIRECTIONS } from './parts.ts'
import { isFinal } from './pod-policies.ts'
import type { PolicyContext } from './policy-context.ts'

/** The fixes that add a default deny for a namespace to the file of a policy. */
export function defaultDenyFixes(
  namespace: string,
  gaps: readonly Direction[],
  { policy, object, lookup }: PolicyContext,
): FixPlan[] {
  const isOwn = namespace === namespaceOf(policy)
  // kustomize can move the new policy to the namespace of this file, and block the wrong pods.
  if (!isOwn && (!isFinal(object) || isKustomized(object))) return []
  // It needs a new name, because it would replace a policy with the same one.
  const taken = new Set(lookup.policiesIn(namespace).map(one => one.policy.metadata.name))
  let name = 'default-deny'
  for (let i = 2; taken.has(name); i++) name = `default-deny-${i}`
  const metadata = { name, ...(policy.metadata.namespace !== '' && { namespace }) }
  const fix = (what: string, spec: Record<string, Json>): FixPlan => ({
    title: `Add a default deny ${isOwn ? '' : `in ${namespace} `}${what} (blocks what no policy allows)`,
    changes: [],
    beside: { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec: { podSelector: {}, ...spec } },
  })
  return [
    fix('that allows DNS', { policyTypes: [...DIRECTIONS], egress: [DNS_RULE] }),
    ...(gaps.includes('Egress') ? [] : [fix('for ingress', { policyTypes: ['Ingress'] })]),
  ]
}
