import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { explain } from '../../../server/src/index.ts'
import { answerTo } from './policy-texts.ts'

const SERVICE =
  '{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}}'
const deployment = (name: string, port: number) =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}, namespace: shop}, spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{ports: [{name: http, containerPort: ${port}}]}]}}}}`
const policy = (port: string) =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web, namespace: shop}, spec: {podSelector: {}, ingress: [{ports: [${port}]}]}}`

const ROWS: [what: string, objects: string[], verdict: RegExp][] = [
  [
    'two workloads with the port',
    [SERVICE, deployment('web', 8080), deployment('canary', 8080)],
    /^Allowed: Ingress rule 1/,
  ],
  [
    'two workloads with different ports',
    [SERVICE, deployment('web', 8080), deployment('canary', 81)],
    /^Depends: It is allowed if the/,
  ],
  ['no workload', [SERVICE], /^Depends: It is allowed if the targetPort of shop\/web is 8080/],
  [
    'no Service',
    [],
    /^Depends: Service shop\/web is not in these files\. It is allowed if the targetPort of shop\/web is 8080\. Ingress rule 1 of shop\/web allows it/,
  ],
]
for (const [what, objects, verdict] of ROWS) {
  test(`the port of a Service, with ${what}`, () => {
    const text = [policy('{port: 8080}'), ...objects].join('\n---\n')
    assert.match(verdictOf(text), verdict)
  })
}

test('a rule with the name of the targetPort allows it, whatever its number is', () =>
  assert.match(verdictOf([policy('{port: http}'), SERVICE].join('\n---\n')), /^Allowed: Ingress rule 1/))

test('a rule for another protocol does not allow it', () =>
  assert.match(verdictOf(policy('{port: 80, protocol: UDP}')), /^Denied/))

describe('A request for a pod, with a port that the pod does not declare', () => {
  const service = (name: string, port: string) =>
    SERVICE.replace('name: web', `name: ${name}`).replace('port: 80, targetPort: http', port)
  const answerWith = (...services: string[]) =>
    answerTo([policy('{port: 8080}'), deployment('web', 8080), ...services].join('\n---\n'), '10.0.0.1 -> shop/web 80')

  test('means the targetPort of the Service that has this port', () => {
    const { outcome, verdict } = answerWith(service('admin', 'port: 81, targetPort: 9090'), SERVICE)
    assert.equal(outcome.allowed, true)
    assert.match(verdict, /80 is a port of Service shop\/web, and policies see the pod's port 8080/)
  })

  test('keeps its port, without a note, if the Service forwards to the same number', () => {
    const { outcome, verdict } = answerWith(service('web', 'port: 80'))
    assert.equal(outcome.allowed, false)
    assert.doesNotMatch(verdict, /is a port of Service/)
  })
})

function verdictOf(text: string): string {
  const [answer] = explain([{ uri: 'a.yaml', text }], '10.0.0.1 -> web.shop.svc 80')
  assert(answer)
  return answer.verdict
}
