/** Reads ClusterNetworkPolicy in both versions, AdminNetworkPolicy and BaselineAdminNetworkPolicy into one model. */
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { readObjectMeta } from '../../../../objects/object-meta.ts'
import { type LabelSelector, readLabelSelector, selectsLabels } from '../../../../objects/selectors.ts'
import { createReader, type StructReader } from '../../../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { dependsOnTemplate, holdsOnlyIf } from '../../../contract/truth.ts'
import { quoteValue } from '../../../shared/quoting.ts'
import {
  type Action,
  createEmptySelector,
  createPeer,
  type Direction,
  type NetworkPolicy,
  type NetworkPolicyRule,
  type Peer,
  type PolicyPort,
} from '../model.ts'

type Nodes = ManifestIndex['nodes']

/**
 * Reads a cluster-wide admin policy into the NetworkPolicy model. `extension` has the fields that a NetworkPolicy
 * lacks. Its `when` makes a policy without a subject select no pods, unless a template may fill in the subject.
 */
export function readAdminPolicy({ root, path, kind, document }: KubernetesObject, nodes: Nodes): NetworkPolicy {
  const object = createReader(root, path)
  const spec = object.struct('spec') ?? createReader(undefined, [...path, 'spec'])
  const subject = spec.struct('subject') ?? createReader(undefined, [...spec.path, 'subject'])
  const subjectSelectors = readPods(subject)
  const [ingress = [], egress = []] = (['Ingress', 'Egress'] as const).map(direction =>
    spec.structs(direction.toLowerCase()).map((rule, index) => readRule(rule, direction, index, nodes)),
  )
  const isBaseline = kind === 'BaselineAdminNetworkPolicy' || spec.text('tier') === 'Baseline'
  const priority = spec.int32('priority')
  const mayHaveMoreRules = document.problems.length > 0 || object.incomplete() || spec.incomplete()
  return {
    path,
    metadata: readObjectMeta(object),
    podSelector: subjectSelectors?.podSelector ?? createEmptySelector(subject.path),
    podSelectorGiven: true,
    policyTypes: [],
    ingress,
    egress,
    open: mayHaveMoreRules,
    incomplete:
      mayHaveMoreRules ||
      !subjectSelectors ||
      [...Object.values(subjectSelectors), ...ingress, ...egress].some(part => part.incomplete),
    extension: {
      tier: isBaseline ? 'Baseline' : 'Admin',
      priority,
      namespaceSelector: subjectSelectors?.namespaceSelector,
      when:
        subjectSelectors !== undefined ||
        (subject.incomplete() || spec.incomplete() ? dependsOnTemplate(false) : false),
      isolates: [],
    },
  }
}

/**
 * Reads the `pods` or `namespaces` field of a subject or peer. Without a namespaceSelector, `pods` selects in all
 * namespaces.
 */
function readPods(reader: StructReader): Record<'podSelector' | 'namespaceSelector', LabelSelector> | undefined {
  const pods = reader.struct('pods')
  const namespaces = reader.struct('namespaces')
  const selectorField = pods ?? namespaces
  if (!selectorField) return undefined
  const read = (selector: StructReader | undefined) =>
    selector ? readLabelSelector(selector) : createEmptySelector(selectorField.path, pods?.incomplete())
  return {
    podSelector: read(pods?.struct('podSelector')),
    namespaceSelector: read(pods ? pods.struct('namespaceSelector') : namespaces),
  }
}

const ACTIONS: Readonly<Record<string, Action>> = { Accept: 'Accept', Allow: 'Accept', Deny: 'Deny', Pass: 'Pass' }

/**
 * Reads one rule of an admin policy. A rule with an invalid action never matches (`when` is false). A templated action
 * counts as a Deny that may match.
 */
function readRule(reader: StructReader, direction: Direction, index: number, nodes: Nodes): NetworkPolicyRule {
  const actionText = reader.text('action')
  const name = reader.text('name')
  const action = Object.hasOwn(ACTIONS, actionText) ? ACTIONS[actionText] : undefined
  const peerReaders = reader.structs(direction === 'Ingress' ? 'from' : 'to')
  const peers = peerReaders.flatMap((peer, i) => readPeers(peer, i, action, nodes))
  const ports = [...reader.structs('protocols').map(readProtocol), ...reader.structs('ports').map(readPort)]
  const mayHaveMoreItems = reader.incomplete()
  return {
    direction,
    index,
    path: reader.path,
    peers,
    peersGiven: true,
    ports,
    portsGiven: ports.length > 0,
    open: mayHaveMoreItems,
    incomplete: mayHaveMoreItems || [...peers, ...ports].some(part => part.incomplete),
    ...(action ? { action } : { action: 'Deny', when: hasPlaceholder(actionText) && dependsOnTemplate(false) }),
    ...(name !== '' && { label: `rule ${index + 1} ${quoteValue(name)}` }),
    noMatch: peers.length === 0 && !mayHaveMoreItems ? 'has no peers' : undefined,
  }
}

/** Reads one item of `from` or `to`. Each network and each domain name becomes a separate peer. */
function readPeers(reader: StructReader, index: number, action: Action | undefined, nodes: Nodes): Peer[] {
  const at = (key: string, i: number) => ({ index, path: [...reader.path, key, i] })
  const pods = readPods(reader)
  const nodeSelector = reader.struct('nodes')
  const networks = reader.texts('networks').map((cidr, i) => {
    const place = at('networks', i)
    return createPeer({ ...place, ipBlock: { path: place.path, cidr, except: [], incomplete: hasPlaceholder(cidr) } })
  })
  const domains = reader.texts('domainNames').map((domainName, i) =>
    createPeer({
      ...at('domainNames', i),
      // The wildcard matches one or more labels.
      target: {
        type: 'domain',
        written: domainName,
        pattern: domainName.startsWith('*.') ? `*${domainName}` : domainName,
      },
      when: action === 'Accept' || holdsOnlyIf('the network plugin', `the plugin supports domainNames with ${action}`),
    }),
  )
  const peerBase = { index, path: reader.path, incomplete: reader.incomplete() }
  if (pods) return [createPeer({ ...peerBase, ...pods })]
  if (nodeSelector) return [createPeer({ ...peerBase, target: nodesTarget(readLabelSelector(nodeSelector), nodes) })]
  const addressPeers = [...networks, ...domains]
  return addressPeers.length === 0 || peerBase.incomplete ? [...addressPeers, createPeer(peerBase)] : addressPeers
}

function nodesTarget(selector: LabelSelector, nodes: Nodes): NonNullable<Peer['target']> {
  const isKnown = !selector.incomplete && nodes.some(({ addresses }) => addresses.length > 0)
  const selected = nodes.filter(({ labels }) => selectsLabels(selector, labels))
  return { type: 'nodes', selector, addresses: isKnown ? selected.flatMap(node => node.addresses) : undefined }
}

/** Reads an item of `protocols`. */
function readProtocol(item: StructReader, index: number): PolicyPort {
  const key = ['tcp', 'udp', 'sctp'].find(protocol => item.given(protocol))
  if (key === undefined) return namedPort(item, 'destinationNamedPort', index)
  const protocol = item.struct(key)
  const destination = protocol?.struct('destinationPort')
  const range = destination?.struct('range')
  const port = range?.int32('start') ?? destination?.int32('number') ?? 0
  const endPort = range?.int32('end')
  const incomplete = [item, protocol, destination, range].some(reader => reader?.incomplete())
  return { index, path: item.path, protocol: key.toUpperCase(), port, endPort, incomplete }
}

/** Reads an item of `ports`. */
function readPort(item: StructReader, index: number): PolicyPort {
  const reader = item.struct('portNumber') ?? item.struct('portRange')
  if (!reader) return namedPort(item, 'namedPort', index)
  const port = reader.int32('port') ?? reader.int32('start') ?? 0
  const endPort = reader.int32('end')
  const protocol = reader.optionalText('protocol')
  return { index, path: reader.path, protocol, port, endPort, incomplete: reader.incomplete() }
}

/** Reads a named port. It matches whichever protocol the container port has. */
function namedPort(item: StructReader, key: string, index: number): PolicyPort {
  const port = item.text(key)
  const { path } = item
  return {
    index,
    path,
    protocol: undefined,
    port,
    endPort: undefined,
    incomplete: item.incomplete(),
    isAnyProtocol: true,
  }
}
