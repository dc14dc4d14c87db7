import { type IpAddress, parseIp } from '../kubernetes/ip.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { readObjectMeta } from '../objects/object-meta.ts'
import type { Labels } from '../objects/selectors.ts'
import { createReader } from '../objects/struct-reader.ts'

export interface ClusterNode {
  object: KubernetesObject
  labels: Labels
  /** Those in status.addresses. */
  addresses: IpAddress[]
}

/** A CiliumCIDRGroup. */
export interface CidrGroup {
  object: KubernetesObject
  name: string
  labels: Labels
  cidrs: string[]
  incomplete: boolean
}

/** undefined if it is not a core Node. */
export function readClusterNode(object: KubernetesObject): ClusterNode | undefined {
  const { kind, apiVersion, root, path } = object
  if (kind !== 'Node' || apiVersion !== 'v1') return undefined
  const reader = createReader(root, path)
  const addresses = reader.struct('status')?.structs('addresses') ?? []
  return {
    object,
    labels: readObjectMeta(reader).labels,
    addresses: addresses.flatMap(address => parseIp(address.text('address')) ?? []),
  }
}

/** undefined if it is another kind. */
export function readCidrGroup(object: KubernetesObject): CidrGroup | undefined {
  const { kind, apiVersion, root, path } = object
  if (kind !== 'CiliumCIDRGroup' || !apiVersion?.startsWith('cilium.io/')) return undefined
  const reader = createReader(root, path)
  const { name, labels } = readObjectMeta(reader)
  const spec = reader.struct('spec')
  return { object, name, labels, cidrs: spec?.texts('externalCIDRs') ?? [], incomplete: spec?.incomplete() ?? false }
}
