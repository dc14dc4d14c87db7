/** Reads the peers of a Cilium rule (pkg/policy/utils/parserules.go in Cilium 1.20). */

import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { withNameLabel } from '../../../../cluster/read-namespace.ts'
import type { Service } from '../../../../cluster/workload.ts'
import { isApiService } from '../../../../kubernetes/names.ts'
import { readLabelSelector, selectsLabels } from '../../../../objects/selectors.ts'
import type { StructReader } from '../../../../objects/struct-reader.ts'
import { deref } from '../../../../yaml/fields.ts'
import type { Path } from '../../../../yaml/path.ts'
import { displayText, hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { allHold, holdsOnlyIf, IF_FILLED_IN, type Truth } from '../../../contract/truth.ts'
import { quoteValue } from '../../../shared/quoting.ts'
import { createEmptySelector, createPeer, type Peer, type UnknownPart } from '../model.ts'
import { splitEndpointSelector } from './labels.ts'
import { ENTITIES } from './schema.ts'

export interface RuleContext {
  cluster: Pick<ManifestIndex, 'services' | 'cidrGroups'>
  isClusterWide: boolean
  isDeny: boolean
}

type Place = Pick<Peer, 'index' | 'path'>

type ReadList = (rule: StructReader, key: string, context: RuleContext) => Peer[]

const ofTexts =
  (read: (text: string, place: Place) => Peer): ReadList =>
  (rule, key) =>
    rule.items(key).map(({ node, ...place }) => {
      // Avoid `rule.texts`: a templated value would mark the whole rule as incomplete, as if the template could add
      // peers.
      const value = deref(node)
      return read(value?.type === 'scalar' ? value.text : '', place)
    })

const ofStructs =
  (read: (item: StructReader, place: Place, context: RuleContext) => Peer[]): ReadList =>
  (rule, key, context) =>
    rule.structs(key).flatMap((item, index) => read(item, { index, path: item.path }, context))

const AGENT_OPTIONS = 'the options of the Cilium agent'

/** The lists of peers, without their prefix "from" or "to". */
export const PEER_LISTS: Readonly<Record<string, { read: ReadList; isNoneIfEmpty?: true }>> = {
  Endpoints: { read: ofStructs(readEndpoints), isNoneIfEmpty: true },
  Entities: { read: ofTexts(readEntity), isNoneIfEmpty: true },
  CIDR: { read: ofTexts((cidr, place) => block(place, cidr)), isNoneIfEmpty: true },
  CIDRSet: { read: ofStructs(readCidrSet), isNoneIfEmpty: true },
  Nodes: { read: ofStructs(readNodes), isNoneIfEmpty: true },
  FQDNs: { read: ofStructs((item, place) => [domain(place, readFqdnPattern(item))]) },
  Services: { read: ofStructs(readServices) },
  Groups: {
    read: ofStructs((_, at) => [entity(at, 'world', holdsOnlyIf('a cloud group', 'the group has the address'))]),
  },
}

const entity = (place: Place, name: string, when: Truth = true): Peer =>
  createPeer({ ...place, target: { type: 'entity', name }, when })

/** A peer with an unknown field or value may match anyone. */
export function withUnknownPart(peer: Peer, unknownParts: readonly UnknownPart[]): Peer {
  const part = unknownParts.find(unknownPart => isPartInside(unknownPart, peer.path))
  return part ? entity({ index: peer.index, path: peer.path }, 'all', matchUnknownPart(part)) : peer
}

const domain = (place: Place, pattern: string): Peer =>
  createPeer({ ...place, target: { type: 'domain', written: pattern, pattern } })

/** An item of `toFQDNs` or of `rules.dns`. A name has no wildcard, so it is also a pattern. */
export const readFqdnPattern = (item: StructReader): string => item.text('matchName') || item.text('matchPattern')

function block(place: Place, cidr: string, except: string[] = [], incomplete = false): Peer {
  const ipBlock = { path: place.path, cidr, except, incomplete: incomplete || hasPlaceholder(cidr) }
  return createPeer({ ...place, ipBlock, incomplete: ipBlock.incomplete })
}

function readEntity(name: string, place: Place): Peer {
  return hasPlaceholder(name) ? entity(place, 'all', IF_FILLED_IN) : entity(place, name)
}

function readNodes(_: StructReader, place: Place): Peer[] {
  const when = holdsOnlyIf(AGENT_OPTIONS, 'Cilium selects nodes by their labels, and the node has these')
  return [entity(place, 'remote-node', when)]
}

/**
 * Reads an item of fromEndpoints or toEndpoints. In a namespaced policy, the selector defaults to the policy's
 * namespace.
 */
function readEndpoints(item: StructReader, place: Place, { isClusterWide }: RuleContext): Peer[] {
  const selector = splitEndpointSelector(readLabelSelector(item))
  const { podSelector, when, assumesClusterName } = selector
  if (selector.entity !== undefined && !Object.hasOwn(ENTITIES, selector.entity))
    return [entity(place, 'all', matchUnknownPart({ title: `the unknown entity ${quoteValue(selector.entity)}` }))]
  if (selector.entity !== undefined) return [entity(place, selector.entity, when)]
  const { incomplete } = podSelector
  const mayBeAny = isClusterWide || incomplete
  const namespaceSelector =
    selector.namespaceSelector ?? (mayBeAny ? createEmptySelector(item.path, incomplete) : undefined)
  return [createPeer({ ...place, podSelector, namespaceSelector, when, assumesClusterName, incomplete })]
}

/**
 * Reads an item of fromCIDRSet or toCIDRSet, and resolves references to CiliumCIDRGroups. A group that is in no file
 * gives a conditional match.
 */
function readCidrSet(item: StructReader, place: Place, { cluster }: RuleContext): Peer[] {
  const name = item.text('cidrGroupRef')
  const groupSelectorField = item.struct('cidrGroupSelector')
  const except = item.texts('except')
  if (name === '' && !groupSelectorField) return [block(place, item.text('cidr'), except, item.incomplete())]
  const selector = groupSelectorField && readLabelSelector(groupSelectorField)
  const groups = cluster.cidrGroups.filter(cidrGroup =>
    selector ? selectsLabels(selector, cidrGroup.labels) : cidrGroup.name === name,
  )
  const cidrPeers = groups.flatMap(({ cidrs, incomplete }) => cidrs.map(cidr => block(place, cidr, except, incomplete)))
  if (groups.length > 0) return cidrPeers.length > 0 ? cidrPeers : [entity(place, 'none')]
  const title = selector ? 'a selected CiliumCIDRGroup' : `CiliumCIDRGroup ${displayText(name)}`
  return [entity(place, 'world', holdsOnlyIf(`${title}, which is not in these files`, `${title} has the address`))]
}

/**
 * Resolves an item of toServices to the pods that the Services select. An unresolved Service may match any peer: if
 * Cilium finds none, the rule has only ports and matches everyone (cilium#20067).
 */
function readServices(item: StructReader, place: Place, { cluster, isDeny }: RuleContext): Peer[] {
  const reference = item.struct('k8sService') ?? item.struct('k8sServiceSelector')
  const [name = '', namespace = ''] = ['serviceName', 'namespace'].map(key => reference?.text(key))
  const labels = reference?.struct('selector')
  const selector = labels && readLabelSelector(labels)
  const isReferenced = (service: Service) =>
    (namespace === '' || service.namespace === namespace) &&
    (selector ? selectsLabels(selector, service.metadata.labels) : service.name === name)
  const matchingServices = cluster.services.filter(isReferenced)
  const title = selector ? 'a selected Service' : `Service ${displayText(namespace ? `${namespace}/${name}` : name)}`
  // Cilium turns kube-apiserver's addresses into CIDRs, which only match outside the cluster. A deny rule stays
  // uncertain, because it does block the kube-apiserver of a managed cluster.
  const possibleEntity = !isDeny && isApiService(namespace, name) ? 'world' : 'all'
  const unresolvedPeer = unresolvedService(place, title, possibleEntity)
  const when = !isDeny || holdsOnlyIf('the version of Cilium', 'Cilium applies toServices in egressDeny', true)
  const peers = matchingServices.map(service =>
    service.selector.size > 0 ? podsOf(service, place, when) : unresolvedPeer,
  )
  return peers.length > 0 ? peers : [unresolvedPeer]
}

function unresolvedService(place: Place, serviceTitle: string, possibleEntity: string): Peer {
  const when = holdsOnlyIf(`the addresses of ${serviceTitle}`, `${serviceTitle} leads to it`)
  return createPeer({ ...place, target: { type: 'entity', name: possibleEntity, serviceTitle }, when })
}

function podsOf({ namespace, selector, incomplete }: Service, place: Place, when: Truth): Peer {
  const podSelector = { ...createEmptySelector(place.path), matchLabels: selector }
  const namespaceSelector = { ...createEmptySelector(place.path), matchLabels: withNameLabel(namespace) }
  return createPeer({ ...place, podSelector, namespaceSelector, when: allHold([when, !incomplete || IF_FILLED_IN]) })
}

export const needsAuthentication = (rule: StructReader): Truth =>
  !rule.given('authentication') ||
  rule.struct('authentication')?.text('mode') === 'disabled' ||
  holdsOnlyIf(AGENT_OPTIONS, 'the two pods authenticate each other', true)

export const isPartInside = (part: { path: Path }, path: Path): boolean =>
  path.every((step, i) => part.path[i] === step)

export const matchUnknownPart = ({ title }: Pick<UnknownPart, 'title'>): Truth => holdsOnlyIf(title, `${title} matches`)
