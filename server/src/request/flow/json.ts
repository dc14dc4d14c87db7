/** A flow of `hubble observe -o jsonpb` or of Cilium's exporter (api/v1/flow/flow.proto of Cilium). */
import { CILIUM_NAMESPACE_LABEL_PREFIX, isLabelKey, isLabelValue } from '../../kubernetes/names.ts'
import { isRequestMapping, type JsonObject, readObjectField, readTextField, readTextListField } from '../model/value.ts'
import type { Flow, FlowEnd } from './flow.ts'

/** The drop reasons for default deny and for an explicit deny rule. Old versions report only the numeric codes. */
const POLICY_REASONS: readonly unknown[] = ['POLICY_DENIED', 'POLICY_DENY', 133, 181]

/**
 * Reads a flow from Hubble's JSON output, or returns undefined if the value is not one. Old versions do not wrap the
 * fields in "flow".
 */
export function readJsonFlow(value: JsonObject): Flow | undefined {
  const flow = isRequestMapping(value.flow) ? value.flow : value
  if (!('verdict' in flow && 'source' in flow && 'destination' in flow)) return undefined
  const [protocol = 'TCP'] = Object.keys(readObjectField(flow, 'l4'))
  const header = readObjectField(flow.l4, protocol)
  const flags = readObjectField(header, 'flags')
  return {
    source: readFlowEnd(flow, header, 'source'),
    destination: readFlowEnd(flow, header, 'destination'),
    protocol,
    isReply: flow.is_reply === true || (flags.SYN === true && flags.ACK === true),
    verdict: readVerdict(flow, 'is_reply' in flow || flags.SYN === true),
  }
}

function readVerdict(flow: JsonObject, isDirectionKnown: boolean): Flow['verdict'] {
  if (flow.verdict === 'AUDIT') return 'audited'
  if (flow.verdict === 'DROPPED' && POLICY_REASONS.includes(flow.drop_reason_desc ?? flow.drop_reason)) return 'dropped'
  return isDirectionKnown && (flow.verdict === 'FORWARDED' || flow.verdict === 'REDIRECTED') ? 'forwarded' : undefined
}

type Side = 'source' | 'destination'

function readFlowEnd(flow: JsonObject, header: JsonObject, side: Side): FlowEnd {
  const endpoint = readObjectField(flow, side)
  const labels = readTextListField(endpoint, 'labels')
  const port = header[`${side}_port`]
  const podName = podNameOf(endpoint)
  return {
    name: podName ?? addressNameOf(flow, side),
    port: typeof port === 'number' ? String(port) : '',
    identities: withPrefix('reserved:', labels),
    ...(podName !== undefined && {
      podLabels: parseLabels(withPrefix('k8s:', labels).filter(label => !ADDED_LABEL.test(label))),
      namespaceLabels: parseLabels(withPrefix(`k8s:${CILIUM_NAMESPACE_LABEL_PREFIX}`, labels)),
    }),
  }
}

/**
 * Returns NAMESPACE/KIND/NAME, with NAMESPACE/POD as a fallback. Hubble reports workloads only for pods on the node
 * that saw the packet.
 */
function podNameOf(endpoint: JsonObject): string | undefined {
  const namespace = readTextField(endpoint, 'namespace')
  const [workload]: unknown[] = Array.isArray(endpoint.workloads) ? endpoint.workloads : []
  const name = isRequestMapping(workload)
    ? `${readTextField(workload, 'kind')}/${readTextField(workload, 'name')}`
    : readTextField(endpoint, 'pod_name')
  return namespace === '' || name === '' ? undefined : `${namespace}/${name}`
}

function addressNameOf(flow: JsonObject, side: Side): string {
  const service = readObjectField(flow, `${side}_service`)
  if (readTextField(service, 'name') !== '')
    return `${readTextField(service, 'name')}.${readTextField(service, 'namespace')}.svc`
  return readTextListField(flow, `${side}_names`)[0] ?? readTextField(readObjectField(flow, 'IP'), side)
}

/** Cilium adds labels for the namespace, the account and the cluster, which the pod itself does not have. */
const ADDED_LABEL = /^io\.(?:cilium\.k8s|kubernetes\.pod)\./

/** Parses KEY=VALUE labels. Returns undefined if there are none, so that the labels from the manifests are used. */
function parseLabels(labels: readonly string[]): Record<string, string> | undefined {
  const pairs = labels
    .map(label => label.split('='))
    .map(([key = '', value = '']) => [key, value] as const)
    .filter(([key, value]) => isLabelKey(key) && isLabelValue(value))
  return pairs.length > 0 ? Object.fromEntries(pairs) : undefined
}

const withPrefix = (prefix: string, labels: readonly string[]): string[] =>
  labels.filter(label => label.startsWith(prefix)).map(label => label.slice(prefix.length))
