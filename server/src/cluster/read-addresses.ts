import { type IpAddress, parseIp } from '../kubernetes/ip.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { readObjectMeta } from '../objects/object-meta.ts'
import type { Labels } from '../objects/selectors.ts'
import { readerOf } from '../objects/struct-reader.ts'

export interface ClusterNode {
  labels: Labels
  /** Those in status.addresses. */
  addresses: IpAddress[]
}

/** A CiliumCIDRGroup. */
export interface CidrGroup {
  name: string
  labels: Labels
  cidrs: string[]
  incomplete: boolean
}

/** undefined if it is not a core Node. */
export function readNode({ kind, apiVersion, root, path }: KubernetesObject): ClusterNode | undefined {
  if (kind !== 'Node' || apiVersion !== 'v1') return undefined
  const own = readerOf(root, path)
  const addresses = own.struct('status')?.structs('addresses') ?? []
  return { labels: readObjectMeta(own).labels, addresses: addresses.flatMap(one => parseIp(one.text('address')) ?? []) }
}

/** undefined if it is another kind. */
export function readCidrGroup({ kind, apiVersion, root, path }: KubernetesObject): CidrGroup | undefined {
  if (kind !== 'CiliumCIDRGroup' || !apiVersion?.startsWith('cilium.io/')) return undefined
  const own = readerOf(root, path)
  const [{ name, labels }, spec] = [readObjectMeta(own), own.struct('spec')]
  return { name, labels, cidrs: spec?.texts('externalCIDRs') ?? [], incomplete: spec?.incomplete() ?? false }
}
