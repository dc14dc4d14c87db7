import assert from 'node:assert/strict'
import { it } from 'vitest'
import { openWorkspace } from '../../../server/src/index.ts'
import { denyAll, manifest, service, workload } from '../../support/allow-manifests.ts'

/** The assumption of the answer, or why there is no answer. */
function explain(text: string, error: string): string {
  const answers = openWorkspace([
    { uri: 'a.yaml', text },
    { uri: 'b.yaml', text: '' },
  ]).explain(error)
  return answers.problem?.message ?? answers.map(({ word, assumptions }) => `${word}: ${assumptions}`).join('\n')
}

const SHOP = workload('shop/web') + workload('shop/db') + service('shop/pg', 'db')
const CLOSED = SHOP + denyAll('shop/deny')
const CALLER = manifest('v1', 'Pod', 'shop/job', 'spec: { containers: [{ name: a, args: ["--db=pg:80"] }] }')
const ROLE = manifest('rbac.authorization.k8s.io/v1', 'Role', 'shop/reader', 'rules: []')
const isolate = (app: string) =>
  manifest(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    `shop/${app}`,
    `spec: { podSelector: { matchLabels: { app: ${app} } }, policyTypes: [Egress] }`,
  )
const TIMEOUT = 'dial tcp 10.96.7.19:80: i/o timeout'
const API = 'Get "https://172.20.0.9:443/apis/apps/v1?timeout=32s": dial tcp 172.20.0.9:443: i/o timeout'

it.each([
  ['one workload is cut off from the Service with that port', CLOSED, TIMEOUT, /^Denied: .*shop\/web -> shop\/pg 80/],
  ['several are cut off', CLOSED + workload('blog/web'), TIMEOUT, /Cut off from shop\/pg 80: shop\/web, blog\/web\./],
  ['one of them names the Service', CLOSED + CALLER, TIMEOUT, /^Denied: .*shop\/job -> shop\/pg 80/],
  ['a Role isolates no pod', SHOP + ROLE, TIMEOUT, /does not name its source\. Enter/],
  ['none is cut off', SHOP, TIMEOUT, /does not name its source\. Enter "NAMESPACE\/POD -> shop\/pg 80"/],
  [
    'the address is public',
    SHOP + isolate('web'),
    'dial tcp 192.0.2.7:80: i/o timeout',
    /^Denied: .*shop\/web -> 192\.0\.2\.7 80/,
  ],
  ['the URL has a path of the API', SHOP + isolate('db'), API, /^Denied: .*shop\/db -> kube-apiserver 443/],
  [
    'the address is the first for Services',
    SHOP + isolate('db'),
    'dial tcp 10.43.0.1:443: i/o timeout',
    /-> kube-apiserver 443/,
  ],
  [
    'a name is not resolved',
    SHOP + isolate('web'),
    'dial tcp: lookup example.com: i/o timeout',
    /shop\/web -> kube-system\/kube-dns UDP 53/,
  ],
  [
    'the address is loopback',
    SHOP + isolate('web'),
    'dial tcp [::1]:80: connect: connection refused',
    /^\[::1\] is a loopback address/,
  ],
  ['the kubelet has sent it', SHOP + isolate('web'), `Readiness probe failed: ${TIMEOUT}`, /^The kubelet has sent/],
  [
    'DNS has answered',
    SHOP + isolate('web'),
    'dial tcp: lookup pg on 10.96.0.10:53: no such host',
    /^DNS has answered that pg/,
  ],
  [
    'the resolver is loopback',
    SHOP + isolate('web'),
    'lookup pg on [::1]:53: read: connection refused',
    /^The resolver \[::1\]/,
  ],
  [
    'kubectl is refused',
    SHOP + isolate('db'),
    'The connection to the server 10.0.8.9:443 was refused',
    /-> kube-apiserver 443/,
  ],
])('An error without a source, if %s', (_, text, error, expected) => {
  assert.match(explain(text, error), expected)
})

const REMOTE = manifest(
  'helm.toolkit.fluxcd.io/v2',
  'HelmRelease',
  'shop/web',
  'spec: { chartRef: { kind: OCIRepository, name: web } }',
)
const DROP = 'shop/web:40112 <> shop/db:8080 Policy denied DROPPED (TCP Flags: SYN)'

it.each([
  ['a connection to loopback', SHOP + REMOTE, 'shop/web -> 127.0.0.1 80', /^Allowed/],
  ['a dropped flow that the files deny', CLOSED + REMOTE, DROP, /^Denied/],
  ['a dropped flow of pods that no file has', denyAll('blog/deny'), DROP, /^Denied/],
])('No gap changes the answer to %s', (_, text, request, expected) => {
  assert.match(explain(text, request), expected)
})
