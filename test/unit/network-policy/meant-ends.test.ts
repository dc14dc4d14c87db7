import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const pod = (place: string) => {
  const [namespace, name] = place.split('/')
  return `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, namespace: ${namespace}}, spec: {}}`
}
/** A policy that blocks all ingress traffic of a namespace. */
const closed = (namespace: string) =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: ${namespace}}, spec: {podSelector: {}}}`

const ROWS: [request: string, objects: string[], verdict: RegExp][] = [
  ['10.0.0.1 -> db 80', [pod('a/db'), pod('b/db'), closed('a'), closed('b')], /^Denied at ingress/],
  ['10.0.0.1 -> db 80', [pod('a/db'), pod('b/db'), closed('b')], /^Allowed if db is in a/],
  ['10.0.0.1 -> db 80', [pod('a/db'), closed('a'), closed('b')], /^Denied at ingress by a\/deny/],
  ['web -> db 80', [pod('a/web'), pod('b/web'), pod('b/db'), closed('b')], /^Denied at ingress by b\/deny/],
  ['10.0.0.1 -> db 80', [closed('a')], /^Denied if db is in a: at ingress by a\/deny/],
  ['a/web -> db 80', [closed('b'), closed('a')], /^Denied if db is in a: at ingress by a\/deny/],
  ['web -> db 80', [closed('a')], /^Denied if web and db are in a: at ingress by a\/deny/],
  ['10.0.0.1 -> (app=db) 80', [closed('a')], /^Denied if the pod is in a: at ingress by a\/deny/],
  ['b/web -> db.a 80', [closed('a')], /^Denied at ingress by a\/deny/],
  ['b/web -> db.a 80', [closed('c')], /^Allowed: no policy isolates b\/web for egress/],
]

for (const [request, objects, verdict] of ROWS) {
  test(`${request} with ${objects.length} objects: ${verdict.source}`, () => {
    const [answer] = explain([{ uri: 'a.yaml', text: objects.join('\n---\n') }], request)
    assert(answer?.kind === 'network-policy')
    assert.match(answer.verdict, verdict)
    assert.equal(answer.outcome.allowed === 'depends', verdict.source.includes(' if '))
  })
}
