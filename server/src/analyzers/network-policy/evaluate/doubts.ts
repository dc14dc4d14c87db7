/**
 * Turns the assumptions about an end into conditions, if the end has `doubtedIn`. Only `explain` and `reach` set that
 * field. Each condition holds as written if the assumption makes it true, so the literal result stays the same.
 */

import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { readClusterHints } from '../../../cluster/hints/hints.ts'
import type { StatedPodRange } from '../../../cluster/hints/pod-ranges.ts'
import { type Cidr, parseCidr } from '../../../kubernetes/cidr.ts'
import { countAddresses, rangesOfCidr } from '../../../kubernetes/ip-ranges.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { type Condition, hasConditions, type Truth } from '../../contract/truth.ts'
import { COMMON_DNS_LABELS } from './dns-pod.ts'
import { type AddressEndpoint, type Endpoint, labeledNamespaceOfPod, type PodEndpoint } from './endpoint.ts'
import { findLabelHint, listRuledOutLabels } from './namespace-hints.ts'
import { matchSelector } from './selector.ts'

/** A condition that an assumption decides. */
interface Doubt extends Condition {
  /** The assumed case: "namespace watch has no labels except its name". */
  assumed: string
  /** A sentence that says how to get a definite answer. */
  advice: string
}

export const isDoubt = (condition: Condition): condition is Doubt => 'advice' in condition

export const withDoubts = <End extends Endpoint>(end: End, cluster: ManifestIndex): End => ({
  ...end,
  doubtedIn: cluster,
})

/** Matches a namespaceSelector. A Namespace that no file has can have further labels, and a script can add labels to any. */
export function matchNamespace(selector: LabelSelector, pod: PodEndpoint, isTemplate: boolean): Truth {
  const namespace = labeledNamespaceOfPod(pod)
  const asAssumed = matchSelector(selector, namespace, isTemplate)
  const { doubtedIn: cluster, isNamespaceAssumed = false } = pod
  if (!cluster || pod.hasUnnamedNamespace || !(isNamespaceAssumed || pod.hasNamespaceManifest)) return asAssumed
  const ruledOut = listRuledOutLabels(selector, pod)
  const openKeys = isNamespaceAssumed ? [] : ruledOut.map(({ key }) => key)
  if (!isNamespaceAssumed && openKeys.length === 0) return asAssumed
  const matches = matchSelector(selector, { ...namespace, unknown: isNamespaceAssumed, openKeys }, isTemplate)
  if (!hasConditions(matches)) return matches
  const hints = ruledOut.flatMap(label => findLabelHint(label, pod, cluster) ?? [])
  if (hints.length < ruledOut.length) return asAssumed
  const { title } = namespace
  const [hint] = hints
  const remedy = isNamespaceAssumed ? `add a manifest for ${title} with its labels` : 'add the label to its manifest'
  return matches.map((condition): Condition | Doubt => ({
    ...condition,
    on: hint ? `${condition.on} (${hint.source})` : condition.on,
    assumed: `${title} has ${isNamespaceAssumed ? 'no labels except its name' : 'only the labels of its manifest'}`,
    advice: `${hint ? `${hint.sentence}. ` : ''}To get a definite answer, ${remedy}`,
  }))
}

/** Matches a podSelector. The DNS pods that no file has may lack the label of the CoreDNS chart. */
export function matchPodLabels(selector: LabelSelector, pod: PodEndpoint, isTemplate: boolean): Truth {
  const matches = matchSelector(selector, pod, isTemplate)
  if (!pod.doubtedIn || !pod.isDnsPortAssumed || hasConditions(matches)) return matches
  if (matches === matchSelector(selector, { ...pod, labels: COMMON_DNS_LABELS }, isTemplate)) return matches
  const assumed = 'the DNS pods have the label app.kubernetes.io/name=coredns'
  return createDoubt(matches, {
    on: 'the labels of the DNS pods',
    assumed,
    holds: matches ? assumed : 'the DNS pods only have the label k8s-app=kube-dns',
    advice: 'With kubeadm, they only have k8s-app=kube-dns. Select that label, or add the DNS pods to the files',
  })
}

const createDoubt = (
  isAsWritten: boolean,
  { holds, ...texts }: Record<'on' | 'holds' | 'assumed' | 'advice', string>,
): Doubt[] => [{ ...texts, holds: () => holds, isAsWritten }]

interface ParsedBlock {
  cidr: Cidr
  except: readonly Cidr[]
}

const PRIVATE_RANGES = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'].flatMap(text => parseCidr(text) ?? [])

const ALL_PRIVATE = countAddresses(PRIVATE_RANGES.flatMap(range => rangesOfCidr(range, [])))

/** The default Service ranges of kubeadm, k3s, kubespray and GKE. Those of other installers are also used for machines. */
const SERVICE_ONLY_RANGES = ['10.96.0.0/12', '10.43.0.0/16', '10.233.0.0/18', '34.118.224.0/20']

/** Installers avoid this range for pods. Many policies have it from the Kubernetes documentation. */
const DOCKER_BRIDGE = '172.17.0.0/16'

/** The longest prefix of a pod network. A narrower block is for machines. */
const POD_NETWORK_PREFIX = { 4: 20, 6: 64 }

/** The part of the pod network that one node usually gets. */
const NODE_RANGE_PREFIX = { 4: 24, 6: 64 }

/** Whether a network is too narrow to stand for the pods of a range. */
export const isForMachines = ({ family, prefix }: Cidr, podRange: Cidr): boolean =>
  prefix > Math.max(POD_NETWORK_PREFIX[family], podRange.prefix)

const countPrivate = ({ cidr, except }: ParsedBlock): bigint =>
  countAddresses(rangesOfCidr(cidr, except)) - countAddresses(rangesOfCidr(cidr, [...except, ...PRIVATE_RANGES]))

/** Whether a block can contain the pod network. A wide exception in 10.0.0.0/8 is taken to be that network. */
export function mayContainPods(block: ParsedBlock): boolean {
  const { cidr, except } = block
  const isWide = ({ prefix }: Cidr) => prefix <= POD_NETWORK_PREFIX[4]
  if (cidr.family !== 4 || !isWide(cidr) || [...SERVICE_ONLY_RANGES, DOCKER_BRIDGE].includes(cidr.text)) return false
  if (except.some(range => isWide(range) && range.text.startsWith('10.'))) return false
  // Few lists of exceptions have 100.64.0.0/10, so it only counts if the block names it.
  return countPrivate(block) > 0n || (cidr.prefix > 0 && /^100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])\./.test(cidr.text))
}

/** Finds a pod range of the files that a block has a part of. A block for a few hosts is not worth the search. */
function findPodRangeInBlock({ cidr, except }: ParsedBlock, { doubtedIn }: PodEndpoint): StatedPodRange | undefined {
  if (!doubtedIn || cidr.prefix > NODE_RANGE_PREFIX[cidr.family]) return undefined
  const overlaps = (range: Cidr) =>
    rangesOfCidr(cidr, except).some(
      ({ family, first, last }) => family === range.family && first <= range.last && range.first <= last,
    )
  return readClusterHints(doubtedIn)
    .listPodRanges()
    .find(range => overlaps(range.cidr) && !isForMachines(cidr, range.cidr))
}

/** Makes an ipBlock's result for a pod conditional. The API of an admin policy defines that its networks match pods. */
export function doubtPodInBlock(matches: boolean, block: ParsedBlock, pod: PodEndpoint, isAdmin: boolean): Truth {
  const isAddressKnown = pod.podIPs.length > 0
  if (pod.hostNetwork || (isAddressKnown && isAdmin)) return matches
  if (!matches && isAddressKnown) return false
  const isPlausible = matches || mayContainPods(block)
  const podRange = isPlausible ? undefined : findPodRangeInBlock(block, pod)
  if (!isPlausible && !podRange) return false
  if (matches && pod.serviceIPs.length > 0 && !isAddressKnown) return doubtServiceAddress()
  const byPlugin = 'the network plugin matches pods against ipBlocks'
  const inBlock = `the pod's address is in ${block.cidr.text}${block.except.length > 0 ? ' and not excluded' : ''}`
  const isAddressCertain = matches || (block.cidr.prefix === 0 && countPrivate(block) === ALL_PRIVATE)
  const evidence = podRange ? `The pod range of ${podRange.place} overlaps ${block.cidr.text}. ` : ''
  const advice = `${evidence}To get a definite answer, select the pods by their labels`
  if (isAdmin)
    return createDoubt(false, {
      on: "the pod's address",
      holds: inBlock,
      assumed: `the pod's address is outside ${block.cidr.text}`,
      advice,
    })
  return createDoubt(matches, {
    on: 'whether an ipBlock matches pods',
    holds: isAddressCertain ? byPlugin : `${byPlugin}, and ${inBlock}`,
    assumed: matches ? byPlugin : 'no ipBlock matches the pod',
    advice: matches || podRange ? advice : `${advice}, or exclude the private ranges from the ipBlock`,
  })
}

function doubtServiceAddress(): Doubt[] {
  const assumed = "the network plugin compares ipBlocks with a Service's address"
  return createDoubt(true, {
    on: "whether an ipBlock matches a Service's address",
    holds: assumed,
    assumed,
    advice:
      "Most plugins compare them with the pod's address. To get a definite answer, select the pods by their labels",
  })
}

/** Makes an ipBlock's result conditional for an address in the Service range, and for a host with a private name. */
export function doubtAddressInBlock(matches: boolean, block: ParsedBlock, end: AddressEndpoint): Truth {
  const { cidr } = block
  if (end.ip && matches && SERVICE_ONLY_RANGES.includes(cidr.text)) return doubtServiceAddress()
  if (!end.hasPrivateName || countPrivate(block) === (matches ? ALL_PRIVATE : 0n)) return matches
  const assumed = `${end.title} has a public address`
  return createDoubt(matches, {
    on: `the address of ${end.title}`,
    holds: matches ? assumed : `${cidr.text} contains the address of ${end.title}`,
    assumed,
    advice: 'Such a name usually has a private address. To get a definite answer, ask with the address',
  })
}
