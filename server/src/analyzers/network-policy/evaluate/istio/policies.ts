/** Finds the policies of Istio that apply to a pod. */

import { memoize, memoizeByObject } from '../../../../base/memoize.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { readClusterHints } from '../../../../cluster/hints/hints.ts'
import { MESH_ROOT_NAMESPACE } from '../../../../cluster/network-policy-kinds.ts'
import { canBecomeText, hasPlaceholder } from '../../../../yaml/placeholder.ts'
import {
  allHold,
  type Condition,
  hasConditions,
  holdsOnlyIf,
  IF_FILLED_IN,
  type Truth,
} from '../../../contract/truth.ts'
import { type MeshPolicy, readMeshPolicy } from '../../model/istio/read.ts'
import { matchPodLabels } from '../doubts.ts'
import { listServicesOfPod, type PodEndpoint } from '../endpoint.ts'
import { GATEWAY_LABEL, toPodPorts } from './enrollment.ts'

export interface AppliedPolicy {
  policy: MeshPolicy
  /** Never false. */
  selects: Truth
}

export interface PodPolicies {
  authorizations: AppliedPolicy[]
  authentications: AppliedPolicy[]
  /** The policies that the pod's waypoint would enforce, or the pod itself if it belongs to a Gateway. */
  targeting: MeshPolicy[]
  /** A label sends the pod's traffic through a waypoint. */
  hasWaypoint: boolean
}

/** Returns undefined if no policy may apply to the pod. */
export const findPodPolicies = (pod: PodEndpoint, cluster: ManifestIndex): PodPolicies | undefined =>
  cluster.meshPolicies.length === 0 ? undefined : cluster.memo(createPolicyFinder)(pod)

function createPolicyFinder(cluster: ManifestIndex): (pod: PodEndpoint) => PodPolicies | undefined {
  // Of two objects with one name, the later one replaces the other.
  const byTitle = new Map(cluster.meshPolicies.map(readMeshPolicy).map(policy => [policy.title, policy]))
  const enforced = [...byTitle.values()].filter(({ action }) => action !== 'AUDIT')
  const byNamespace = [...Map.groupBy(enforced, ({ namespace }) => namespace)]
  const listInScope = memoize((podNamespace: string) =>
    byNamespace.flatMap(([namespace, policies]) => {
      const selects = appliesIn(namespace, podNamespace, cluster)
      return selects === false ? [] : policies.map(policy => ({ policy, selects }))
    }),
  )
  return memoizeByObject((pod: PodEndpoint) => {
    const inScope = listInScope(pod.namespace)
    const openKeys = [...(pod.openKeys ?? []), ...INJECTED_LABELS.filter(key => !pod.labels.has(key))]
    const labeled = { ...pod, openKeys }
    const applied = inScope.flatMap(({ policy, selects: isInScope }) => {
      const selects =
        policy.targets.length === 0 && allHold([isInScope, matchPodLabels(policy.selector, labeled, true)])
      return selects === false ? [] : { policy, selects }
    })
    const waypoint = findWaypointLabel(WAYPOINT_LABEL, pod, cluster)
    const waypointNamespace = findWaypointLabel(`${WAYPOINT_LABEL}-namespace`, pod, cluster)
    const candidates = [...inScope, ...(waypointNamespace === undefined ? [] : listInScope(waypointNamespace))]
    const targeting = candidates
      .map(({ policy }) => policy)
      .filter(policy => isTargeted(pod, policy, waypoint, cluster))
    if (applied.length + targeting.length === 0) return undefined
    return {
      authorizations: applied.filter(({ policy }) => policy.action !== 'MTLS'),
      authentications: applied.filter(({ policy }) => policy.action === 'MTLS'),
      targeting,
      hasWaypoint: waypoint !== undefined && waypoint !== 'none',
    }
  })
}

/** A managed mesh has a root namespace such as aks-istio-system, which no file states. */
function appliesIn(policyNamespace: string, podNamespace: string, cluster: ManifestIndex): Truth {
  if (policyNamespace === podNamespace || policyNamespace === MESH_ROOT_NAMESPACE) return true
  if (hasPlaceholder(policyNamespace)) return canBecomeText(policyNamespace, podNamespace) && IF_FILLED_IN
  const mayBeRoot =
    policyNamespace.endsWith(MESH_ROOT_NAMESPACE) || readClusterHints(cluster).listMeshRoots().includes(policyNamespace)
  return mayBeRoot && holdsOnlyIf("Istio's root namespace", `${policyNamespace} is Istio's root namespace`)
}

/** The injector adds these labels to a pod. */
const INJECTED_LABELS = [
  'service.istio.io/canonical-name',
  'service.istio.io/canonical-revision',
  'security.istio.io/tlsMode',
  'topology.istio.io/network',
]

export const WAYPOINT_LABEL = 'istio.io/use-waypoint'

const findWaypointLabel = (key: string, pod: PodEndpoint, cluster: ManifestIndex): string | undefined =>
  [...listServicesOfPod(pod, cluster).map(({ metadata }) => metadata.labels), pod.labels, pod.namespaceLabels]
    .map(labels => labels.get(key))
    .find(name => name !== undefined)

/** Without a label, `istioctl waypoint apply` may enroll the namespace. */
function isTargeted(pod: PodEndpoint, policy: MeshPolicy, waypoint: string | undefined, cluster: ManifestIndex) {
  return policy.targets.some(({ kind, name }) => {
    if (kind === 'Gateway' && (pod.labels.get(GATEWAY_LABEL) === name || pod.name === `${name}-istio`)) return true
    if (waypoint === 'none' || kind === 'ServiceEntry') return false
    if (kind === 'Service') return pod.name === name || listServicesOfPod(pod, cluster).some(each => each.name === name)
    return kind === 'Gateway' && waypoint !== undefined ? name === waypoint : name.includes('waypoint')
  })
}

/** Lists the DestinationRules that may turn off mTLS for the pod's clients. Without `ports`, they do so for all ports. */
export const listPlaintextRules = (pod: PodEndpoint, cluster: ManifestIndex): { title: string; ports?: number[] }[] =>
  cluster.otherPolicies.flatMap(({ title, plaintext }) => {
    if (!plaintext) return []
    const { host, ports } = plaintext
    const services = listServicesOfPod(pod, cluster)
    const isForPod = (services.length > 0 ? services : [pod])
      .map(({ name }) => `${name}.${pod.namespace}.svc`)
      .some(name => (host.startsWith('*') ? `${name}.cluster.local`.endsWith(host.slice(1)) : host.startsWith(name)))
    if (!isForPod && !hasPlaceholder(host)) return []
    return { title, ...(ports && { ports: toPodPorts(ports, pod, cluster) }) }
  })

export interface MtlsMode {
  mode: string
  policy: MeshPolicy | undefined
  conditions: readonly Condition[]
}

/**
 * Lists the modes that a port can have, as in `ComposePeerAuthentication`. The oldest policy of a level counts, and the files
 * do not show which one that is.
 */
export function listMtlsModes({ authentications }: PodPolicies, pod: PodEndpoint, port: number): MtlsMode[] {
  const modes: MtlsMode[] = []
  const byLevel = Map.groupBy(authentications, ({ policy }) => findLevel(policy, pod))
  for (const level of ['workload', 'namespace', 'mesh'] as const) {
    const policies = byLevel.get(level) ?? []
    const options = policies.flatMap(applied => listModesOfPolicy(applied, level === 'workload' ? port : 0, policies))
    modes.push(...options.filter(({ mode }) => mode !== 'UNSET'))
    if (policies.some(({ selects }) => selects === true) && options.every(({ mode }) => mode !== 'UNSET')) return modes
  }
  return [...modes, { mode: 'PERMISSIVE', policy: undefined, conditions: [] }]
}

/** Istio ignores a selector's policy in the root namespace. */
function findLevel({ namespace, selector }: MeshPolicy, pod: PodEndpoint) {
  const isInRoot = namespace === MESH_ROOT_NAMESPACE || (namespace !== pod.namespace && !hasPlaceholder(namespace))
  if (selector.matchLabels.size > 0) return isInRoot ? 'ignored' : 'workload'
  return isInRoot ? 'mesh' : 'namespace'
}

function listModesOfPolicy({ policy, selects }: AppliedPolicy, port: number, level: readonly AppliedPolicy[]) {
  const { title, modes, unreadPart } = policy
  const conditions = [
    ...(hasConditions(selects) ? selects : []),
    ...(level.length > 1 ? holdsOnlyIf('which PeerAuthentication is the oldest', `${title} is the oldest`) : []),
    ...(unreadPart ? holdsOnlyIf(describeUnreadPolicy(policy), `${title} is STRICT`) : []),
  ]
  const written = [modes.get(String(port)), modes.get('')].find(mode => mode && mode !== 'UNSET') ?? 'UNSET'
  return (unreadPart ? ['STRICT', 'PERMISSIVE', 'UNSET'] : [written]).map(mode => ({ mode, policy, conditions }))
}

export const describeUnreadPolicy = ({ title, unreadPart }: MeshPolicy): string => `${title}, which has ${unreadPart}`
