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
  ['10.0.0.1 -> db 80', [pod('a/db'), pod('b/db'), closed('a'), closed('b')], /^Denied: .*[Ii]ngress/],
  ['10.0.0.1 -> db 80', [pod('a/db'), pod('b/db'), closed('b')], /^Depends: It is allowed if db is in a/],
  ['10.0.0.1 -> db 80', [pod('a/db'), closed('a'), closed('b')], /^Denied: a\/deny denies all ingress/],
  ['web -> db 80', [pod('a/web'), pod('b/web'), pod('b/db'), closed('b')], /^Denied: b\/deny denies all ingress/],
  [
    '10.0.0.1 -> db 80',
    [closed('a')],
    /^Depends: db is not in these files\. It is denied if db is in a\. a\/deny denies all ingress/,
  ],
  [
    'a/web -> db 80',
    [closed('b'), closed('a')],
    /^Depends: a\/web and db are not in these files\. It is denied if db is in a\. a\/deny denies all ingress/,
  ],
  [
    'web -> db 80',
    [closed('a')],
    /^Depends: web and db are not in these files\. It is denied if web and db are in a\. a\/deny denies all ingress/,
  ],
  [
    '10.0.0.1 -> (app=db) 80',
    [closed('a')],
    /^Depends: It is denied if \(app=db\) is in a\. a\/deny denies all ingress/,
  ],
  ['(app=web) -> (app=db) 80', [closed('a')], /^Depends: It is denied if \(app=web\) and \(app=db\) are in a\./],
  ['b/web -> db.a.svc 80', [closed('a')], /^Denied: a\/deny denies all ingress/],
  [
    'b/web -> db.a 80',
    [closed('a')],
    /^Depends: It is denied if db\.a is in the cluster\. .* It is allowed if db\.a is a host/,
  ],
  ['a/web -> db.a 80', [closed('c')], /^Allowed: .*The answer is the same .* db\.a is a host outside the cluster/],
  ['a/web -> db.de 80', [closed('c')], /^Allowed: .*db\.de is read as a host outside the cluster.*write db\.de\.svc/],
  ['b/web -> db.a 80', [closed('c')], /^Allowed: No policy isolates b\/web for egress/],
]

for (const [request, objects, verdict] of ROWS) {
  test(`${request} with ${objects.length} objects: ${verdict.source}`, () => {
    const [answer] = explain([{ uri: 'a.yaml', text: objects.join('\n---\n') }], request)
    assert(answer?.kind === 'network-policy')
    assert.match(answer.verdict, verdict)
    assert.equal(answer.outcome.allowed === 'depends', verdict.source.includes(' if '))
  })
}
