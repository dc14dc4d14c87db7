import type { KubernetesObject } from '../../../objects/object.ts'
import { readObjectMeta } from '../../../objects/object-meta.ts'
import { readLabelSelector } from '../../../objects/selectors.ts'
import { createReader, type StructReader } from '../../../objects/struct-reader.ts'
import type { Path } from '../../../yaml/path.ts'
import type { MappingNode } from '../../../yaml/tree.ts'
import {
  createEmptySelector,
  type Direction,
  type IPBlock,
  type NetworkPolicy,
  type NetworkPolicyRule,
  type Peer,
  type PolicyPort,
} from './model.ts'

/** The path of the object, and whether all of its text is readable. */
interface PolicyLocation {
  path: Path
  complete: boolean
  /** False if kube-apiserver drops endPort, because its feature gate is off. */
  endPort: boolean
}

/** Reads a policy as the newest kube-apiserver does. */
export const readLatestNetworkPolicy = ({ root, path }: KubernetesObject): NetworkPolicy =>
  readNetworkPolicy(root, { path, complete: true, endPort: true })

/**
 * Parses a NetworkPolicy. In the result, `open` means that a template or unreadable text may hide top-level parts such
 * as rules. `incomplete` also covers unknown parts inside the selector and the rules.
 */
export function readNetworkPolicy(
  root: MappingNode,
  { path, complete, endPort: isEndPortEnabled }: PolicyLocation,
): NetworkPolicy {
  const object = createReader(root, path)
  const spec = object.struct('spec') ?? createReader(undefined, [...path, 'spec'])
  const selector = spec.struct('podSelector')
  const podSelector = selector
    ? readLabelSelector(selector)
    : createEmptySelector([...spec.path, 'podSelector'], spec.incomplete())
  const ingress = readRules(spec, 'Ingress', isEndPortEnabled)
  const egress = readRules(spec, 'Egress', isEndPortEnabled)
  const metadata = readObjectMeta(object)
  const policyTypes = spec.texts('policyTypes')
  const parts = [podSelector, ...ingress, ...egress]
  const hasUnknownFields = !complete || object.incomplete() || spec.incomplete()
  return {
    path,
    metadata,
    podSelector,
    podSelectorGiven: selector !== undefined,
    policyTypes,
    ingress,
    egress,
    open: hasUnknownFields,
    incomplete: hasUnknownFields || parts.some(part => part.incomplete),
  }
}

const readRules = (spec: StructReader, direction: Direction, endPort: boolean): NetworkPolicyRule[] =>
  spec
    .items(direction === 'Ingress' ? 'ingress' : 'egress')
    .map(({ node, path, index }) => readRule(createReader(node, path), direction, index, endPort))

function readRule(
  reader: StructReader,
  direction: Direction,
  index: number,
  isEndPortEnabled: boolean,
): NetworkPolicyRule {
  const peersKey = direction === 'Ingress' ? 'from' : 'to'
  const peers = reader.items(peersKey).map(item => readPeer(createReader(item.node, item.path), item.index))
  const ports = reader
    .items('ports')
    .map(item => readPort(createReader(item.node, item.path), item.index, isEndPortEnabled))
  const mayHaveMoreItems = reader.incomplete()
  return {
    direction,
    index,
    path: reader.path,
    peers,
    peersGiven: reader.given(peersKey),
    ports,
    portsGiven: reader.given('ports'),
    open: mayHaveMoreItems,
    incomplete: mayHaveMoreItems || [...peers, ...ports].some(part => part.incomplete),
  }
}

function readPeer(reader: StructReader, index: number): Peer {
  const selector = (key: string) => {
    const selectorReader = reader.struct(key)
    return selectorReader && readLabelSelector(selectorReader)
  }
  const podSelector = selector('podSelector')
  const namespaceSelector = selector('namespaceSelector')
  const block = reader.struct('ipBlock')
  const ipBlock = block && readBlock(block)
  const parts = [podSelector, namespaceSelector, ipBlock]
  return {
    index,
    path: reader.path,
    podSelector,
    namespaceSelector,
    ipBlock,
    incomplete: reader.incomplete() || parts.some(part => part?.incomplete),
  }
}

function readBlock(reader: StructReader): IPBlock {
  const cidr = reader.text('cidr')
  const except = reader.texts('except')
  return { path: reader.path, cidr, except, incomplete: reader.incomplete() }
}

function readPort(reader: StructReader, index: number, endPort: boolean): PolicyPort {
  const protocol = reader.optionalText('protocol')
  const port = reader.integerOrText('port')
  const last = endPort ? reader.int32('endPort') : undefined
  return { index, path: reader.path, protocol, port, endPort: last, incomplete: reader.incomplete() }
}
