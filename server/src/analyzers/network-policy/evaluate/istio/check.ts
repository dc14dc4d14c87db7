/**
 * Istio's check at the destination of a TCP connection. It is evaluated for each reading of what the files leave open, such as
 * whether a namespace is in the mesh. A verdict needs all readings to agree.
 * Answers and lists add it to the result of the network policies. Lint rules and the comparison of connections do not see it.
 */

import { readWorkloadAccount } from '../../../../cluster/account-use.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { listWorkloadsWithLabels } from '../../../../cluster/find-workload.ts'
import { formatNamespacedName } from '../../../../objects/applied-to.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { type Condition, holdsOnlyIf } from '../../../contract/truth.ts'
import { ACCOUNT_KEY } from '../../model/cilium/labels.ts'
import { listMeshFields } from '../../model/istio/read.ts'
import type { Verdict } from '../decision.ts'
import type { Endpoint, PodEndpoint } from '../endpoint.ts'
import { locationsOfEndpoint } from '../locations.ts'
import { isSamePod } from '../side-decision.ts'
import { type Authorization, applyAuthorizations, decideAs, leaveOpen } from './authorize.ts'
import type { UnknownEnrollment } from './enrollment.ts'
import {
  bypassesInbound,
  bypassesOutbound,
  findProxy,
  listAnnotatedPorts,
  listDeclaredSidecarPorts,
  listTrafficAnnotations,
  type MeshProxy,
  mayBeGateway,
} from './enrollment.ts'
import type { Identity, MeshConnection } from './match.ts'
import { findPodPolicies, listMtlsModes, listPlaintextRules, type PodPolicies } from './policies.ts'

/** One reading, with its result. */
export interface MeshReading extends Authorization {
  connection: MeshConnection
  /** Why the source has no identity. */
  plaintext: 'outside' | 'without mTLS' | undefined
  /** The facts that distinguish this reading from the others. */
  assumed: readonly Condition[]
}

export interface MeshResult {
  verdict: Verdict
  to: PodEndpoint
  /** The likeliest reading, in which both ends are in the mesh. If no policy decides there, one in which a policy objects. */
  shown: MeshReading
  /** The conditions under which `shown.likely` is the verdict. */
  conditions: readonly Condition[]
}

/** Without a port, the destination's Service forwards to an unknown one. Returns undefined if Istio has no say. */
export function checkMesh(
  source: Endpoint,
  to: Endpoint,
  port: number | undefined,
  cluster: ManifestIndex,
): MeshResult | undefined {
  if (to.type !== 'pod' || !findPodPolicies(to, cluster) || isSamePod(source, to)) return undefined
  const from = findCommonSource(source, cluster)
  const pods = listAnsweringPods(to, cluster)
  const readings = pods.flatMap(pod => {
    const ports = port === undefined ? listDistinctPorts(from, pod, cluster) : [port]
    return ports.flatMap(podPort =>
      listReadings({ from, to: pod, port: podPort, cluster }, [
        ...(pods.length > 1 ? holdsOnlyIf(`which pod of ${to.title} answers`, `${pod.title} answers`) : []),
        ...(ports.length > 1 ? holdsOnlyIf(`the port of ${to.title}`, `it arrives on port ${podPort}`) : []),
      ]),
    )
  })
  const [likeliest] = readings
  if (!likeliest) return undefined
  const objecting = readings.find(({ verdict }) => verdict !== 'allowed')
  const shown = likeliest.cause.policy ? likeliest : (objecting ?? likeliest)
  const isUnanimous = readings.every(({ verdict }) => verdict === shown.verdict)
  const conditions = [...findDecidingFacts(shown, readings), ...shown.conditions]
  return { verdict: isUnanimous ? shown.verdict : 'depends', to, shown, conditions }
}

/** Finds the facts of the shown reading whose opposite gives another verdict. Single facts come before combinations. */
function findDecidingFacts(shown: MeshReading, readings: readonly MeshReading[]): readonly Condition[] {
  const differences = readings
    .filter(({ verdict }) => verdict !== shown.verdict && verdict !== shown.likely)
    .map(({ assumed }) => shown.assumed.filter(fact => !assumed.some(otherFact => otherFact.holds() === fact.holds())))
  const single = differences.filter(facts => facts.length === 1).flat()
  return single.length > 0 ? shown.assumed.filter(fact => single.includes(fact)) : (differences[0] ?? [])
}

/** A source that is named after its Service has the account of that Service's workloads, if they agree. */
function findCommonSource(from: Endpoint, cluster: ManifestIndex): Endpoint {
  const pods = from.type === 'pod' ? listAnsweringPods(from, cluster) : []
  if (pods.length < 2) return from
  const roles = new Set(
    pods.map(pod => describeMeshRole(pod, cluster)).map(({ proxy, account }) => JSON.stringify([proxy, account])),
  )
  return roles.size === 1 && pods[0] ? { ...pods[0], title: from.title } : from
}

/** A Service with several workloads resolves to one end with only the labels of its selector. */
function listAnsweringPods(to: PodEndpoint, cluster: ManifestIndex): PodEndpoint[] {
  const isService = to.unknown && to.labels.size > 0
  const workloads = isService ? listWorkloadsWithLabels(cluster.workloadsIn(to.namespace), to.labels) : []
  if (workloads.length === 0) return [to]
  return workloads.map(workload => {
    const { labels, hostNetwork, namespace, name } = workload
    return { ...to, title: formatNamespacedName(namespace, name), labels, hostNetwork, workload, unknown: false }
  })
}

/** The port that stands for those that nothing names. It is not a valid port. */
export const OTHER_PORT = 0

/** Lists the ports for which the result can differ from that of `OTHER_PORT`, followed by that one. */
export function listDistinctPorts(from: Endpoint, to: PodEndpoint, cluster: ManifestIndex): number[] {
  const named = listAnsweringPods(to, cluster).flatMap(pod => {
    const { authorizations = [], authentications = [] } = findPodPolicies(pod, cluster) ?? {}
    const inRules = authorizations
      .flatMap(({ policy }) => policy.rules.flatMap(listMeshFields))
      .flatMap(({ attribute, values }) => (attribute === 'destination.port' ? values : []))
    const withModes = authentications.flatMap(({ policy }) => [...policy.modes.keys()])
    const inPlaintext = listPlaintextRules(pod, cluster).flatMap(({ ports = [] }) => ports)
    return [...[...inRules, ...withModes].map(Number), ...inPlaintext, ...listAnnotatedPorts(from, pod, cluster)]
  })
  return [...new Set(named.filter(port => Number.isInteger(port) && port > 0 && port < 65536)), OTHER_PORT]
}

interface Ends {
  from: Endpoint
  to: PodEndpoint
  port: number
  cluster: ManifestIndex
}

/** One possibility, and the facts that make it the real one. */
interface Option<T> {
  value: T
  assumed: readonly Condition[]
}

function listReadings(ends: Ends, assumed: readonly Condition[]): MeshReading[] {
  const { from, to, port, cluster } = ends
  const policies = findPodPolicies(to, cluster) ?? NO_POLICIES
  return listProxies(ends).flatMap(({ value: proxies, assumed: enrollment }) => {
    const isKubelet = locationsOfEndpoint(from).every(location => location === 'host')
    const isBypassed = proxies.to === 'sidecar' && bypassesInbound(to, port)
    const connection = { from, port, identity: undefined, isZtunnel: proxies.to === 'ztunnel' }
    const cause = { type: isBypassed ? 'bypassed' : 'no-proxy' } as const
    const unchecked = { ...decideAs('allowed', cause), policies: [], connection, plaintext: undefined }
    const readings =
      proxies.to === 'none' || isBypassed
        ? [{ ...unchecked, assumed: [] }]
        : listTransports(ends, proxies)
            .flatMap(transport => listCheckedReadings(ends, proxies, policies, transport))
            .map(reading => (isKubelet ? { ...reading, assumed: [...NO_PROBE, ...reading.assumed] } : reading))
    // Istio lets the kubelet's health probes pass.
    return [...readings, ...(isKubelet ? [{ ...unchecked, assumed: [] }] : [])].map(reading => ({
      ...reading,
      assumed: [...assumed, ...enrollment, ...reading.assumed],
    }))
  })
}

const NO_POLICIES: PodPolicies = { authorizations: [], authentications: [], targeting: [], hasWaypoint: false }

const NO_PROBE = holdsOnlyIf('whether it is a health probe', 'it is not a health probe')

type Proxies = Record<'from' | 'to', MeshProxy>

/** Two pods whose namespace decides get the same proxy. */
function listProxies({ from, to, cluster }: Ends): Option<Proxies>[] {
  const sourceOptions = listProxyOptions(from, cluster)
  const optsOutByAnnotation = (end: Endpoint) => {
    const proxy = findProxy(end, cluster)
    return typeof proxy !== 'string' && proxy.missing === 'pod label'
  }
  // One version of Istio honors the annotation of both pods, or of neither.
  const areAlike = from.type === 'pod' && from.namespace === to.namespace && [from, to].every(optsOutByAnnotation)
  return listProxyOptions(to, cluster).flatMap(atDestination =>
    sourceOptions.flatMap(atSource => {
      if (areAlike && atSource.value !== atDestination.value) return []
      const findShared = ({ on }: Condition) => atDestination.assumed.find(fact => fact.on === on)
      if (atSource.assumed.some(fact => findShared(fact) && findShared(fact)?.holds() !== fact.holds())) return []
      const assumed = [...atDestination.assumed, ...atSource.assumed.filter(fact => !findShared(fact))]
      return { value: { from: atSource.value, to: atDestination.value }, assumed }
    }),
  )
}

function listProxyOptions(end: Endpoint, cluster: ManifestIndex): Option<MeshProxy>[] {
  const proxy = findProxy(end, cluster)
  const assume = (unknown: UnknownEnrollment, state: string) =>
    holdsOnlyIf(formatEnrollmentFact(unknown), `${unknown.subject} is ${state} the mesh`)
  const options: Option<MeshProxy>[] =
    typeof proxy === 'string'
      ? [{ value: proxy, assumed: [] }]
      : [
          { value: 'sidecar', assumed: assume(proxy, 'in') },
          { value: 'none', assumed: assume(proxy, 'outside') },
        ]
  if (!mayBeGateway(end)) return options
  const assumeGateway = (verb: string) =>
    holdsOnlyIf(`whether ${end.title} is a gateway of Istio`, `${end.title} ${verb} a gateway of Istio`)
  return [
    { value: 'gateway', assumed: assumeGateway('is') },
    ...options.map(({ value, assumed }) => ({ value, assumed: [...assumeGateway('is not'), ...assumed] })),
  ]
}

export const formatEnrollmentFact = ({ subject }: UnknownEnrollment): string => `whether ${subject} is in the mesh`

/** The value is true if the source's proxy does not use Istio's mTLS. Which DestinationRule it picks is not evaluated. */
function listTransports({ to, port, cluster }: Ends, proxies: Proxies): Option<boolean>[] {
  const isEnvoy = proxies.to === 'sidecar' && (proxies.from === 'sidecar' || proxies.from === 'gateway')
  const rule = isEnvoy && listPlaintextRules(to, cluster).find(({ ports }) => ports?.includes(port) ?? true)
  if (!rule) return [{ value: false, assumed: [] }]
  const assume = (verb: string) => holdsOnlyIf(`whether ${rule.title} applies`, `${rule.title} ${verb}`)
  return [
    { value: true, assumed: assume('applies') },
    { value: false, assumed: assume('does not apply') },
  ]
}

function listCheckedReadings(
  { from, to, port, cluster }: Ends,
  proxies: Proxies,
  policies: PodPolicies,
  { value: isPlaintext, assumed }: Option<boolean>,
): MeshReading[] {
  const isZtunnel = proxies.to === 'ztunnel'
  const isOutside = proxies.from === 'none' || (proxies.from === 'sidecar' && bypassesOutbound(from, to, port, cluster))
  const modes = proxies.to === 'gateway' ? [GATEWAY_MODE] : listMtlsModes(policies, to, port)
  const direct = modes.map(({ mode, policy, conditions }): MeshReading => {
    // ztunnel always uses mTLS within the mesh.
    const isDisabled = isPlaintext || (mode === 'DISABLE' && !isZtunnel)
    const withinMesh = isDisabled ? 'without mTLS' : undefined
    const plaintext = isOutside ? 'outside' : withinMesh
    const connection = { from, port, isZtunnel, identity: plaintext ? undefined : readIdentity(from) }
    const authorization =
      mode === 'STRICT' && plaintext && policy
        ? { ...decideAs('denied', { type: 'strict', policy }), policies: [] }
        : applyAuthorizations(policies.authorizations, connection)
    return { ...authorization, connection, plaintext, assumed: [...assumed, ...conditions] }
  })
  const mayUseWaypoint = !isOutside && (policies.hasWaypoint || (isZtunnel && policies.targeting.length > 0))
  const isIndirect = mayUseWaypoint || (proxies.to === 'gateway' && policies.targeting.length > 0)
  return isIndirect ? addWaypoint(direct, to, policies) : direct
}

const GATEWAY_MODE = { mode: 'DISABLE', policy: undefined, conditions: [] }

/** Behind a waypoint, the pod sees the waypoint's identity. The waypoint's own policies are not evaluated. */
function addWaypoint(direct: readonly MeshReading[], to: PodEndpoint, policies: PodPolicies): MeshReading[] {
  const [{ connection: directConnection }] = direct as [MeshReading]
  const identity = { title: `the waypoint of ${to.title}`, namespace: undefined, account: undefined }
  const connection = { ...directConnection, identity }
  const atPod = applyAuthorizations(policies.authorizations, connection)
  const [targeting] = policies.targeting
  const { cause } = atPod
  const findDoubt = () => {
    if (atPod.verdict === 'denied') return undefined
    if (targeting)
      return leaveOpen({ type: 'waypoint', policy: targeting }, `the proxy that enforces ${targeting.title}`)
    const needsIdentity = atPod.verdict === 'depends' && cause.type === 'rule' && cause.policy.action !== 'CUSTOM'
    return (
      needsIdentity && leaveOpen({ type: 'behind-waypoint', policy: cause.policy }, `the identity of ${identity.title}`)
    )
  }
  const doubt = findDoubt()
  const assumed = doubt ? [] : holdsOnlyIf('whether it passes a waypoint', 'it passes the waypoint')
  return [{ ...atPod, ...doubt, connection, plaintext: undefined, assumed }, ...direct]
}

/**
 * A workload that only has the labels of a request says nothing about its account. A list's stand-in for all other pods has
 * an account that no rule names.
 */
export function readIdentity(from: Endpoint): Identity | undefined {
  if (from.type !== 'pod') return undefined
  const { title, namespace, workload, name, labels } = from
  const standIn = labels.get(ACCOUNT_KEY) === '' && labels.size === 1 ? UNNAMED : labels.get(ACCOUNT_KEY)
  const account = workload && name !== undefined ? readWorkloadAccount(workload).account : standIn
  const ifKnown = (text = '') => (text === '' || hasPlaceholder(text) ? undefined : text)
  const isUnnamed = from.hasUnnamedNamespace || from.representsOthers
  return { title, namespace: isUnnamed ? UNNAMED : ifKnown(namespace), account: ifKnown(account) }
}

const UNNAMED = '(other)'

/** Equal for two pods if Istio treats them alike, as sources and as destinations. */
export function describeMeshRole(pod: PodEndpoint, cluster: ManifestIndex) {
  const {
    authorizations = [],
    authentications = [],
    targeting = [],
    hasWaypoint = false,
  } = findPodPolicies(pod, cluster) ?? {}
  const applied = [...authorizations, ...authentications].map(({ policy, selects }) => [policy.title, selects === true])
  return {
    proxy: [findProxy(pod, cluster), listTrafficAnnotations(pod), mayBeGateway(pod)],
    policies: [...applied, ...targeting.map(({ title }) => title), ...(hasWaypoint ? ['waypoint'] : [])],
    ports: applied.length > 0 ? [listDeclaredSidecarPorts(pod), listPlaintextRules(pod, cluster)] : [],
    account: readIdentity(pod)?.account,
  }
}
