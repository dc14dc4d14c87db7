import { selectsAll } from '../../../objects/selectors.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import type { Path } from '../../../yaml/path.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { Editing, Refactoring } from '../../contract/editing.ts'
import { allowDnsFix } from '../analysis/dns.ts'
import { canReachDns } from '../analysis/dns-reach.ts'
import { findOrPairs, joinOrPairFix } from '../analysis/or-pair.ts'
import { createPolicyContext, type PolicyContext } from '../analysis/policy-context.ts'
import { namespaceNeighborKey } from '../evaluate/policies.ts'
import { readNetworkPolicyObject } from '../evaluate/policy-of.ts'
import { effectivePolicyTypes, isolatesDirection, namespaceOfPolicy } from '../model/defaults.ts'
import type { Direction, NetworkPolicy, NetworkPolicyRule, Peer } from '../model/model.ts'
import { allPolicyRules, DIRECTIONS, hasDirectionSection, peersPath, policySpecPath, SECTIONS } from '../model/parts.ts'

/** Lists the refactorings at `path`. Refactorings of the whole policy are not offered inside its rules. */
export const listNetworkRefactorings: Editing['refactorings'] = (object, path, context) => {
  const policy = readNetworkPolicyObject(object, context)
  const [topLevelKey, specKey] = path.slice(object.path.length)
  const isOutsideRules =
    topLevelKey !== 'spec' || specKey === undefined || specKey === 'podSelector' || specKey === 'policyTypes'
  const canOfferPolicyTypes = isOutsideRules || isSection(path.slice(object.path.length))
  const policyContext = createPolicyContext(object, policy, context)
  return [
    ...peerRefactorings(policy, path),
    ...(canOfferPolicyTypes ? policyTypesRefactoring(policyContext) : []),
    ...(isOutsideRules || specKey === 'egress' ? dnsRefactoring(policyContext) : []),
    ...(isOutsideRules ? defaultDenyRefactoring(policyContext, context) : []),
  ]
}

const isSection = (relativePath: Path): boolean =>
  relativePath.length === 2 && (relativePath[1] === 'ingress' || relativePath[1] === 'egress')

function dnsRefactoring(context: PolicyContext): Refactoring[] {
  const { policy } = context
  return policy.incomplete || !isolatesDirection(policy, 'Egress') || canReachDns(context, 'UDP')
    ? []
    : [allowDnsFix(policy, context.object)]
}

const NAMES: Readonly<Record<string, string>> = {
  Ingress: 'default-deny-ingress',
  Egress: 'default-deny-egress',
  'Ingress,Egress': 'default-deny',
}

const BLOCKED: Readonly<Record<string, string>> = {
  Ingress: 'ingress',
  Egress: 'egress',
  'Ingress,Egress': 'traffic',
}

/**
 * Offers to add a default-deny policy to the namespace, for the directions that this policy isolates and that have no
 * default deny yet.
 */
function defaultDenyRefactoring(policyContext: PolicyContext, context: CheckContext): Refactoring[] {
  const { policy, object } = policyContext
  if (policy.incomplete || object.kind === undefined) return []
  const policyTypes = DIRECTIONS.filter(
    direction => isolatesDirection(policy, direction) && !isDenied(policyContext, direction),
  )
  const name = NAMES[policyTypes.join()]
  // There is no name if `policyTypes` is empty, which means that no direction needs a default deny.
  if (name === undefined || isTaken(name, policyContext, context)) return []
  const { namespace } = policy.metadata
  const traffic = BLOCKED[policyTypes.join()]
  return [
    {
      title: `Add ${name}: block all other ${traffic} in the namespace`,
      changes: [],
      beside: [
        {
          apiVersion: 'networking.k8s.io/v1',
          kind: 'NetworkPolicy',
          metadata: { name, ...(namespace !== '' && { namespace }) },
          spec: { podSelector: {}, policyTypes },
        },
      ],
    },
  ]
}

/** Whether a policy isolates all pods in the namespace. */
const isDenied = ({ policy, lookup }: PolicyContext, direction: Direction): boolean =>
  lookup
    .policies(namespaceOfPolicy(policy), new Map())
    .some(({ policy: otherPolicy }) => selectsAll(otherPolicy.podSelector) && isolatesDirection(otherPolicy, direction))

const isTaken = (name: string, { policy }: PolicyContext, { deployed }: CheckContext): boolean =>
  (deployed?.().partition(namespaceNeighborKey(namespaceOfPolicy(policy))) ?? []).some(
    ({ root, path }) => createReader(root, path).struct('metadata')?.text('name') === name,
  )

/** Joins two peers into one, and splits a peer with both selectors into two. */
function peerRefactorings(policy: NetworkPolicy, path: Path): Refactoring[] {
  const ruleAndPeer = peerAt(policy, path)
  if (!ruleAndPeer) return []
  const { rule, peer } = ruleAndPeer
  const pairs = findOrPairs(rule).filter(({ namespaces, pods }) => namespaces === peer || pods === peer)
  return [...pairs.map(joinOrPairFix), ...splitPeerRefactoring(peer, path)]
}

function peerAt(policy: NetworkPolicy, path: Path): { rule: NetworkPolicyRule; peer: Peer } | undefined {
  const isIn = (outer: Path) => outer.every((step, i) => path[i] === step)
  const rule = allPolicyRules(policy).find(candidateRule => isIn(candidateRule.path))
  const index = rule && isIn(peersPath(rule)) ? path[peersPath(rule).length] : undefined
  const peer = rule?.peers.find(candidatePeer => candidatePeer.index === index)
  return rule && peer && { rule, peer }
}

/** Offers to split a peer with both selectors (AND) into two peers (OR). The podSelector becomes the new item. */
function splitPeerRefactoring(
  { podSelector, namespaceSelector, ipBlock, incomplete, path: peerPath }: Peer,
  path: Path,
): Refactoring[] {
  if (!podSelector || !namespaceSelector || ipBlock || incomplete || path.length < peerPath.length) return []
  return [
    {
      title: 'Split into two items (all pods in these namespaces, or these pods in this namespace)',
      changes: [{ op: 'split', path: [...peerPath, 'podSelector'] }],
    },
  ]
}

/** Adds the default policyTypes explicitly. */
function policyTypesRefactoring(context: PolicyContext): Refactoring[] {
  const { policy, object } = context
  if (policy.incomplete || policy.policyTypes.length > 0) return []
  const specPath = policySpecPath(policy)
  const value = effectivePolicyTypes(policy)
  const title = `Add policyTypes: [${value.join(', ')}]`
  const hasEmptyPolicyTypes = createReader(object.root, policy.path).struct('spec')?.given('policyTypes')
  if (hasEmptyPolicyTypes) return [{ title, changes: [{ op: 'set', path: [...specPath, 'policyTypes'], value }] }]
  const firstDirection = DIRECTIONS.find(direction => hasDirectionSection(context, direction))
  const before = firstDirection && SECTIONS[firstDirection]
  return [{ title, changes: [{ op: 'insert', path: specPath, key: 'policyTypes', value, ...(before && { before }) }] }]
}
