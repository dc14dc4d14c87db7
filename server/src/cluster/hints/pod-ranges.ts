/** Finds the address ranges that the configuration of a cluster gives to its pods. */

import { type Cidr, parseCidr } from '../../kubernetes/cidr.ts'
import type { NamedText } from '../search-scope.ts'
import { readNestedLines, searchText, type TextMatch } from './search.ts'

export interface StatedPodRange {
  cidr: Cidr
  /** "kind.yaml:4" */
  place: string
}

/**
 * The endings of the keys, flags and variables that have a pod range, in any case. "_" also stands for "-", "." or nothing.
 * So "pod_cidr" covers podCIDR, --pod-cidr and CLUSTER_POD_CIDR.
 */
const KEYS = [
  // kind, kubeadm, Talos, kubespray
  'pods?_(?:sub)?nets?',
  // Nodes, kubeadm's flag, k0s, kOps, AKS, GKE, Cilium's cluster pool
  'pods?_(?:network_|subnet_|ipv[46]_|ip_)?(?:cidr|range)s?(?:_(?:list|block|range)s?)?',
  // kube-controller-manager, kube-proxy, k3s, RKE2, GKE
  '(?<!service_)cluster_(?:pool_)?(?:ipv[46]_)?cidrs?(?:_block)?',
  // Calico
  'ipv[46]pool_cidr',
  String.raw`ipPools(?=:\s+-)`,
  String.raw`projectcalico\.org/v\d\s+kind: IPPool\b[^]{0,400}?\bcidr`,
  // Flannel
  String.raw`net-conf\.json[^]{0,100}?"Network`,
  // OpenShift, Cluster API
  String.raw`clusterNetwork(?=:\s+-)`,
  String.raw`pods:\s+cidrBlocks`,
  // A secondary range of Google Cloud
  String.raw`range_name\s*=\s*"[^"\n]{0,60}pods?"\s+ip_cidr_range`,
]

const KEY = new RegExp(`(?:${KEYS.join('|').replaceAll('_', '[-_.]?')})(?![\\w-])`, 'gi')

/** What follows a key if its value starts in the same line. Another flag ends the list. */
const INLINE_VALUE = /^[\s"':=?[{]*(?:\$\{\w+:?[-=])?((?:[\da-f.:]+\/\d+[\s"',]*)+)/i

/** What follows a key if its value is in a block, such as a list, or the default of a Terraform variable. */
const BLOCK_START = /^[\s"':=[]*(?:$|\{|[|>]-?$)/

export const findPodRanges = (file: NamedText): StatedPodRange[] =>
  searchText(file, KEY).flatMap(match =>
    readValue(match)
      .split(/[\s"',[\]{}=]+/)
      .flatMap(word => parseCidr(word) ?? [])
      .filter(({ prefix }) => prefix > 0)
      .map(cidr => ({ cidr, place: match.place })),
  )

function readValue(match: TextMatch): string {
  const lines = readNestedLines({ ...match, after: match.after.replace(/\\\r?\n/g, ' ') })
  const [rest = ''] = lines
  return INLINE_VALUE.exec(rest)?.[1] ?? (BLOCK_START.test(rest) ? lines.join('\n') : '')
}
