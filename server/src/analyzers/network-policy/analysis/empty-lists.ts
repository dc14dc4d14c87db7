import { hasUnknownChanges, isBareKey, isWrittenLiterally, type KubernetesObject } from '../../../objects/object.ts'
import { isUnsetNode } from '../../../objects/struct-reader.ts'
import { deref, fieldOf, fieldsOf } from '../../../yaml/fields.ts'
import { valueBelow } from '../../../yaml/template/written.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { type NetworkPolicyRule, type PolicyPort, rulesForDirection } from '../model/model.ts'
import { DIRECTIONS } from '../model/parts.ts'
import { isDnsPort } from './dns.ts'
import type { PolicyContext } from './policy-context.ts'

type ListKey = 'from' | 'to' | 'ports'

/** The items of "ports" with neither a port nor a protocol, or whose "port" has no value. They allow every port. */
export function findEmptyPorts({ policy, object }: PolicyContext): PolicyPort[] {
  if (hasUnknownChanges(object) || object.document.problems.length > 0) return []
  const rules = DIRECTIONS.filter(direction => isolatesDirection(policy, direction)).flatMap(direction =>
    rulesForDirection(policy, direction),
  )
  return rules
    .flatMap(({ ports }) => ports)
    .filter(({ path, port, incomplete }) => {
      const node = port === undefined && !incomplete && deref(valueBelow(object.root, path.slice(object.path.length)))
      if (!node) return false
      return node.type === 'mapping'
        ? node.entries.length === 0 || fieldOf(node, 'port') !== undefined
        : isUnsetNode(node)
    })
}

/**
 * Finds the rules with a list that is written but empty, such as `from: []`, and the keys of those lists. Skips lists
 * that a template may fill, and lists that are empty on purpose.
 */
export function findEmptyRuleLists({ policy, object }: PolicyContext): ReadonlyMap<NetworkPolicyRule, ListKey[]> {
  const emptyKeysByRule = new Map<NetworkPolicyRule, ListKey[]>()
  if (hasUnknownChanges(object) || object.document.problems.length > 0) return emptyKeysByRule
  for (const direction of DIRECTIONS.filter(candidate => isolatesDirection(policy, candidate))) {
    const keys: ListKey[] = [peersKeyOf({ direction }), 'ports']
    const rules = rulesForDirection(policy, direction).flatMap(rule => {
      const node = valueBelow(object.root, rule.path.slice(object.path.length))
      return node?.type === 'mapping' ? [{ rule, node, fields: fieldsOf(node).all }] : []
    })
    // Items that are not indented enough leave their list empty, and are reported as unknown fields.
    if (rules.some(({ fields }) => fields.some(({ key }) => !keys.some(listKey => listKey === key)))) continue
    for (const { rule, node, fields } of rules) {
      if (allowsAnyPeerOnPurpose(rule, object)) continue
      const emptyKeys = keys.filter(key => {
        const value = deref(fields.find(field => field.key === key)?.value)
        if (value?.type === 'sequence') return value.items.length === 0 && !value.open
        return value !== undefined && isUnsetNode(value) && !node.hasOutput
      })
      if (emptyKeys.length > 0) emptyKeysByRule.set(rule, emptyKeys)
    }
  }
  return emptyKeysByRule
}

export const peersKeyOf = ({ direction }: Pick<NetworkPolicyRule, 'direction'>) =>
  direction === 'Ingress' ? 'from' : 'to'

/**
 * Whether a rule has a literal "from: []" or a bare "from:" next to ports, which is a common way to write "anyone, on
 * these ports"; likewise "to". A template that prints no peers has the same output, but its author expected peers.
 */
export function allowsAnyPeerOnPurpose(rule: NetworkPolicyRule, object: KubernetesObject): boolean {
  const node = valueBelow(object.root, rule.path.slice(object.path.length))
  if (node?.type !== 'mapping' || rule.ports.length === 0) return false
  const field = fieldsOf(node).get(peersKeyOf(rule))
  const list = deref(field?.value)
  if (!field || !list) return false
  if (list.type === 'sequence') return list.items.length === 0 && !list.open && isWrittenLiterally(object, list)
  // A third key is usually a peer that is not indented enough.
  return isUnsetNode(list) && fieldsOf(node).all.length === 2 && isBareKey(object, field.entry.key)
}

export const isDnsEgressRule = ({ direction, ports }: NetworkPolicyRule): boolean =>
  direction === 'Egress' &&
  ports.every(port => port.endPort === undefined && (isDnsPort(port, 'UDP') || isDnsPort(port, 'TCP')))
