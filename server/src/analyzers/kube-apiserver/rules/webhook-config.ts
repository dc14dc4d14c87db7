import type { StructReader } from '../../../objects/struct-reader.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atEntry, atKey } from '../../../yaml/path.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { listKubeconfigEntries } from '../model/kubeconfig.ts'
import { findMountOfPath, type ServerContext } from '../model/review.ts'
import { apiServerExample, POLICY_FLAG, WEBHOOK_FLAG } from './examples.ts'
import { kubeconfigCredentialsCheck, kubeconfigDecodingCheck } from './kubeconfig-checks.ts'

const example = (last: string): string => `${apiServerExample({ flags: [POLICY_FLAG, WEBHOOK_FLAG] })}---
# webhook.yaml
apiVersion: v1
kind: Config
clusters:
  - name: collector
    cluster:
      server: https://collector.example.com/events
contexts:
  - name: audit
    context:
      cluster: collector
${last}`

const INVALID_PORT = /^https?:\/\/[^/@[:]*:\d*[^\d/?#@:][^/@:]*(?:\/|$)/

const connection = defineCheck<ServerContext>()({
  messages: {
    name: 'kube-apiserver does not start: "{key}" has to name a {part} of this file.',
    server:
      'kube-apiserver does not start: "server" has to be the URL of the webhook, such as https://example.com:8443/events.',
    insecure: 'kube-apiserver does not start: insecure-skip-tls-verify cannot be used with a certificate authority.',
    key: 'kube-apiserver does not start: the client certificate needs client-key or client-key-data.',
    file: 'kube-apiserver does not start: nothing is mounted at {path} in its container.',
  },
  check({ webhook }, { report }) {
    if (!webhook) return
    const { root, context, cluster, user, usedBy, folder } = webhook
    if (!cluster) {
      const [owner, key, part] = context ? [context, 'cluster', 'cluster'] : [root, 'current-context', 'context']
      const at = owner.given(key) ? atEntry([...owner.path, key]) : atKey(context?.path ?? [...root.path, 'contexts'])
      // An entry without the key "context" has no place for the cluster's name.
      const hasPlace = !context || context.path.at(-1) === 'context'
      const fixes = hasPlace ? selectOnlyEntryFixes(listKubeconfigEntries(root, part), owner, key) : []
      return report('name', at, { key, part }, { fixes })
    }
    const server = cluster.text('server')
    if (server === '' || (!server.includes('://') && /\/./.test(server)) || INVALID_PORT.test(server))
      report('server', atKey([...cluster.path, 'server']))
    if (
      cluster.bool('insecure-skip-tls-verify') &&
      has(cluster, 'certificate-authority') &&
      !server.startsWith('http:')
    )
      report('insecure', atEntry([...cluster.path, 'insecure-skip-tls-verify']))
    if (user && has(user, 'client-certificate') && !has(user, 'client-key')) report('key', atKey(user.path))
    for (const [owner, key] of [
      [cluster, 'certificate-authority'],
      [user, 'client-certificate'],
      [user, 'client-key'],
      [server.startsWith('https:') && !user?.text('token') ? user : undefined, 'tokenFile'],
    ] as const) {
      const written = owner?.text(key) ?? ''
      if (!owner || written === '' || written.includes('..')) continue
      const path = written.startsWith('/') ? written : `${folder}/${written}`
      if (!usedBy.server.incomplete && !findMountOfPath(path, usedBy))
        report('file', atEntry([...owner.path, key]), { path })
    }
  },
})

/** Each of these startup failures was verified with kube-apiserver 1.34. */
export default defineRule<ServerContext>()({
  id: 'apiserver-flags/webhook-config',
  severity: 'error',
  docs: {
    finds: 'An audit webhook kubeconfig that keeps kube-apiserver from starting.',
    why: 'kube-apiserver reads the webhook\'s kubeconfig at startup, and exits if the file is invalid. The key current-context must name a context, and that context must name a cluster with a "server" URL. The certificate, key and token files that the kubeconfig uses must be mounted in the kube-apiserver container.\n\nClusters, contexts and users must each have unique names. Fields such as certificate-authority-data must contain base64-encoded PEM. A user cannot have both a token and a password.',
    exceptions: ['No --audit-webhook-config-file flag in the checked files refers to the kubeconfig.'],
    fixes:
      'If current-context is missing or wrong and the file has only one context, the quick fix selects that context. A missing or wrong cluster name is fixed in the same way.',
    bad: example(''),
    good: example('current-context: audit\n'),
  },
  checks: [kubeconfigDecodingCheck, connection, kubeconfigCredentialsCheck],
})

const has = (owner: StructReader, key: string): boolean => owner.text(key) + owner.text(`${key}-data`) !== ''

function selectOnlyEntryFixes([only, ...others]: readonly StructReader[], owner: StructReader, key: string): FixPlan[] {
  if (!only || others.length > 0) return []
  const value = only.text('name')
  const change = owner.given(key)
    ? { op: 'set' as const, path: [...owner.path, key], value }
    : ({ op: 'insert', path: owner.path, key, value } as const)
  return [{ title: `Set ${key}: ${value}`, changes: [change] }]
}
