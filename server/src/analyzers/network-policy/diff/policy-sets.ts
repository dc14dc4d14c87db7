/**
 * Reads a network policy as an unordered set of peers and ports, so that two versions of the policy can be compared.
 */

import { ADMIN_KINDS, CILIUM_KINDS, CLUSTER_WIDE_KINDS } from '../../../cluster/network-policy-kinds.ts'
import { type Fields, toFields, toList } from '../../../objects/policy-fields.ts'
import type { Path } from '../../../yaml/path.ts'
import { createRuleSplitter, type PolicyItem, type SetReader } from '../../shared/policy-sets.ts'

export const readNetworkPolicySet: SetReader = (content, { name, namespace, annotations }) => {
  const { spec, specs, ...rest } = content
  const kind = String(content.kind)
  // Helm can delete a hook when it has run, which ends the isolation.
  const hookAnnotations = Object.entries(toFields(annotations)).filter(([key]) => HOOK_ANNOTATIONS.includes(key))
  return {
    scope: { ...rest, hookAnnotations, namespace: CLUSTER_WIDE_KINDS.includes(kind) ? undefined : namespace },
    listItems() {
      // The first matching rule decides, and the name breaks a tie between priorities.
      if (ADMIN_KINDS.kinds.includes(kind)) return [{ value: { name, spec: numberRules(toFields(spec)) } }]
      if (!CILIUM_KINDS.kinds.includes(kind)) return listNetworkPolicyItems(toFields(spec))
      return [
        ...(spec ? listCiliumItems(toFields(spec), ['spec']) : []),
        ...toList(specs).flatMap((each, index) => listCiliumItems(toFields(each), ['specs', index])),
      ]
    },
  }
}

const HOOK_ANNOTATIONS = ['helm.sh/hook', 'helm.sh/hook-delete-policy']

function numberRules(spec: Fields): Fields {
  const withIndexes = (rules: unknown) => toList(rules).map((rule, index) => ({ rule, index }))
  return { ...spec, ingress: withIndexes(spec.ingress), egress: withIndexes(spec.egress) }
}

/** The defaults are those of SetDefaults_NetworkPolicy (Kubernetes 1.34, pkg/apis/networking/v1/defaults.go). */
function listNetworkPolicyItems({ policyTypes, ingress, egress, ...rest }: Fields): PolicyItem[] {
  const subject = { ...rest, podSelector: rest.podSelector ?? {} }
  const defaultTypes = toList(egress).length > 0 ? ['Ingress', 'Egress'] : ['Ingress']
  const types = toList(policyTypes).length > 0 ? toList(policyTypes) : defaultTypes
  const listRuleItems = (type: string, writtenRules: unknown, peersKey: string) => {
    const rules = types.includes(type) ? toList(writtenRules) : []
    const split = createRuleSplitter(rules, [peersKey, 'ports'])
    return rules.flatMap((rule, index) => {
      const path = ['spec', type.toLowerCase(), index]
      return split(rule).map(part => ({ value: { subject, type, part: withDefaultProtocol(part) }, rule: path }))
    })
  }
  return [
    ...types.map(type => ({ value: { subject, type } })),
    ...listRuleItems('Ingress', ingress, 'from'),
    ...listRuleItems('Egress', egress, 'to'),
  ]
}

function withDefaultProtocol(rule: unknown): Fields {
  const ports = toList(toFields(rule).ports).map(toFields)
  return { ...toFields(rule), ports: ports.map(port => ({ ...port, protocol: port.protocol ?? 'TCP' })) }
}

/** The order of Cilium's rules means nothing. A list that has any rule isolates the pods. */
function listCiliumItems(spec: Fields, path: Path): PolicyItem[] {
  const { ingress, egress, ingressDeny, egressDeny, description: _, ...subject } = spec
  const ruleItems = Object.entries({ ingress, egress, ingressDeny, egressDeny }).flatMap(([list, rules]) =>
    toList(rules).map((rule, index) => ({ value: { subject, list, rule }, rule: [...path, list, index] })),
  )
  return [{ value: { subject } }, ...ruleItems]
}
