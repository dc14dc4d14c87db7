import { NAMESPACE_NAME_LABEL } from '../../../../kubernetes/names.ts'
import { FILES_NAMESPACE } from '../../../../objects/applied-to.ts'
import { type LabelSelector, selectsAll, selectsLabels } from '../../../../objects/selectors.ts'
import { formatLabelSet } from '../../../../request/line/connection.ts'
import { formatConditions, hasConditions } from '../../../contract/truth.ts'
import { formatNamespaceName, formatShortList, quoteIfNeeded, quoteValue } from '../../../shared/quoting.ts'
import { type Endpoint, findLabelsOfUnnamedNamespace } from '../../evaluate/endpoint.ts'
import type { Peer, PeerTarget } from '../../model/model.ts'
import { formatPeerPods } from '../../model/selector-words.ts'
import type { FailedRequirement, PeerResult } from '../results.ts'

/** Why a peer matches the end, or does not: "the pod matches, but the namespace has no label "team", expected team=ops". */
export function formatPeerMatchPhrase({ cause, peer, matches }: PeerResult, end: Endpoint): string {
  switch (cause.type) {
    case 'selected':
      return `selects ${end.title}${hasConditions(matches) ? `, if ${formatConditions(matches)}` : ''}`
    case 'in-block':
      return `${cause.address} is in ${quoteIfNeeded(cause.cidr)}`
    case 'not-a-pod':
      return `selects pods, but ${end.title} ${end.unknown ? 'is outside the pod network' : 'is an address'}`
    case 'other-namespace': {
      const subject = isNonEmptyMatch(peer.podSelector, 'pod', end) ? 'the labels match, but the peer ' : ''
      const actual = formatUnnamedNamespace(end) ?? formatNamespaceName(cause.had)
      return `${subject}selects only pods in ${policyNamespace(cause.wanted)}; this pod is in ${actual}`
    }
    case 'namespace-labels':
      return `${formatMatchingPrefix('pod', peer, end)}the namespace ${formatUnmetByNamespace(cause.unmet, end)}${formatByName(cause.unmet, end)}`
    case 'pod-labels':
      return `${formatMatchingPrefix('namespace', peer, end)}the pod has ${formatUnmetRequirement(cause.unmet)}`
    case 'outside':
      return `${cause.address} is not in ${quoteIfNeeded(cause.cidr)}`
    case 'excepted':
      return `${cause.address} is in ${quoteIfNeeded(cause.except)}, which is excluded`
    case 'no-pod-ip':
      return `the pod's address is unknown, so ${quoteIfNeeded(cause.cidr)} does not match`
    case 'unknown-address':
      return `the address of ${end.title} is unknown and may be in ${quoteIfNeeded(cause.cidr)}`
    case 'cluster-ip':
      return `${cause.cidr} is the cluster IP of kube-apiserver, which most network plugins never match`
    case 'inside-cluster':
      return `Cilium compares ${quoteIfNeeded(cause.cidr)} only with addresses outside the cluster`
    case 'host-network':
      return `selects pods, but ${end.title} uses hostNetwork and counts as its node`
    case 'target':
      return cause.isLookupMissing
        ? `${formatPeerTarget(cause.target)} needs a dns rule, through which Cilium learns its addresses`
        : `${formatPeerTarget(cause.target)} ${formatInclusion(matches)} ${end.title}`
    case 'not-a-cidr':
      return `${quoteIfNeeded(cause.cidr)} is not a CIDR range`
    case 'not-an-address':
      return `${quoteIfNeeded(cause.address)} is not an address`
    case 'empty':
      return 'is empty, which kube-apiserver rejects'
  }
}

/** Names all pods that a matching peer admits, as `reach` does: "every pod in namespaces with team=ops". */
export const formatAdmittedPods = ({ peer, cause }: PeerResult): string | undefined =>
  cause.type === 'selected' ? formatPeerPods(peer, cause.namespace) : undefined

function formatInclusion(matches: PeerResult['matches']): string {
  if (matches === true) return 'includes'
  return matches ? 'may include' : 'does not include'
}

function formatPeerTarget(peerTarget: PeerTarget): string {
  if (peerTarget.type === 'nodes') return 'its set of nodes'
  if (peerTarget.type === 'entity') return `the entity ${quoteIfNeeded(peerTarget.name)}`
  return `the name ${quoteIfNeeded(peerTarget.written)}`
}

/** Formats a namespace's label mismatch: "has …", or "is assumed to have …" if the Namespace is in no file. */
export function formatUnmetByNamespace(unmet: FailedRequirement, end: Endpoint): string {
  const unnamedNamespace = unmet.wanted.key === NAMESPACE_NAME_LABEL && formatUnnamedNamespace(end)
  if (unnamedNamespace) return `is ${unnamedNamespace}, not one that the selector names`
  const isAssumed = end.type === 'pod' && end.isNamespaceAssumed && unmet.had === undefined
  return `${isAssumed ? 'is assumed to have' : 'has'} ${formatUnmetRequirement(unmet)}`
}

/** Returns "(team=web)" if the request gives the namespace only by its labels. */
function formatUnnamedNamespace(end: Endpoint): string | undefined {
  const labels = end.type === 'pod' && findLabelsOfUnnamedNamespace(end)
  return labels ? formatLabelSet(labels) : undefined
}

/** Formats a failed selector requirement as a phrase that follows "has": "app=web, expected app=api". */
export function formatUnmetRequirement({
  wanted: requirement,
  had: actualValue,
  isDropped,
}: FailedRequirement): string {
  const { key } = requirement
  if (isDropped) return `no label ${quoteValue(key)} for Cilium, which ignores it`
  const actualLabel =
    actualValue === undefined ? `no label ${quoteValue(key)}` : `${quoteIfNeeded(key)}=${quoteIfNeeded(actualValue)}`
  if ('value' in requirement)
    return `${actualLabel}, expected ${quoteIfNeeded(key)}=${quoteIfNeeded(requirement.value)}`
  switch (requirement.operator) {
    case 'In':
      return `${actualLabel}, expected ${requirement.values.length > 1 ? 'one of ' : ''}${formatShortList(requirement.values)}`
    case 'NotIn':
      return `${actualLabel}, expected any value except ${formatShortList(requirement.values)}`
    case 'Exists':
      return actualLabel
    case 'DoesNotExist':
      return `${actualLabel}, expected none`
    default:
      return `${actualLabel}; ${quoteIfNeeded(requirement.operator)} is not an operator`
  }
}

/** "the pod matches, but " if the other selector has conditions, and all of them match. */
const formatMatchingPrefix = (what: 'pod' | 'namespace', peer: Peer, end: Endpoint): string =>
  isNonEmptyMatch(what === 'pod' ? peer.podSelector : peer.namespaceSelector, what, end)
    ? `the ${what} matches, but `
    : ''

function isNonEmptyMatch(selector: LabelSelector | undefined, what: 'pod' | 'namespace', end: Endpoint): boolean {
  if (!selector || selectsAll(selector) || end.type !== 'pod') return false
  return selectsLabels(selector, what === 'pod' ? end.labels : end.namespaceLabels)
}

/** The selector expects the name of the namespace in a label that namespaces do not have by default. */
function isByName({ wanted, had }: FailedRequirement, end: Endpoint): boolean {
  if (end.type !== 'pod' || had !== undefined || wanted.key === NAMESPACE_NAME_LABEL) return false
  return 'value' in wanted
    ? wanted.value === end.namespace
    : wanted.operator === 'In' && wanted.values.includes(end.namespace)
}

const formatByName = (unmet: FailedRequirement, end: Endpoint): string =>
  isByName(unmet, end) ? `; its name is in the label ${NAMESPACE_NAME_LABEL}` : ''

/**
 * Checks whether the peer would match except for one condition. For selectors, exactly one requirement must fail
 * (`single`), and there must be a sign that the peer is meant for this pod, such as another requirement that is met
 * (`only`).
 */
export function isNearPeer({ cause, peer }: PeerResult, end: Endpoint): boolean {
  switch (cause.type) {
    case 'excepted':
    case 'cluster-ip':
    case 'inside-cluster':
      return true
    case 'target':
      return cause.isLookupMissing
    case 'other-namespace':
      return isNonEmptyMatch(peer.podSelector, 'pod', end)
    case 'pod-labels':
      return cause.unmet.only || (cause.unmet.single && isNonEmptyMatch(peer.namespaceSelector, 'namespace', end))
    case 'namespace-labels':
      return cause.unmet.single && isNearNamespace(cause.unmet, peer, end)
    default:
      return false
  }
}

function isNearNamespace(unmet: FailedRequirement, { podSelector }: Peer, end: Endpoint): boolean {
  const asksForPods = podSelector !== undefined && !selectsAll(podSelector)
  return asksForPods ? isNonEmptyMatch(podSelector, 'pod', end) : unmet.only || isByName(unmet, end)
}

const policyNamespace = (name: string): string =>
  `${name === FILES_NAMESPACE ? '' : `${quoteIfNeeded(name)}, `}the policy's namespace`
