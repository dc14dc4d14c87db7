import type { Workload } from '../../../cluster/workload.ts'
import { isDns1123Label } from '../../../kubernetes/names.ts'
import { canDifferForPolicies, hasUnknownChanges } from '../../../objects/object.ts'
import type { SelectorRequirement } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { DeployedObjects } from '../../contract/deployed-objects.ts'
import { type IndexedPolicy, OTHER_KINDS } from '../evaluate/policies.ts'
import { isolatesDirection } from '../model/defaults.ts'
import type { Direction, NetworkPolicy } from '../model/model.ts'
import { isExclusion } from './covers.ts'
import { type EvaluationContext, isWorkloadUnprotected } from './pod-policies.ts'
import { listSensitivePorts } from './sensitive-ports.ts'

/** The workloads of a namespace that certainly no policy isolates, by direction. */
export interface NamespaceCoverage extends Record<Direction, Workload[]> {
  total: number
}

/** The policy at which a namespace is reported. It does not depend on the order of the files. */
export const findLeadingPolicy = (policies: readonly IndexedPolicy[]): IndexedPolicy | undefined =>
  firstBy(
    policies,
    ({ policy, object, title }) => `${isolatesDirection(policy, 'Ingress') ? 0 : 1} ${object.uri} ${title}`,
  )

const isNamed = (namespace: string): boolean => namespace !== 'default' && !hasPlaceholder(namespace)

const usesPolicies = (deployed: DeployedObjects): boolean =>
  deployed.keys().some(key => key !== OTHER_KINDS && isNamed(key))

export interface NamespaceWithoutPolicies {
  coverage: NamespaceCoverage
  /** The workload that gets the finding: preferably one with a sensitive port, then one with any port. */
  leading: Workload
}

/**
 * Returns the unprotected workloads of a namespace without policies. Returns undefined if the namespace has or may get
 * policies, or if the project uses none at all.
 */
export function findUnprotectedNamespace(
  namespace: string,
  deployed: DeployedObjects,
  clusterContext: EvaluationContext,
): NamespaceWithoutPolicies | undefined {
  // Files without a namespace can be applied to any.
  if (!isNamed(namespace) || !isDns1123Label(namespace)) return undefined
  if (deployed.partition(namespace).length > 0 || !deployed.memo(usesPolicies)) return undefined
  const coverage = namespaceCoverage(namespace, clusterContext)
  const mostExposedWorkload = firstBy(
    coverage.Ingress.filter(workload => needsPolicy(workload, 'Ingress')),
    workload => `${rankByExposure(workload)} ${workload.object.uri} ${workload.name}`,
  )
  return mostExposedWorkload && { coverage, leading: mostExposedWorkload }
}

/** Returns a sort key that puts the workloads first that need an ingress policy most. */
function rankByExposure(workload: Workload): number {
  if (listSensitivePorts(workload).length > 0) return 0
  return canListen(workload) ? 1 : 2
}

const firstBy = <T>(items: readonly T[], rank: (item: T) => string): T | undefined =>
  items.reduce<T | undefined>((first, item) => (first && rank(first) <= rank(item) ? first : item), undefined)

/** Lists the unprotected workloads of a namespace by direction. Skips Helm hooks, exempt workloads and duplicates. */
export function namespaceCoverage(
  namespace: string,
  clusterContext: EvaluationContext,
  isCounted: (workload: Workload) => boolean = () => true,
): NamespaceCoverage {
  const countedWorkloads = clusterContext.cluster.workloadsIn(namespace).filter(isCounted)
  const checkedWorkloads = countedWorkloads.filter(
    workload => !canDifferForPolicies(workload.object) && !hasUnknownChanges(workload.object) && !isHook(workload),
  )
  // Generated install files repeat the workloads.
  const copiesPerWorkload = [...Map.groupBy(checkedWorkloads, ({ kind, name }) => `${kind} ${name}`).values()]
  const listUnprotected = (direction: Direction) =>
    copiesPerWorkload.flatMap(
      workloadCopies =>
        workloadCopies.find(
          workload => !isExempt(workload) && isWorkloadUnprotected(workload, direction, clusterContext),
        ) ?? [],
    )
  return { total: copiesPerWorkload.length, Ingress: listUnprotected('Ingress'), Egress: listUnprotected('Egress') }
}

const canListen = (pod: Workload): boolean => pod.ports.length > 0

/** Helm's hooks and tests only run for a moment. */
const isHook = (pod: Workload): boolean => pod.metadata.annotations.has('helm.sh/hook') && !canListen(pod)

/** The annotations with which a team tells kube-score, kube-linter and Polaris that a workload needs no policy. */
const isExempt = ({ metadata: { annotations } }: Workload): boolean =>
  annotations.get('kube-score/ignore')?.includes('pod-networkpolicy') ||
  annotations.has('ignore-check.kube-linter.io/non-isolated-pod') ||
  annotations.get('polaris.fairwinds.com/missingNetworkPolicy-exempt') === 'true'

/** Nothing connects to a job without ports. */
export const needsPolicy = (pod: Workload, direction: Direction): boolean =>
  direction === 'Egress' || !pod.kind.endsWith('Job') || canListen(pod)

/** The conditions of a policy that is for all pods, except those with certain labels. */
export const listOptOutConditions = ({
  podSelector: { matchLabels, matchExpressions },
}: NetworkPolicy): SelectorRequirement[] =>
  matchLabels.size === 0 && matchExpressions.every(isExclusion) ? matchExpressions : []
