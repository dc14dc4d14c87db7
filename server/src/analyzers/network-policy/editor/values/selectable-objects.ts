import type { LabelSelector, Labels } from '../../../../objects/selectors.ts'
import type { Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { ClusterContext } from '../../analysis/policy-context.ts'
import { findSelectedNamespaces } from '../../evaluate/lookup.ts'
import { namespaceOfPolicy } from '../../model/defaults.ts'
import type { NetworkPolicy, Peer } from '../../model/model.ts'
import { allPolicyRules } from '../../model/parts.ts'
import { shortWorkloadTitle, workloadTitle } from '../found.ts'

/** An object that a selector may match. */
export interface LabeledObject {
  labels: Labels
  /** "Deployment web", "namespace shop" */
  title: string
}

/** Pods in the namespaces that the selector applies to, or namespaces. */
export function listSelectableObjects(place: SelectorPlace, context: ClusterContext): LabeledObject[] {
  return place.of === 'namespaces' ? namespaces(context) : pods(place, context)
}

function namespaces({ cluster, lookup }: ClusterContext): LabeledObject[] {
  const names = new Set([...cluster.namespaces.keys(), ...lookup.namespaces])
  return [...names]
    .filter(name => !hasPlaceholder(name))
    .map(name => ({ labels: cluster.namespaceLabels(name), title: `namespace ${name}` }))
}

function pods({ within }: SelectorPlace, { cluster, lookup }: ClusterContext): LabeledObject[] {
  const selector = typeof within === 'string' ? undefined : within
  const names = typeof within === 'string' ? [within] : findSelectedNamespaces(within, lookup, cluster)
  const title = selector ? workloadTitle : shortWorkloadTitle
  const labeledPods = names.flatMap(name =>
    cluster.workloadsIn(name).map(workload => ({ labels: workload.labels, title: title(workload) })),
  )
  const isDns = selector?.matchLabels.get('kubernetes.io/metadata.name') === 'kube-system'
  return labeledPods.length === 0 && isDns ? [CLUSTER_DNS] : labeledPods
}

const CLUSTER_DNS: LabeledObject = { labels: new Map([['k8s-app', 'kube-dns']]), title: 'the cluster DNS' }

/** A position inside one of the policy's selectors. */
export interface SelectorPlace {
  of: 'pods' | 'namespaces'
  /** For pods: their namespace, or the selector of their namespaces. */
  within: string | LabelSelector
  /** The path inside the selector: ["matchLabels", "app"]. */
  rest: Path
}

const SELECTORS: Readonly<Record<string, SelectorPlace['of']>> = {
  podSelector: 'pods',
  namespaceSelector: 'namespaces',
}

/** `path` starts at the root of the document. undefined outside selectors. */
export function findSelectorPlace(policy: NetworkPolicy, path: Path): SelectorPlace | undefined {
  const [spec, section, ...rest] = path.slice(policy.path.length)
  if (spec !== 'spec') return undefined
  if (section === 'podSelector') return { of: 'pods', within: namespaceOfPolicy(policy), rest }
  const [, , , name = '', ...inside] = rest
  const of = Object.hasOwn(SELECTORS, name) ? SELECTORS[name] : undefined
  const peer = peerAt(policy, path)
  return of && peer && { of, within: peer.namespaceSelector ?? namespaceOfPolicy(policy), rest: inside }
}

const peerAt = (policy: NetworkPolicy, path: Path): Peer | undefined =>
  allPolicyRules(policy)
    .flatMap(({ peers }) => peers)
    .find(peer => peer.path.every((step, i) => path[i] === step))
