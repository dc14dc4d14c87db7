import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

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

function verdictOf(text: string): string {
  const [answer] = explain([{ uri: 'a.yaml', text }], '10.0.0.1 -> web.shop.svc 80')
  assert(answer)
  return answer.verdict
}
