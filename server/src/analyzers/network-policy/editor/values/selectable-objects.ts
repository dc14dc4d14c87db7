import type { Labels } from '../../../../objects/selectors.ts'
import type { Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { namespaceOf } from '../../defaults.ts'
import { namespacesOf } from '../../lookup.ts'
import type { NetworkPolicy, Peer } from '../../model.ts'
import { allRules } from '../../parts.ts'
import type { PolicyContext } from '../../policy-context.ts'
import { ownTitle, workloadTitle } from '../found.ts'

/** An object that a selector may match. */
export interface LabeledObject {
  labels: Labels
  /** "Deployment web", "namespace shop" */
  title: string
}

/** Pods in the namespaces that the selector applies to, or namespaces. */
export function selectableObjects(place: SelectorPlace, target: PolicyContext): LabeledObject[] {
  return place.of === 'namespaces' ? namespaces(target) : pods(place, target)
}

function namespaces({ cluster, lookup }: PolicyContext): LabeledObject[] {
  const names = new Set([...cluster.namespaces.keys(), ...lookup.namespaces])
  return [...names]
    .filter(name => !hasPlaceholder(name))
    .map(name => ({ labels: cluster.namespaceLabels(name), title: `namespace ${name}` }))
}

function pods({ peer }: SelectorPlace, target: PolicyContext): LabeledObject[] {
  const { policy, cluster, lookup } = target
  const selector = peer?.namespaceSelector
  const names = selector ? namespacesOf(selector, lookup, cluster) : [namespaceOf(policy)]
  const title = selector ? workloadTitle : ownTitle
  const found = names.flatMap(name => cluster.workloadsIn(name).map(one => ({ labels: one.labels, title: title(one) })))
  const isDns = selector?.matchLabels.get('kubernetes.io/metadata.name') === 'kube-system'
  return found.length === 0 && isDns ? [CLUSTER_DNS] : found
}

const CLUSTER_DNS: LabeledObject = { labels: new Map([['k8s-app', 'kube-dns']]), title: 'the cluster DNS' }

/** A position inside one of the policy's selectors. */
export interface SelectorPlace {
  of: 'pods' | 'namespaces'
  /** The peer that has the selector; undefined for the policy's own podSelector. */
  peer: Peer | undefined
  /** The path inside the selector: ["matchLabels", "app"]. */
  rest: Path
}

const SELECTORS: Readonly<Record<string, SelectorPlace['of']>> = {
  podSelector: 'pods',
  namespaceSelector: 'namespaces',
}

/** `path` starts at the root of the document. undefined outside selectors. */
export function selectorPlace(policy: NetworkPolicy, path: Path): SelectorPlace | undefined {
  const [spec, section, ...rest] = path.slice(policy.path.length)
  if (spec !== 'spec') return undefined
  if (section === 'podSelector') return { of: 'pods', peer: undefined, rest }
  const [, , , name = '', ...inside] = rest
  const of = Object.hasOwn(SELECTORS, name) ? SELECTORS[name] : undefined
  const peer = peerAt(policy, path)
  return of && peer && { of, peer, rest: inside }
}

const peerAt = (policy: NetworkPolicy, path: Path): Peer | undefined =>
  allRules(policy)
    .flatMap(({ peers }) => peers)
    .find(peer => peer.path.every((step, i) => path[i] === step))
