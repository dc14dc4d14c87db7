/**
 * Finds out whether a verdict depends on an assumption, by evaluating the connection again with the opposite
 * assumption.
 */

import type { ConnectionOutcome } from '../../../api/explanation.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { listAnd } from '../../../base/wording.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { formatSearchScope } from '../../../cluster/gap.ts'
import { THIS_INSTALLATION } from '../../../cluster/search-scope.ts'
import { type LabelSelector, type Labels, selectsLabels } from '../../../objects/selectors.ts'
import { formatPortRanges } from '../../shared/port-ranges.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import { isApiServer } from '../evaluate/api-server.ts'
import { addressesOfEndpoint, type Endpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import type { PolicyApi } from '../model/kinds.ts'
import type { EvaluatedConnection } from './outcome.ts'
import { findRequirementUnmetByPod } from './peer-result.ts'
import type { AdjustPod } from './resolve-ends.ts'
import type { SideResult } from './results.ts'

/** A line for each assumption whose opposite changes the verdict. */
export interface OppositeVerdicts {
  ipBlocks?: string | undefined
  namespaceLabels?: string | undefined
  /** A note that some candidate labels were skipped because of the limit. */
  untried?: string | undefined
}

/** Evaluates the same connection with changed pods. */
export type Reevaluate = (adjustPod: AdjustPod) => EvaluatedConnection

/** Reevaluates with adjusted pods. Returns the verdict only if it is definite and differs from the original. */
type FindChangedVerdict = (adjustPod: AdjustPod) => string | undefined

/**
 * Returns notes on the assumptions whose opposite would flip a definite verdict, such as "With a plugin that matches
 * pods against ipBlocks: allowed". It also tries labels that a namespace outside the files could have.
 */
export function describeOppositeVerdicts(
  evaluated: EvaluatedConnection,
  reevaluate: Reevaluate,
  cluster: ManifestIndex,
): OppositeVerdicts {
  const findChangedVerdict: FindChangedVerdict = adjustPod => {
    const { outcome } = reevaluate(adjustPod)
    const isChanged = outcome.allowed !== 'depends' && outcome.allowed !== evaluated.outcome.allowed
    return isChanged ? formatDefiniteOutcome(outcome) : undefined
  }
  const candidates = listLabelCandidates(evaluated)
  const triedCandidates = candidates.slice(0, INPUT_LIMITS.alternatives)
  const namespaceLabels = describeLabeledNamespace(triedCandidates, findChangedVerdict, cluster)
  const untriedCount = namespaceLabels ? 0 : candidates.length - triedCandidates.length
  return {
    ipBlocks: describeMatchingPlugin(evaluated, findChangedVerdict),
    namespaceLabels,
    ...(untriedCount > 0 && { untried: `Not tried: ${untriedCount} more of the labels that a namespace may have` }),
  }
}

function formatDefiniteOutcome({ allowed, ports }: ConnectionOutcome): string {
  if (!allowed) return 'denied'
  return ports ? `allowed on ${formatPortRanges(ports)}` : 'allowed'
}

/**
 * Returns a note if a denied connection would be allowed, for any pod addresses, by a plugin that matches pods against
 * ipBlocks.
 */
function describeMatchingPlugin(
  { outcome }: EvaluatedConnection,
  findChangedVerdict: FindChangedVerdict,
): string | undefined {
  if (outcome.allowed !== false) return undefined
  const verdict = findChangedVerdict(pod => ({
    ...pod,
    mayMatchIpBlocks: !pod.hostNetwork && addressesOfEndpoint(pod).length === 0,
  }))
  return verdict && `With a plugin that matches pods against ipBlocks: ${verdict}`
}

/**
 * Returns a note if Cilium would deny a connection with kube-apiserver or a node. By default, its ipBlocks match no node,
 * and the files rarely show which plugin a cluster has.
 */
export function describeCiliumDenial(
  { outcome, resolvedConnection: { from, to } }: EvaluatedConnection,
  reevaluateWithCilium: () => EvaluatedConnection,
): string[] {
  const node = [from, to].find(end => end.type === 'address' && end.isNode)
  if (!node || outcome.allowed === false || reevaluateWithCilium().outcome.allowed !== false) return []
  const condition = isApiServer(node) ? ', if kube-apiserver runs on a node' : ''
  return [`With Cilium's default options: denied${condition}`]
}

/** Labels that a selector wants on a namespace that no file has. */
interface WantedLabels {
  namespace: string
  /** Includes the namespace's existing labels. */
  labels: Labels
  /** "the label metrics=enabled on namespace watch" */
  title: string
}

/**
 * Returns a note for the first candidate labels that would flip the verdict if a namespace that is in no file had them.
 */
function describeLabeledNamespace(
  candidates: readonly WantedLabels[],
  findChangedVerdict: FindChangedVerdict,
  cluster: ManifestIndex,
): string | undefined {
  for (const { namespace, labels, title } of candidates) {
    const verdict = findChangedVerdict(pod =>
      pod.namespace === namespace && pod.isNamespaceAssumed ? { ...pod, namespaceLabels: labels } : pod,
    )
    if (!verdict) continue
    const isElsewhere = cluster.isInFiles?.({ type: 'Namespace', name: namespace })
    const scope = isElsewhere ? THIS_INSTALLATION : formatSearchScope(cluster, ['Namespace'])
    return `With ${title}: ${verdict} (${quoteIfNeeded(namespace)} is not in ${scope})`
  }
  return undefined
}

/** Lists the labels that are worth another evaluation, each once. */
function listLabelCandidates({ egress, ingress, ports }: EvaluatedConnection): WantedLabels[] {
  const isForAnyPort = ports !== undefined
  const candidates = [egress, ingress].flatMap(side => listWantedLabels(side, isForAnyPort))
  return [...new Map(candidates.map(wanted => [wanted.title, wanted])).values()]
}

/**
 * Lists the missing namespace labels that a side's peers require of the other end, and that cluster-wide policies
 * require of the selected end.
 */
function listWantedLabels(
  { selectedEnd, otherEnd, policies, others: listNonSelectingPolicies }: SideResult,
  isForAnyPort: boolean,
): WantedLabels[] {
  const peers = policies.flatMap(({ indexed, rules }) =>
    rules
      .filter(({ portMatches }) => isForAnyPort || portMatches !== false)
      .flatMap(rule => rule.peers)
      .filter(({ peer }) => hasPodLabels(otherEnd, peer.podSelector, indexed.api)),
  )
  return [
    ...peers.flatMap(({ peer }) => findWantedLabels(peer.namespaceSelector, otherEnd) ?? []),
    ...listNonSelectingPolicies().flatMap(
      ({ policy }) => findWantedLabels(policy.extension?.namespaceSelector, selectedEnd) ?? [],
    ),
  ]
}

const hasPodLabels = (end: Endpoint, selector: LabelSelector | undefined, api: PolicyApi): boolean =>
  end.type === 'pod' && (!selector || !findRequirementUnmetByPod(end, selector, api))

/** Finds the labels whose addition makes a selector match the namespace of an end. */
function findWantedLabels(selector: LabelSelector | undefined, end: Endpoint): WantedLabels | undefined {
  if (!selector || end.type !== 'pod' || !end.isNamespaceAssumed) return undefined
  const missing = listMissingLabels(selector, end)
  const labels = new Map([...end.namespaceLabels, ...missing.map(({ key, value = '' }) => [key, value] as const)])
  if (missing.length === 0 || !selectsLabels(selector, labels)) return undefined
  const noun = missing.length > 1 ? 'labels' : 'label'
  const title = `the ${noun} ${listAnd(missing.map(formatMissingLabel))} on namespace ${quoteIfNeeded(end.namespace)}`
  return { namespace: end.namespace, labels, title }
}

interface MissingLabel {
  key: string
  /** undefined: any value. */
  value: string | undefined
}

/** Lists the labels that a selector requires and a pod's namespace lacks. It never lacks the one with its name. */
function listMissingLabels({ matchLabels, matchExpressions }: LabelSelector, pod: PodEndpoint): MissingLabel[] {
  const required = new Map<string, string | undefined>(matchLabels)
  for (const { key, operator, values } of matchExpressions) {
    if (operator === 'In' || operator === 'Exists') required.set(key, required.get(key) ?? values[0])
  }
  return Array.from(required, ([key, value]) => ({ key, value })).filter(({ key }) => !pod.namespaceLabels.has(key))
}

const formatMissingLabel = ({ key, value }: MissingLabel): string =>
  value === undefined ? quoteIfNeeded(key) : `${quoteIfNeeded(key)}=${quoteIfNeeded(value)}`
