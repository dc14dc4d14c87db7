import { NAMESPACE_NAME_LABEL } from '../../../../kubernetes/names.ts'
import { FILES_NAMESPACE } from '../../../../objects/applied-to.ts'
import { OPERATOR_WORDS } from '../../../../objects/label-selector-schema.ts'
import { type LabelSelector, selectsAll, selectsLabels } from '../../../../objects/selectors.ts'
import { formatLabelSet } from '../../../../request/line/connection.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { formatConditions, hasConditions } from '../../../contract/truth.ts'
import { formatNamespaceName, formatRuleValues, quoteIfNeeded, quoteValue } from '../../../shared/quoting.ts'
import { type Endpoint, findLabelsOfUnnamedNamespace } from '../../evaluate/endpoint.ts'
import { INGRESS } from '../../evaluate/locations.ts'
import type { Peer, PeerTarget } from '../../model/model.ts'
import { formatLabelCondition, formatPeerPods, type LabelCondition } from '../../model/selector-words.ts'
import type { FailedRequirement, PeerResult } from '../results.ts'

/** Why a peer matches the end, or does not, with hints such as which of its two selectors matches. */
export const formatPeerMatchPhrase = (result: PeerResult, end: Endpoint): string =>
  formatPeerCause(result, end) + formatPeerHints(result, end)

function formatPeerHints({ cause, peer }: PeerResult, end: Endpoint): string {
  if (cause.type === 'pod-labels')
    return isNonEmptyMatch(peer.namespaceSelector, 'namespace', end) ? '; the namespace matches' : ''
  if (cause.type !== 'namespace-labels' && cause.type !== 'other-namespace') return ''
  const hints = [
    cause.type === 'namespace-labels' &&
      isByName(cause.unmet, end) &&
      `its name is in the label ${NAMESPACE_NAME_LABEL}`,
    isNonEmptyMatch(peer.podSelector, 'pod', end) && "the pod's labels match",
  ].filter(Boolean)
  return hints.length > 0 ? `; ${hints.join(', and ')}` : ''
}

/** Why a peer matches the end, or does not: "selects pods with app=api, but the pod has app=web". */
export function formatPeerCause({ cause, matches }: PeerResult, end: Endpoint): string {
  switch (cause.type) {
    case 'selected':
      return `selects ${end.title}${hasConditions(matches) ? `, if ${formatConditions(matches)}` : ''}`
    case 'in-block':
      return `${cause.address} is in ${quoteIfNeeded(cause.cidr)}`
    case 'not-a-pod':
      if (end.locations === INGRESS) return `selects pods, but only Cilium's entity "ingress" matches ${end.title}`
      return `selects pods, but ${end.title} ${end.unknown ? 'is outside the pod network' : 'is an address'}`
    case 'other-namespace': {
      const actual = formatUnnamedNamespace(end) ?? formatNamespaceName(cause.had)
      return `selects pods in ${policyNamespace(cause.wanted)}, not in ${actual}`
    }
    case 'namespace-labels':
      return formatNamespaceMismatch(cause.unmet, end)
    case 'pod-labels':
      return formatPodMismatch(cause.unmet)
    case 'outside':
      return `selects ${quoteIfNeeded(cause.cidr)}, not ${cause.address}`
    case 'excepted':
      return `excludes ${quoteIfNeeded(cause.except)}, which contains ${cause.address}`
    case 'no-pod-ip':
      // Such a range has every address, so the unknown address is not the cause.
      return cause.cidr.endsWith('/0')
        ? `selects ${quoteIfNeeded(cause.cidr)}, but the network plugin is assumed not to match pods against ipBlocks`
        : `selects ${quoteIfNeeded(cause.cidr)}, but the pod's address is unknown`
    case 'unknown-address':
      return `the address of ${end.title} is unknown and may be in ${quoteIfNeeded(cause.cidr)}`
    case 'cluster-ip':
      return `${cause.cidr} is the cluster IP of kube-apiserver, which most network plugins never match`
    case 'inside-cluster':
      return `Cilium compares ${hasPlaceholder(cause.cidr) ? 'a CIDR' : quoteIfNeeded(cause.cidr)} only with addresses outside the cluster`
    case 'api-service':
      return 'Cilium compares Service default/kubernetes only with addresses outside the cluster'
    case 'host-network':
      return `selects pods, but ${end.title} uses hostNetwork and counts as its node`
    case 'target':
      return cause.isLookupMissing
        ? `${formatPeerTarget(cause.target)} needs a dns rule, through which Cilium learns its addresses`
        : `${formatPeerTarget(cause.target)} ${formatInclusion(matches)} ${end.title}`
    case 'unknown-cidr':
      return cause.isEncrypted
        ? 'selects a range that is encrypted'
        : 'selects a range that a template or variable sets'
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
  if (peerTarget.type === 'entity') return peerTarget.serviceTitle ?? `the entity ${quoteIfNeeded(peerTarget.name)}`
  return `the name ${quoteIfNeeded(peerTarget.written)}`
}

/** "selects pods with app=api, but the pod has app=web". Only the requirement that fails is named. */
export const formatPodMismatch = (unmet: FailedRequirement): string =>
  formatSelectorMismatch('pods', unmet, `the pod has ${formatActualLabel(unmet)}`)

/** "selects namespace ops, not shop". The labels of a Namespace that is in no file are described as assumed. */
export function formatNamespaceMismatch(unmet: FailedRequirement, end: Endpoint): string {
  const { key, operator, values } = toLabelCondition(unmet)
  if (key === NAMESPACE_NAME_LABEL && end.type === 'pod') {
    const actual = formatUnnamedNamespace(end) ?? formatNamespaceName(end.namespace)
    return operator === 'In' && values.length > 0
      ? `selects ${formatRuleValues(values, 'namespace')}, not ${actual}`
      : formatSelectorMismatch('namespaces', unmet, `the pod is in ${actual}`)
  }
  const isAssumed = end.type === 'pod' && end.isNamespaceAssumed && unmet.had === undefined
  const actual = `the namespace ${isAssumed ? 'is assumed to have' : 'has'} ${formatActualLabel(unmet)}`
  return formatSelectorMismatch('namespaces', unmet, actual)
}

/** Returns "(team=web)" if the request gives the namespace only by its labels. */
function formatUnnamedNamespace(end: Endpoint): string | undefined {
  const labels = end.type === 'pod' && findLabelsOfUnnamedNamespace(end)
  return labels ? formatLabelSet(labels) : undefined
}

function formatSelectorMismatch(objects: 'pods' | 'namespaces', unmet: FailedRequirement, actual: string): string {
  const condition = toLabelCondition(unmet)
  return Object.hasOwn(OPERATOR_WORDS, condition.operator)
    ? `selects ${objects} with ${formatLabelCondition(condition)}, but ${actual}`
    : `selects no ${objects}, because ${quoteIfNeeded(condition.operator)} is not an operator`
}

const toLabelCondition = ({ wanted }: FailedRequirement): LabelCondition =>
  'value' in wanted ? { key: wanted.key, operator: 'In', values: [wanted.value] } : wanted

/** Formats the label that fails a requirement, as a phrase that follows "has". */
function formatActualLabel({ wanted: { key }, had: value, isDropped }: FailedRequirement): string {
  if (isDropped) return `no label ${quoteValue(key)} for Cilium, which ignores it`
  return value === undefined ? `no label ${quoteValue(key)}` : `${quoteIfNeeded(key)}=${quoteIfNeeded(value)}`
}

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
    case 'api-service':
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

/** Checks whether a peer nearly matches, and has the name of the end's namespace as the value of the missing label. */
export const isNearPeerByName = (result: PeerResult, end: Endpoint): boolean =>
  result.cause.type === 'namespace-labels' && isByName(result.cause.unmet, end) && isNearPeer(result, end)

function isNearNamespace(unmet: FailedRequirement, { podSelector }: Peer, end: Endpoint): boolean {
  const asksForPods = podSelector !== undefined && !selectsAll(podSelector)
  return asksForPods ? isNonEmptyMatch(podSelector, 'pod', end) : unmet.only || isByName(unmet, end)
}

const policyNamespace = (name: string): string =>
  `the policy's namespace${name === FILES_NAMESPACE ? '' : ` ${quoteIfNeeded(name)}`}`
