import { nodeAt } from '../../../yaml/locate.ts'
import { atEntry, atKey, atValue, type Path } from '../../../yaml/path.ts'
import type { Editing, Outline } from '../../contract/editing.ts'
import { createPolicyContext, type PolicyContext } from '../analysis/policy-context.ts'
import { readNetworkPolicyObject } from '../evaluate/policy-of.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { type Direction, type NetworkPolicy, type NetworkPolicyRule, rulesForDirection } from '../model/model.ts'
import { DIRECTIONS, hasDirectionSection, policySpecPath, sectionPath } from '../model/parts.ts'
import { formatPodSelector } from '../model/selector-words.ts'
import { formatPeers, formatRulePorts } from './peer-words.ts'

/**
 * Builds the document outline: the selected pods, then each direction with its rules. For example, "Ingress" (2 rules),
 * "1 · pods with app=web in namespace shop" (TCP 80).
 */
export const outlineNetworkPolicy: Editing['outline'] = (object, context) => {
  const policyContext = createPolicyContext(object, readNetworkPolicyObject(object, context), {
    ...context,
    deployed: undefined,
  })
  const { policy } = policyContext
  return [
    ...(policy.podSelectorGiven ? [selectedEnds(policy)] : []),
    ...DIRECTIONS.flatMap(direction => sectionOf(direction, policyContext)),
  ]
}

const selectedEnds = ({ podSelector }: NetworkPolicy): Outline => ({
  name: formatPodSelector(podSelector),
  at: atEntry(podSelector.path),
  selection: atKey(podSelector.path),
  children: [],
})

/**
 * Builds the outline entry "Ingress" or "Egress". A direction that is isolated gets an entry even without a section.
 */
function sectionOf(direction: Direction, context: PolicyContext): Outline[] {
  const { policy } = context
  const hasSection = hasDirectionSection(context, direction)
  if (!hasSection && !isolatesDirection(policy, direction)) return []
  const path = hasSection ? sectionPath(policy, direction) : typeAt(direction, context)
  return [
    {
      name: direction,
      detail: effectOf(direction, context),
      at: atEntry(path),
      selection: hasSection ? atKey(path) : atValue(path),
      children: rulesForDirection(policy, direction).map(rule => ruleIn(rule, policy)),
    },
  ]
}

/** The entry or field that isolates the pods, if there is no section for the direction. */
function typeAt(direction: Direction, { policy, object }: PolicyContext): Path {
  const types = [...policySpecPath(policy), 'policyTypes']
  const index = policy.policyTypes.indexOf(direction)
  if (index >= 0) return [...types, index]
  return nodeAt(object.document.root, types) ? types : policySpecPath(policy)
}

function effectOf(direction: Direction, { policy }: PolicyContext): string {
  if (!isolatesDirection(policy, direction)) return 'not restricted'
  const rules = rulesForDirection(policy, direction)
  if (rules.length === 0) return 'all blocked'
  if (rules.some(({ peers, ports, incomplete }) => peers.length + ports.length === 0 && !incomplete))
    return 'all allowed'
  return rules.length === 1 ? '1 rule' : `${rules.length} rules`
}

const ANYONE: Readonly<Record<Direction, string>> = { Ingress: 'any source', Egress: 'any destination' }

const ruleIn = (rule: NetworkPolicyRule, policy: NetworkPolicy): Outline => ({
  name: `${rule.index + 1} · ${formatPeers(rule, policy, ANYONE[rule.direction])}`,
  detail: formatRulePorts(rule),
  at: atEntry(rule.path),
  selection: atEntry(rule.path),
  children: [],
})
