import assert from 'node:assert/strict'
import { type ConnectionOutcome, type Explanation, explain, type TraceStep } from '../../../server/src/index.ts'

/** The one answer about a connection. */
export function answerTo(yaml: string, request: string): Explanation & { outcome: ConnectionOutcome } {
  const [answer, ...others] = explain([{ uri: 'policies.yaml', text: yaml }], request)
  assert(answer?.kind === 'network-policy' && others.length === 0, `There is not exactly one answer to ${request}.`)
  return answer
}

export const outcomeOf = (yaml: string, request: string): ConnectionOutcome => answerTo(yaml, request).outcome

const NAMESPACES = ['shop: {team: sales}', 'lab: {}', 'kube-system: {}'].map(entry => {
  const [name, labels] = entry.split(/: (.*)/)
  return `{apiVersion: v1, kind: Namespace, metadata: {name: ${name}, labels: ${labels}}}`
})

export const pod = (title: string, { labels = '', spec = '', ports = '', status = '' } = {}): string => {
  const [namespace, name] = title.split('/')
  return (
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, namespace: ${namespace}, labels: {app: ${name}, ${labels}}}, ` +
    `spec: {containers: [{name: c, image: i, ports: [${ports}]}], ${spec}}, status: {${status}}}`
  )
}

export const networkPolicy = (spec: string): string =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: plain, namespace: shop}, spec: {${spec}}}`

export const node = (name: string, address: string): string =>
  `{apiVersion: v1, kind: Node, metadata: {name: ${name}, labels: {pool: ${name}}}, ` +
  `status: {addresses: [{type: InternalIP, address: ${address}}]}}`

/** shop/web runs on the node 192.168.0.1. */
const PODS = [
  pod('shop/web', {
    labels: 'pod-template-hash: abc',
    spec: 'serviceAccountName: front',
    status: 'hostIP: 192.168.0.1',
  }),
  pod('shop/db', {
    ports: '{name: sql, containerPort: 5432}, {name: stats, containerPort: 8125, protocol: UDP}',
    status: 'podIP: 10.1.0.5',
  }),
  pod('lab/web'),
  pod('lab/agent', { spec: 'hostNetwork: true' }),
  pod('kube-system/dns'),
]

export const withPods = (...documents: string[]): string => [...NAMESPACES, ...PODS, ...documents].join('\n---\n')

/** The answers by request. A text is a part of what the answer depends on. */
export type Answers = Record<string, boolean | string>

export function assertAnswers(yaml: string, answers: Answers): void {
  for (const [request, expected] of Object.entries(answers)) {
    const { outcome, verdict } = answerTo(yaml, request)
    const message = `${request}: ${verdict}`
    assert.equal(outcome.allowed, typeof expected === 'string' ? 'depends' : expected, message)
    if (typeof expected === 'string')
      assert(outcome.dependsOn.join().includes(expected), `${message} (${outcome.dependsOn})`)
  }
}

/** The steps of the trace, one on each line, without peers and ports. */
export function traceOf(yaml: string, request: string): string[] {
  const lines = ({ label, result, reason, steps = [] }: TraceStep): string[] =>
    /^(?:peer|port) /.test(label) ? [] : [`${result} ${label}: ${reason}`, ...steps.flatMap(lines)]
  return answerTo(yaml, request).trace.flatMap(lines)
}
