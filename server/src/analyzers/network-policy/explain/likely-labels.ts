/**
 * Picks example labels for pods that no file defines, so that a "depends" answer starts with the rule that the user asks about.
 * For `frontend -> db 6379` and a single policy, it explains the case in which frontend has role=frontend and db has role=db.
 * This heuristic only chooses the case that is explained. The verdict stays "depends".
 */

import type { Connection, End } from '../../../api/request.ts'
import { isGapNamed } from '../../../cluster/gap.ts'
import type { Labels } from '../../../objects/selectors.ts'
import { findLabelsOfUnnamedNamespace, type PodEndpoint } from '../evaluate/endpoint.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { listPodsByLabelValue, listRequiredLabels } from '../evaluate/policy-places.ts'
import type { Peer } from '../model/model.ts'
import type { EvaluatedConnection } from './outcome.ts'
import { formatLabels } from './resolve-ends.ts'
import type { SideResult } from './results.ts'

/** A connection whose unknown pods have example labels. */
interface LabeledConnection {
  connection: Connection
  /** One for each labeled end: "default/db has role=db". A denial says "has only", because a further label may be admitted. */
  formatConditions(isDenied: boolean): string[]
}

type EndName = 'from' | 'to'

/** An end that has a name, but no workload in the files. */
interface UnknownPod {
  end: EndName
  name: string
  pod: PodEndpoint
}

/** The labels of a pod, or of a namespace if the end names a namespace. */
type ExampleLabels = { podLabels: Labels } | { namespaceLabels: Labels }

type LabelsByEnd = Partial<Record<EndName, ExampleLabels>>

/**
 * Assigns example labels to the unknown pods of a connection. Returns undefined if both ends are known, or the policies
 * suggest no labels.
 */
export function withLikelyLabels(
  connection: Connection,
  evaluated: EvaluatedConnection,
): LabeledConnection | undefined {
  const unknownPods = listUnknownPods(connection, evaluated)
  if (unknownPods.length === 0) return undefined
  // The pods of a release hardly have the labels of another application.
  const { gaps } = evaluated.egress.context.cluster
  const areReleases = unknownPods.every(({ pod }) => gaps.some(gap => isGapNamed(gap, pod)))
  const labelsByEnd =
    findLabelsByName(unknownPods, evaluated) ?? (areReleases ? {} : findLabelsOfAllowingRule(evaluated))
  if (!labelsByEnd) return undefined
  const labelsOf = ({ end }: UnknownPod) => labelsByEnd[end] ?? { podLabels: new Map() }
  const labeledEnds = unknownPods.map(pod => [pod.end, toLabeledEnd(pod, labelsOf(pod))] as const)
  return {
    connection: { ...connection, ...Object.fromEntries(labeledEnds) },
    formatConditions: isDenied => unknownPods.map(pod => formatCondition(pod, labelsOf(pod), isDenied)),
  }
}

function listUnknownPods(connection: Connection, { resolvedConnection }: EvaluatedConnection): UnknownPod[] {
  return (['from', 'to'] as const).flatMap(end => {
    const written = connection[end]
    const pod = resolvedConnection[end]
    // The pods of a Service are unknown too, but they have the labels of its selector.
    const isUnknownPod = pod.type === 'pod' && pod.unknown && pod.labels.size === 0 && pod.targetPort === undefined
    return isUnknownPod && written.type === 'pod' ? [{ end, name: written.podName, pod }] : []
  })
}

/** Matches each name with a label value in a selector, or with the name of a policy. Returns undefined if no name matches. */
function findLabelsByName(
  pods: readonly UnknownPod[],
  { egress, ingress }: EvaluatedConnection,
): LabelsByEnd | undefined {
  const policies = [...ingress.policies, ...egress.policies].map(({ indexed }) => indexed)
  const matches = pods.flatMap(({ end, name }) => {
    const labels = findLabelsNamed(name, policies)
    return labels ? [[end, labels] as const] : []
  })
  return matches.length > 0 ? Object.fromEntries(matches) : undefined
}

/**
 * Guesses the labels of a pod that is in no file from its name. For "web", it tries a podSelector with that value
 * (app=web), then the podSelector of a policy named "web", then a namespaceSelector with that value.
 */
function findLabelsNamed(name: string, policies: readonly IndexedPolicy[]): ExampleLabels | undefined {
  const peers = policies.flatMap(({ policy }) => [...policy.ingress, ...policy.egress].flatMap(rule => rule.peers))
  const hasName = (labels: Labels) => [...labels.values()].includes(name)
  const sameNamePolicies = policies.filter(({ policy }) => policy.metadata.name === name)
  const podLabels =
    listPodsByLabelValue(name, policies)[0]?.labels ??
    sameNamePolicies.map(({ policy }) => listRequiredLabels(policy.podSelector)).find(labels => labels.size > 0)
  if (podLabels) return { podLabels }
  const namespaceLabels = peers.map(peer => listRequiredLabels(peer.namespaceSelector)).find(hasName)
  return namespaceLabels && { namespaceLabels }
}

/**
 * Takes the labels from the rule that can allow the connection. This is only needed if the other side would lead the answer with
 * a denial that requires an unlikely label, such as a client with the label of the database.
 */
function findLabelsOfAllowingRule({ egress, ingress }: EvaluatedConnection): LabelsByEnd | undefined {
  if (mayAllow(ingress) && mayDenyUnknownPod(egress)) return readLabelsOfRule(ingress, 'to', 'from')
  if (mayAllow(egress) && mayDenyUnknownPod(ingress)) return readLabelsOfRule(egress, 'from', 'to')
  return undefined
}

const mayAllow = ({ likely, policies }: SideResult): boolean =>
  likely === 'allowed' && policies.some(({ allows }) => allows !== false)

const mayDenyUnknownPod = ({ verdict, likely, selectedEnd }: SideResult): boolean =>
  verdict === 'depends' && likely === 'denied' && selectedEnd.type === 'pod' && selectedEnd.unknown

function readLabelsOfRule({ policies }: SideResult, selected: EndName, peerEnd: EndName): LabelsByEnd {
  const policy = policies.find(({ allows }) => allows !== false)
  const rule = policy?.rules.find(({ matches }) => matches !== false)
  const peer: Peer | undefined = rule?.peers.find(({ matches }) => matches !== false)?.peer
  return {
    [selected]: { podLabels: listRequiredLabels(policy?.indexed.policy.podSelector) },
    [peerEnd]: { podLabels: listRequiredLabels(peer?.podSelector) },
  }
}

function toLabeledEnd({ name, pod }: UnknownPod, labels: ExampleLabels): End {
  if ('podLabels' in labels)
    return {
      type: 'pod',
      namespace: pod.namespace,
      hasUnnamedNamespace: pod.hasUnnamedNamespace,
      podName: name,
      podLabels: Object.fromEntries(labels.podLabels),
      namespaceLabels: findLabelsOfUnnamedNamespace(pod),
    }
  return {
    type: 'selector',
    namespace: name,
    podLabels: {},
    namespaceLabels: Object.fromEntries(labels.namespaceLabels),
  }
}

function formatCondition({ name, pod }: UnknownPod, labels: ExampleLabels, isDenied: boolean): string {
  if ('namespaceLabels' in labels) return `${name} is a namespace with ${formatLabels(labels.namespaceLabels)}`
  if (labels.podLabels.size === 0) return `${pod.title} has none of the selected labels`
  return `${pod.title} ${isDenied ? 'has only' : 'has'} ${formatLabels(labels.podLabels)}`
}
