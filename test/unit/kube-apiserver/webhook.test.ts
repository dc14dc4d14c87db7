import assert from 'node:assert/strict'
import { it } from 'vitest'
import {
  apiServerExample,
  POLICY_FLAG,
  WEBHOOK_FLAG,
} from '../../../server/src/analyzers/kube-apiserver/rules/examples.ts'
import { check } from '../../../server/src/index.ts'

const CONFIG = `apiVersion: v1
kind: Config
clusters: [{ name: a, cluster: { server: "https://x" } }]
contexts: [{ name: c, context: { cluster: a, user: u } }]
current-context: c
`

/** A change of the kubeconfig, and the place of the problem if kube-apiserver 1.34.3 then does not start. */
const CHANGES: [from: string, to: string, path?: string][] = [
  ['', ''],
  ['https://x', '$COLLECTOR/events'],
  ['current-context: c', '', 'contexts'],
  ['current-context: c', 'current-context: d', "['current-context']"],
  ['cluster: a', 'cluster: b', 'contexts[0].context.cluster'],
  ['server', 'srv', 'clusters[0].cluster.server'],
  ['https://x', 'x:80/p', 'clusters[0].cluster.server'],
  ['server', 'certificate-authority: /no, server', "clusters[0].cluster['certificate-authority']"],
  [
    'server',
    'insecure-skip-tls-verify: true, certificate-authority: ca.crt, server',
    "clusters[0].cluster['insecure-skip-tls-verify']",
  ],
  ['contexts', 'users: [{ name: u, user: { client-certificate: a.crt } }]\ncontexts', 'users[0].user'],
]

for (const [from, to, path] of CHANGES) {
  it(`The kubeconfig of a webhook with "${to}" for "${from}"`, () => {
    const server = { uri: 'kubeadm.yaml', text: apiServerExample({ flags: [POLICY_FLAG, WEBHOOK_FLAG] }) }
    const pathsIn = (uri: string) => check([server, { uri, text: CONFIG.replace(from, to) }]).map(one => one.path)
    assert.deepEqual(pathsIn('webhook.yaml'), path ? [path] : [])
    assert.deepEqual(pathsIn('admin.yaml'), [])
  })
}

it('A kubeconfig with the same name as a nearer one is for something else', () => {
  const files = Object.entries({
    'audit/kubeadm.yaml': apiServerExample({ flags: [POLICY_FLAG, WEBHOOK_FLAG] }),
    'audit/webhook.yaml': CONFIG,
    'login/webhook.yaml': CONFIG.replace('server', 'certificate-authority: /no, server'),
  })
  assert.deepEqual(check(files.map(([uri, text]) => ({ uri, text }))), [])
})
