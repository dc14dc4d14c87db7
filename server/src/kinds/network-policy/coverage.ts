import { isDns1123Label } from '../../kubernetes/names.ts'
import { groupBy } from '../../objects/group-by.ts'
import { isKustomized } from '../../objects/object.ts'
import type { SelectorRequirement } from '../../objects/selectors.ts'
import { folderOf, isSampleFor } from '../../workloads/release.ts'
import type { Workload } from '../../workloads/workload.ts'
import { hasHole } from '../../yaml/hole.ts'
import { once } from '../../yaml/memoize.ts'
import type { RelatedObjects } from '../related-objects.ts'
import { isExclusion } from './covers.ts'
import { isolates } from './defaults.ts'
import { namespaceIn, type PlacedPolicy } from './explain/policies.ts'
import type { Direction, NetworkPolicy } from './model.ts'
import { isFinal, policiesOfWorkload, type Surroundings } from './pod-policies.ts'
import { serversOf } from './sensitive-ports.ts'

/** The workloads of a namespace that certainly no policy isolates, by direction. */
export interface NamespaceCoverage extends Record<Direction, Workload[]> {
  total: number
}

/** The policy at which a namespace is reported. It does not depend on the order of the files. */
export function leadingPolicy(policies: readonly PlacedPolicy[]): PlacedPolicy | undefined {
  const rank = ({ policy, object, title }: PlacedPolicy) =>
    `${isolates(policy, 'Ingress') ? 0 : 1} ${object.uri} ${title}`
  return policies.reduce<PlacedPolicy | undefined>(
    (first, one) => (first && rank(first) <= rank(one) ? first : one),
    undefined,
  )
}

export interface NamespacesWithoutPolicies {
  names(): string[]
  /** Only policies have problems, so the leading policy of this namespace reports them. */
  reportedIn: string | undefined
}

/** Files without a namespace can be applied to any, and a default deny in kube-system stops the cluster's own pods. */
export function namespacesWithoutPolicies(
  around: RelatedObjects,
  withWorkloads: readonly string[],
): NamespacesWithoutPolicies {
  const isNamed = (name: string) => name !== 'default' && !hasHole(name)
  const keys = around.keys()
  const hasMovablePolicy = once(() => around.objects.some(one => one.isMovable && isNamed(namespaceIn(one))))
  const isUncertain = ({ object }: Workload) => object.isMovable || (isKustomized(object) && hasMovablePolicy())
  return {
    // "system" is the placeholder of Kubebuilder, whose policies are for the namespace of an overlay.
    reportedIn: keys.filter(name => isNamed(name) && name !== 'system').sort()[0],
    names() {
      const others = new Set([...keys, 'kube-system'])
      return withWorkloads.filter(
        name =>
          isNamed(name) &&
          isDns1123Label(name) &&
          !others.has(name) &&
          !around.cluster.workloadsIn(name).some(isUncertain),
      )
    },
  }
}

/** Unrelated files without a namespace all count as "default", so there only the folder of the policy counts. */
export function namespaceCoverage(
  { namespace, object }: Pick<PlacedPolicy, 'namespace' | 'object'>,
  around: Surroundings,
): NamespaceCoverage {
  const all = around.cluster
    .workloadsIn(namespace)
    .filter(one =>
      namespace === 'default' ? folderOf(one.object) === folderOf(object) : !isSampleFor(one.object, object),
    )
  const known = all.filter(one => isFinal(one.object) && !isHook(one))
  // Generated install files repeat the workloads.
  const copies = [...groupBy(known, ({ kind, name }) => `${kind} ${name}`).values()]
  const unprotected = (direction: Direction) =>
    copies.flatMap(same => same.find(one => policiesOfWorkload(one, direction, around)?.length === 0) ?? [])
  return { total: copies.length, Ingress: unprotected('Ingress'), Egress: unprotected('Egress') }
}

const canListen = (pod: Workload): boolean => pod.ports.length > 0 || serversOf(pod).length > 0

/** Helm's hooks and tests only run for a moment. */
const isHook = (pod: Workload): boolean => pod.metadata.annotations.has('helm.sh/hook') && !canListen(pod)

/** Nothing connects to a job without ports. */
export const needsPolicy = (pod: Workload, direction: Direction): boolean =>
  direction === 'Egress' || !pod.kind.endsWith('Job') || canListen(pod)

/** The conditions of a policy that is for all pods, except those with certain labels. */
export const optOutsOf = ({ podSelector: { matchLabels, matchExpressions } }: NetworkPolicy): SelectorRequirement[] =>
  matchLabels.size === 0 && matchExpressions.every(isExclusion) ? matchExpressions : []
