/** Evaluates a connection again with the opposite of an assumption, to tell whether its verdict rests on it. */
import type { ConnectionOutcome } from '../../../api/explanation.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { listAnd } from '../../../base/wording.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { formatSearchScope } from '../../../cluster/gap.ts'
import { type LabelSelector, type Labels, selectsLabels } from '../../../objects/selectors.ts'
import { formatPortRanges } from '../../port-ranges.ts'
import { quoteIfNeeded } from '../../quoting.ts'
import { addressesOfEndpoint, type Endpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import type { PolicyApi } from '../kinds.ts'
import type { EvaluatedConnection } from './outcome.ts'
import { findRequirementUnmetByPod } from './peer-result.ts'
import type { AdjustPod } from './resolve-ends.ts'
import type { SideResult } from './results.ts'

/** A line for each assumption whose opposite changes the verdict. */
export interface OppositeVerdicts {
  ipBlocks?: string | undefined
  namespaceLabels?: string | undefined
  /** Says that the limit on the labels to try applies. */
  untried?: string | undefined
}

/** Evaluates the same connection with changed pods. */
export type Reevaluate = (adjustPod: AdjustPod) => EvaluatedConnection

/** The verdict with changed pods, if it is another definite one. */
type FindChangedVerdict = (adjustPod: AdjustPod) => string | undefined

/** Words the assumptions that decide a definite answer, in the form of the lines for switches. */
export function describeOppositeVerdicts(
  evaluated: EvaluatedConnection,
  reevaluate: Reevaluate,
  cluster: ManifestCluster,
): OppositeVerdicts {
  const findChangedVerdict: FindChangedVerdict = adjustPod => {
    const { outcome } = reevaluate(adjustPod)
    const isChanged = outcome.allowed !== 'depends' && outcome.allowed !== evaluated.outcome.allowed
    return isChanged ? formatDefiniteOutcome(outcome) : undefined
  }
  const candidates = listLabelCandidates(evaluated)
  const tried = candidates.slice(0, INPUT_LIMITS.alternatives)
  const namespaceLabels = describeLabeledNamespace(tried, findChangedVerdict, cluster)
  const untriedCount = namespaceLabels ? 0 : candidates.length - tried.length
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

/** Words the verdict with a plugin that compares ipBlocks with pods, if it is allowed whatever their addresses are. */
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

/** Labels that a selector wants on a namespace that no file has. */
interface WantedLabels {
  namespace: string
  /** With those that the namespace already has. */
  labels: Labels
  /** "the label metrics=enabled on namespace watch" */
  title: string
}

/** Words the first labels that change the verdict if a namespace that no file has gets them. */
function describeLabeledNamespace(
  candidates: readonly WantedLabels[],
  findChangedVerdict: FindChangedVerdict,
  cluster: ManifestCluster,
): string | undefined {
  for (const { namespace, labels, title } of candidates) {
    const verdict = findChangedVerdict(pod =>
      pod.namespace === namespace && pod.isNamespaceAssumed ? { ...pod, namespaceLabels: labels } : pod,
    )
    if (verdict)
      return `With ${title}: ${verdict} (${quoteIfNeeded(namespace)} is not in ${formatSearchScope(cluster, ['Namespace'])})`
  }
  return undefined
}

/** Lists the labels that are worth another evaluation, each once. */
function listLabelCandidates({ egress, ingress, ports }: EvaluatedConnection): WantedLabels[] {
  const isForAnyPort = ports !== undefined
  const candidates = [egress, ingress].flatMap(side => listWantedLabels(side, isForAnyPort))
  return [...new Map(candidates.map(wanted => [wanted.title, wanted])).values()]
}

/** Lists what the peers of a side want of the other end's namespace, and what cluster-wide policies want of the subject's. */
function listWantedLabels(
  { selectedEnd, otherEnd, policies, others }: SideResult,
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
    ...others().flatMap(({ policy }) => findWantedLabels(policy.extension?.namespaceSelector, selectedEnd) ?? []),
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
