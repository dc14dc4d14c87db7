import type { LabelSelector } from '../../objects/selectors.ts'
import type { ManifestCluster } from '../../workloads/cluster.ts'
import { NAMESPACE_NAME_LABEL } from '../../workloads/read-namespace.ts'
import type { Caller, Route, Workload } from '../../workloads/workload.ts'
import { opensPort } from './covers.ts'
import { protocolOf } from './defaults.ts'
import type { PodLookup } from './lookup.ts'
import type { NetworkPolicyRule, Peer } from './model.ts'

/** A port of a pod that requests are sent to. */
export interface CalledPort {
  protocol: string
  number: number
}

export interface CallerContext {
  caller: Caller
  pod: Workload
  port: CalledPort
  /** The port of the Service. */
  servicePort?: number
  /** The caller's pods may be in the pod's namespace. */
  inOwnNamespace: boolean
  lookup: PodLookup
}

/** Whether a rule may allow the caller: usually pods in another namespace, or nodes. */
export function admitsCaller(rule: NetworkPolicyRule, context: CallerContext): boolean {
  if (rule.partial) return true
  if (!opensTo(rule, context)) return false
  return rule.peers.length === 0 || rule.peers.some(peer => mayMeanCaller(peer, context))
}

/** Other rules report the port of a Service, and names that no container has. */
const opensTo = (rule: NetworkPolicyRule, { pod, port: { protocol, number }, servicePort }: CallerContext): boolean =>
  opensPort(rule, protocol, number) ||
  rule.ports.some(one => {
    if (one.partial || one.port === servicePort) return true
    if (typeof one.port !== 'string') return false
    const named = pod.ports.filter(({ name }) => name === one.port)
    return named.length === 0 || (protocolOf(one) === protocol && named.some(own => own.port === number))
  })

function mayMeanCaller(peer: Peer, { caller, pod, inOwnNamespace, lookup }: CallerContext): boolean {
  const { ipBlock, namespaceSelector, podSelector, partial } = peer
  if (partial || ipBlock) return true
  // OpenShift lets a namespaceSelector match traffic that comes through the nodes.
  if (caller === 'outside')
    return [...(namespaceSelector?.matchLabels ?? [])].flat().some(word => word.includes('openshift'))
  if (namespaceSelector && !isOnly(namespaceSelector, pod.namespace)) return true
  return inOwnNamespace || (podSelector !== undefined && meansCaller(LOOKS_LIKE[caller], podSelector, pod, lookup))
}

const isOnly = ({ matchLabels }: LabelSelector, namespace: string): boolean =>
  matchLabels.get(NAMESPACE_NAME_LABEL) === namespace

/** Words in the names and labels of ingress controllers. */
const CONTROLLERS =
  /ingress|traefik|haproxy|contour|envoy|istio|ambassador|emissary|apisix|(?:^|[^a-z])(?:kong|cloudflared)(?:$|[^a-z])/i
/** Words that many other workloads have too. */
const LIKE_CONTROLLERS = /gateway|(?:^|[^a-z])(?:nginx|router|proxy|edge|tunnel|lb|loadbalancer)(?:$|[^a-z])/i

const SCRAPERS = /prom|monitor|observab|telemetry|otel|vmagent|victoria|alloy|grafana-agent|scrap/i

/** Some control planes run in pods, or connect through an agent's pod. */
const LOOKS_LIKE = {
  controller: (word: string) => CONTROLLERS.test(word) || LIKE_CONTROLLERS.test(word),
  prometheus: (word: string) => SCRAPERS.test(word),
  apiServer: (word: string) => /apiserver|konnectivity|tunnel/i.test(word),
}

/** At most this many workloads are checked. */
const ENOUGH = 200

/** A caller can run in the pods' namespace: the selector names one, or matches a workload that looks like one. */
function meansCaller(
  isLike: (word: string) => boolean,
  selector: LabelSelector,
  pod: Workload,
  lookup: PodLookup,
): boolean {
  const values = [...selector.matchLabels.values(), ...selector.matchExpressions.flatMap(one => one.values)]
  if (values.some(isLike)) return true
  return lookup
    .workloads(pod.namespace, selector)
    .slice(0, ENOUGH)
    .some(one => one !== pod && wordsOf(one).some(isLike))
}

export const wordsOf = ({ labels, name }: Workload): string[] => [name, ...labels.values()]

/** The namespaces in which the files have the callers' pods, judged by their names and labels. */
export function callerNamespaces({ workloads, routes }: ManifestCluster) {
  const namespacesOf = (all: readonly { namespace: string }[]) => new Set(all.map(({ namespace }) => namespace))
  const named = (words: RegExp) =>
    workloads.filter(one => !one.hostNetwork && wordsOf(one).some(word => words.test(word)))
  const operated = routes.filter(({ kind }) => kind.startsWith('Prometheus'))
  return {
    controller: namespacesOf(named(CONTROLLERS)),
    prometheus: namespacesOf([...operated, ...named(/^prometheus(?:-server)?$/)]),
  }
}

/** Files without a namespace may be applied to that of Prometheus. */
export function isCallerInNamespace({ caller, gateways }: Route, namespace: string, cluster: ManifestCluster): boolean {
  if (caller === 'apiServer') return namespace === 'kube-system'
  if (caller !== 'prometheus') return gateways?.includes(namespace) ?? false
  return (
    namespace === 'default' || SCRAPERS.test(namespace) || cluster.shared(callerNamespaces).prometheus.has(namespace)
  )
}
