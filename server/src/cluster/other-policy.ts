import type { KubernetesObject } from '../objects/object.ts'
import { createReader, type StructReader } from '../objects/struct-reader.ts'
import { displayText } from '../yaml/placeholder.ts'
import { CLUSTER_WIDE_KINDS, hasUnknownVersion } from './network-policy-kinds.ts'

/**
 * A Calico or Antrea policy, or a policy with an unknown API version. It is not evaluated, and can override any verdict
 * of the other policies.
 */
export interface OtherPolicy {
  object: KubernetesObject
  /** "GlobalNetworkPolicy default-deny" */
  title: string
  sides: readonly ('egress' | 'ingress')[]
  /** Its namespace; undefined if it can select pods in all of them. */
  namespace: string | undefined
}

const KINDS: Readonly<Record<string, { group: RegExp; isNamespaced: boolean }>> = {
  NetworkPolicy: { group: /projectcalico\.org$|^crd\.antrea\.io$/, isNamespaced: true },
  GlobalNetworkPolicy: { group: /projectcalico\.org$/, isNamespaced: false },
  ClusterNetworkPolicy: { group: /^crd\.antrea\.io$/, isNamespaced: false },
}

/**
 * Reads a network policy that cannot be evaluated: of Calico or Antrea, or with an unknown API version. Returns
 * undefined for other objects. `sides` are the directions that it may affect.
 */
export function readOtherPolicy(object: KubernetesObject): OtherPolicy | undefined {
  const { kind = '', apiVersion = '' } = object
  if (hasUnknownVersion(object)) {
    const { title, namespace } = identify(object, !CLUSTER_WIDE_KINDS.includes(kind))
    return { object, title: `${title} of ${apiVersion}`, namespace, sides: SIDES }
  }
  const kindInfo = Object.hasOwn(KINDS, kind) ? KINDS[kind] : undefined
  if (!kindInfo?.group.test(apiVersion.split('/')[0] ?? '')) return undefined
  const spec = createReader(object.root, object.path).struct('spec') ?? createReader(undefined, [])
  return { object, ...identify(object, kindInfo.isNamespaced), sides: sidesOf(spec) }
}

function identify(
  { kind, root, path }: KubernetesObject,
  isNamespaced: boolean,
): Pick<OtherPolicy, 'title' | 'namespace'> {
  const metadata = createReader(root, path).struct('metadata')
  const namespace = isNamespaced ? metadata?.text('namespace') || 'default' : undefined
  const title = displayText(`${kind} ${namespace === undefined ? '' : `${namespace}/`}${metadata?.text('name') ?? ''}`)
  return { title, namespace }
}

const SIDES = ['egress', 'ingress'] as const

/** A policy without any rules may isolate its pods on both sides. */
function sidesOf(spec: StructReader): OtherPolicy['sides'] {
  const types = spec.texts('types').map(type => type.toLowerCase())
  const sides = SIDES.filter(side => spec.given(side) || types.includes(side))
  return sides.length > 0 && !spec.incomplete() ? sides : SIDES
}
