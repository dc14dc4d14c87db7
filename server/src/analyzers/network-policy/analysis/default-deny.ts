import type { KubernetesObject } from '../../../objects/object.ts'
import type { ObjectMeta } from '../../../objects/object-meta.ts'
import type { FixPlan, Json } from '../../../yaml/change.ts'
import type { PodLookup } from '../evaluate/lookup.ts'
import type { Direction } from '../model/model.ts'
import { DIRECTIONS } from '../model/parts.ts'
import { buildDnsRuleNextTo } from './dns.ts'

/** A policy or a workload. A new policy next to it is deployed to the same namespace. */
export interface Host {
  namespace: string
  object: KubernetesObject
  metadata: ObjectMeta
}

/** The fixes that add a default deny for the namespace of an object to its file. */
export function defaultDenyFixes(
  host: Host,
  unprotectedDirections: readonly Direction[],
  lookup: PodLookup,
): FixPlan[] {
  const { namespace } = host
  // Pick an unused name, because the new policy would overwrite a policy with the same name.
  const takenNames = new Set(lookup.policiesIn(namespace).map(indexed => indexed.policy.metadata.name))
  let name = 'default-deny'
  for (let i = 2; takenNames.has(name); i++) name = `default-deny-${i}`
  const metadata = { name, ...(host.metadata.namespace !== '' && { namespace }) }
  const fix = (titleSuffix: string, spec: Record<string, Json>): FixPlan => ({
    title: `Add a default deny ${titleSuffix} (blocks what no policy allows)`,
    changes: [],
    beside: [
      { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec: { podSelector: {}, ...spec } },
    ],
  })
  return [
    fix('that allows DNS', { policyTypes: [...DIRECTIONS], egress: [buildDnsRuleNextTo(host.object)] }),
    ...(unprotectedDirections.includes('Egress') ? [] : [fix('for ingress', { policyTypes: ['Ingress'] })]),
  ]
}
