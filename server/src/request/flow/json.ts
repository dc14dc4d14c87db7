/** A flow of `hubble observe -o jsonpb` or of Cilium's exporter (api/v1/flow/flow.proto of Cilium). */
import { isLabelKey, isLabelValue } from '../../kubernetes/names.ts'
import { fieldsIn, isFields, type JsonObject, textIn, textsIn } from '../document/value.ts'
import type { Flow, FlowEnd } from './flow.ts'

/** Nothing allows the packet, or a rule denies it. Old versions only have the numbers. */
const POLICY_REASONS: readonly unknown[] = ['POLICY_DENIED', 'POLICY_DENY', 133, 181]

/** undefined if the value is not a flow. Old versions have no "flow" around the fields. */
export function flowInJson(value: JsonObject): Flow | undefined {
  const flow = isFields(value.flow) ? value.flow : value
  if (!('verdict' in flow && 'source' in flow && 'destination' in flow)) return undefined
  const [protocol = 'TCP'] = Object.keys(fieldsIn(flow, 'l4'))
  const header = fieldsIn(flow.l4, protocol)
  const flags = fieldsIn(header, 'flags')
  return {
    source: readFlowEnd(flow, header, 'source'),
    destination: readFlowEnd(flow, header, 'destination'),
    protocol,
    isReply: flow.is_reply === true || (flags.SYN === true && flags.ACK === true),
    isDroppedByPolicy: flow.verdict === 'DROPPED' && POLICY_REASONS.includes(flow.drop_reason_desc ?? flow.drop_reason),
  }
}

type Side = 'source' | 'destination'

function readFlowEnd(flow: JsonObject, header: JsonObject, side: Side): FlowEnd {
  const endpoint = fieldsIn(flow, side)
  const labels = textsIn(endpoint, 'labels')
  const port = header[`${side}_port`]
  const podName = podNameOf(endpoint)
  return {
    name: podName ?? addressNameOf(flow, side),
    port: typeof port === 'number' ? String(port) : '',
    identities: withPrefix('reserved:', labels),
    podLabels: podName === undefined ? undefined : podLabelsIn(labels),
  }
}

/** Hubble only knows the workloads of the pods on the node that saw the packet. */
function podNameOf(endpoint: JsonObject): string | undefined {
  const namespace = textIn(endpoint, 'namespace')
  const [workload]: unknown[] = Array.isArray(endpoint.workloads) ? endpoint.workloads : []
  const name = isFields(workload)
    ? `${textIn(workload, 'kind')}/${textIn(workload, 'name')}`
    : textIn(endpoint, 'pod_name')
  return namespace === '' || name === '' ? undefined : `${namespace}/${name}`
}

function addressNameOf(flow: JsonObject, side: Side): string {
  const service = fieldsIn(flow, `${side}_service`)
  if (textIn(service, 'name') !== '') return `${textIn(service, 'name')}.${textIn(service, 'namespace')}.svc`
  return textsIn(flow, `${side}_names`)[0] ?? textIn(fieldsIn(flow, 'IP'), side)
}

/** Cilium adds labels for the namespace, the account and the cluster, which the pod itself does not have. */
const ADDED_LABEL = /^io\.(?:cilium\.k8s|kubernetes\.pod)\./

/** undefined if the flow has no labels, so that those in the files are used. */
function podLabelsIn(labels: readonly string[]): Record<string, string> | undefined {
  const pairs = withPrefix('k8s:', labels)
    .map(label => label.split('='))
    .map(([key = '', value = '']) => [key, value] as const)
    .filter(([key, value]) => !ADDED_LABEL.test(key) && isLabelKey(key) && isLabelValue(value))
  return pairs.length > 0 ? Object.fromEntries(pairs) : undefined
}

const withPrefix = (prefix: string, labels: readonly string[]): string[] =>
  labels.filter(label => label.startsWith(prefix)).map(label => label.slice(prefix.length))
