import type { KubernetesObject } from '../objects/object.ts'
import { type LabelSelector, readSelector } from '../objects/selectors.ts'
import { readerOf, type StructReader } from '../objects/struct-reader.ts'
import { displayText } from '../yaml/placeholder.ts'
import { NAMESPACE_NAME_LABEL } from './read-namespace.ts'

/**
 * A policy of another engine than NetworkPolicy. Only the pods that it is about are read, because it can allow or deny
 * whatever NetworkPolicies say.
 */
export interface OtherPolicy {
  object: KubernetesObject
  /** "CiliumNetworkPolicy shop/web" */
  title: string
  sides: readonly ('egress' | 'ingress')[]
  /** Its namespace; undefined if it can select pods in all of them. */
  namespace: string | undefined
  /** undefined: all. */
  namespaces: LabelSelector | undefined
  /** undefined: all, or a language that is not evaluated. */
  pods: LabelSelector | undefined
}

type AffectedPods = Partial<Pick<OtherPolicy, 'namespaces' | 'pods'>>

const KINDS: Readonly<
  Record<string, { group: RegExp; isNamespaced: boolean; subjectOf?(spec: StructReader): AffectedPods }>
> = {
  CiliumNetworkPolicy: { group: /^cilium\.io$/, isNamespaced: true, subjectOf: ofCilium },
  CiliumClusterwideNetworkPolicy: { group: /^cilium\.io$/, isNamespaced: false, subjectOf: ofCilium },
  NetworkPolicy: { group: /projectcalico\.org$|^crd\.antrea\.io$/, isNamespaced: true },
  GlobalNetworkPolicy: { group: /projectcalico\.org$/, isNamespaced: false },
  AdminNetworkPolicy: { group: /^policy\.networking\.k8s\.io$/, isNamespaced: false, subjectOf: ofAdmin },
  BaselineAdminNetworkPolicy: { group: /^policy\.networking\.k8s\.io$/, isNamespaced: false, subjectOf: ofAdmin },
  ClusterNetworkPolicy: {
    group: /^policy\.networking\.k8s\.io$|^crd\.antrea\.io$/,
    isNamespaced: false,
    subjectOf: ofAdmin,
  },
}

/** One for each spec; none if it is not a policy of Cilium, Calico or Antrea, or one for cluster administrators. */
export function readOtherPolicy(object: KubernetesObject): OtherPolicy[] {
  const { kind = '', apiVersion = '' } = object
  const known = Object.hasOwn(KINDS, kind) ? KINDS[kind] : undefined
  if (!known?.group.test(apiVersion.split('/')[0] ?? '')) return []
  const own = readerOf(object.root, object.path)
  const metadata = own.struct('metadata')
  const namespace = known.isNamespaced ? metadata?.text('namespace') || 'default' : undefined
  const listed = own.items('specs').map(({ node, path }) => readerOf(node, path))
  const single = own.struct('spec') ?? (listed.length > 0 && !own.incomplete() ? [] : readerOf(undefined, []))
  const title = displayText(`${kind} ${namespace === undefined ? '' : `${namespace}/`}${metadata?.text('name') ?? ''}`)
  // A policy with a nodeSelector is about nodes, not pods.
  return listed
    .concat(single)
    .filter(spec => !spec.given('nodeSelector'))
    .map(spec => ({
      object,
      title,
      sides: sidesOf(spec),
      namespace,
      namespaces: undefined,
      pods: undefined,
      ...known.subjectOf?.(spec),
    }))
}

const SIDES = ['egress', 'ingress'] as const

/** A policy without any rules may isolate its pods on both sides. */
function sidesOf(spec: StructReader): OtherPolicy['sides'] {
  const types = spec.texts('types').map(type => type.toLowerCase())
  const sides = SIDES.filter(
    side =>
      spec.given(side) ||
      spec.given(`${side}Deny`) ||
      types.includes(side) ||
      spec.struct('enableDefaultDeny')?.bool(side),
  )
  return sides.length > 0 && !spec.incomplete() ? sides : SIDES
}

const OF_NAMESPACE = 'io.cilium.k8s.namespace.labels.'

/**
 * Cilium writes the source of a label before its key: "k8s:app". It adds labels for the namespace and its labels, and
 * others that are not evaluated, such as the service account.
 */
function ofCilium(spec: StructReader): AffectedPods {
  const written = spec.struct('endpointSelector')
  if (!written) return {}
  const selector = withKeys(readSelector(written), key => [
    key
      .replace(/^(?:k8s|any)[:.]/, '')
      .replace(/^io\.kubernetes\.pod\.namespace$/, OF_NAMESPACE + NAMESPACE_NAME_LABEL),
  ])
  return {
    namespaces: withKeys(selector, key => (key.startsWith(OF_NAMESPACE) ? [key.slice(OF_NAMESPACE.length)] : [])),
    pods: withKeys(selector, key => (key.startsWith('io.cilium.k8s.') ? [] : [key])),
  }
}

/** The selector with other keys, and without the conditions that get none. */
const withKeys = (selector: LabelSelector, keysFor: (key: string) => string[]): LabelSelector => ({
  ...selector,
  matchLabels: new Map(
    [...selector.matchLabels].flatMap(([old, value]) => keysFor(old).map(key => [key, value] as const)),
  ),
  matchExpressions: selector.matchExpressions.flatMap(one => keysFor(one.key).map(key => ({ ...one, key }))),
})

function ofAdmin(spec: StructReader): AffectedPods {
  const subject = spec.struct('subject')
  const pods = subject?.struct('pods')
  const namespaces = pods?.struct('namespaceSelector') ?? subject?.struct('namespaces')
  const selector = pods?.struct('podSelector')
  return { namespaces: namespaces && readSelector(namespaces), pods: selector && readSelector(selector) }
}
