import type { KubernetesObject } from '../../../objects/object.ts'
import type { Schema } from '../../../objects/schema-terms.ts'
import { type DecodedObject, toDecodedJson } from '../../validation/to-decoded-json.ts'
import { effectivePolicyTypes, protocolOfPort } from './defaults.ts'
import type { NetworkPolicy, NetworkPolicyRule } from './model.ts'

/**
 * Returns the policy as kube-apiserver stores it: with defaults (pkg/apis/networking/v1/defaults.go), and without the
 * fields that the registry strategy clears.
 */
export function applyNetworkPolicyDefaults(
  object: KubernetesObject,
  policy: NetworkPolicy,
  schema: Schema,
): DecodedObject {
  const value = (toDecodedJson(object.root, schema) ?? {}) as DecodedObject
  const spec = (value.spec ?? {}) as DecodedObject
  const ruleList = (key: 'ingress' | 'egress') => {
    const rules = policy[key].map((rule, i) => storedRule((spec[key] as DecodedObject[])[i] ?? {}, rule))
    return rules.length === 0 ? {} : { [key]: rules }
  }
  const storedSpec = {
    ...spec,
    podSelector: spec.podSelector ?? {},
    ...ruleList('ingress'),
    ...ruleList('egress'),
    policyTypes: effectivePolicyTypes(policy),
  }
  return { ...value, spec: storedSpec }
}

/** Defaults each port's protocol, and drops endPort if the model lacks it because its feature gate is disabled. */
function storedRule(value: DecodedObject, rule: NetworkPolicyRule): DecodedObject {
  if (rule.ports.length === 0) return value
  const ports = rule.ports.map((port, i) => {
    const { endPort, ...written } = (value.ports as DecodedObject[])[i] ?? {}
    return { ...written, ...(port.endPort !== undefined && { endPort }), protocol: protocolOfPort(port) }
  })
  return { ...value, ports }
}
