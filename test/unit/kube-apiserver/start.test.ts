/** The flags, policies and kubeconfigs have the results of kube-apiserver 1.34.3 in test/cluster/audit-start.test.ts. */
import assert from 'node:assert/strict'
import { it } from 'vitest'
import { stringify } from 'yaml'
import { check } from '../../../server/src/index.ts'

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n'
const WRAPPED = stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { policy: POLICY } })
const KUBECONFIG = `apiVersion: v1
kind: Config
current-context: c
contexts: [{ name: c, context: { cluster: a, user: u } }]
clusters: [{ name: a, cluster: { server: "https://x" } }]
users: [{ name: u, user: { token: t } }]
`

function podWith(flags: string[] = [], volume: object = { hostPath: { path: '/etc/audit' } }, mount = {}): string {
  const usual = ['--audit-policy-file=/etc/audit/policy.yaml', '--audit-webhook-config-file=/etc/audit/webhook.yaml']
  const volumeMounts = [{ name: 'audit', mountPath: '/etc/audit', ...mount }]
  return stringify({
    ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'kube-apiserver', namespace: 'kube-system' } },
    spec: {
      containers: [{ name: 'kube-apiserver', command: ['kube-apiserver', ...usual, ...flags], volumeMounts }],
      volumes: [{ name: 'audit', ...volume }],
    },
  })
}

const problemsIn = (files: Record<string, string>) =>
  check(Object.entries({ 'pod.yaml': podWith(), ...files }).map(([uri, text]) => ({ uri, text })))

/** Without `error`, the server starts. */
function assertStart(files: Record<string, string>, error?: RegExp): void {
  const messages = problemsIn(files).flatMap(({ apiServer, message }) => (apiServer?.fatal ? message : []))
  if (error) assert.match(messages.join('\n'), error)
  else assert.deepEqual(messages, [])
}

it.each<[string, RegExp?]>([
  ['--audit-log-maxage 30'],
  ['--bind-address 0.0.0.0 --profiling=false $(MORE)'],
  ['--audit-log-compress true', /"true" is not a flag/],
  ['--profiling false', /"false" is not a flag/],
  ['audit-log-maxage=30', /is not a flag/],
  ['–audit-log-maxage=30', /is not a flag/],
  ['--audit-policy-file="/etc/audit/policy.yaml"', /quotes/],
  ['--audit-policy-file=policy.yaml', /nothing is mounted at \/policy.yaml/],
  ['--audit-policy-file=etc/audit/policy.yaml'],
  ['--audit-webhook-config-file=https://collector.example.com', /not a URL/],
  ['--audit-webhook-config-file=/etc/unmounted/webhook.yaml', /nothing is mounted/],
  ['--audit-webhook-config-file=/etc/unmounted/webhook.yaml --audit-policy-file='],
  ['--audit-log-path=/etc/audit/new/', /is a folder/],
  ['--audit-log-path=/etc/audit/policy.yaml/audit.log', /is a file/],
  ['--feature-gates=A=true,AdvancedAuditing=true', /AdvancedAuditing no longer exists/],
])('The words %s', (words, error) => assertStart({ 'pod.yaml': podWith(words.split(' ')) }, error))

it.each<[object, object, RegExp?]>([
  [{ hostPath: { path: '/etc/audit', type: 'File' } }, {}, /a file is mounted at \/etc\/audit/],
  [{ hostPath: { path: '/etc/audit', type: 'Directory' } }, { subPath: 'policy.yaml' }, /a file is mounted/],
  [{ hostPath: { path: '/etc', type: 'Directory' } }, { subPath: 'audit' }],
])('The volume %j with %j', (volume, mount, error) => assertStart({ 'pod.yaml': podWith([], volume, mount) }, error))

it('The kubelet cannot mount a ConfigMap for a static pod, but for another pod', () => {
  const pod = podWith([], { configMap: { name: 'audit' } })
  assert.match(problemsIn({ 'pod.yaml': pod })[0]?.message ?? '', /static pod cannot mount/)
  assert.deepEqual(problemsIn({ 'pod.yaml': pod.replace('kube-system', 'tenant') }), [])
})

it.each<[string, RegExp?]>([
  [POLICY],
  [`# A comment\n---\n${POLICY}`],
  ['{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [{"level": "Metadata"}]}'],
  ['', /it is empty/],
  ['# Log everything.\n', /it is empty/],
  [WRAPPED, /not a Policy/],
  ['{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}', /not a Policy/],
  ['rules: []', /not a Policy/],
  [`---\n---\n${POLICY}`, /first document is empty/],
  ['{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}', /not valid JSON/],
])('The policy file %j', (text, error) => assertStart({ 'policy.yaml': text }, error))

it('A projected volume of a static pod cannot read from the API', () => {
  const found = (source: object) => problemsIn({ 'pod.yaml': podWith([], { projected: { sources: [source] } }) })
  assert.match(found({ secret: { name: 'audit' } })[0]?.message ?? '', /static pod cannot mount/)
  assert.deepEqual(found({ downwardAPI: {} }), [])
})

it('RKE2 names the policy with a key of its own', () => {
  const config = 'audit-policy-file: /etc/rancher/rke2/policy.yaml\nkube-apiserver-arg: audit-log-maxage=1\n'
  assertStart({ 'pod.yaml': config, 'policy.yaml': 'rules: []' }, /not a Policy/)
  assert.deepEqual(
    problemsIn({ 'pod.yaml': config, 'policy.yaml': POLICY }).filter(({ uri }) => uri === 'pod.yaml'),
    [],
  )
})

it('A file that only has the name of the policy is not read as one', () => {
  assertStart({ 'other/policy.yaml': WRAPPED })
  assertStart({ 'policy.yaml': WRAPPED, 'files/policy.yaml': POLICY })
  assertStart({ 'policy.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n' })
})

it.each<[string, string, RegExp?]>([
  ['apiVersion: v1', ''],
  ['token: t', 'token: t, tokenFile: /no, unknown: 1'],
  ['kind: Config', 'kind: other', /has to be Config/],
  ['clusters:', 'cluster:', /has to name a cluster/],
  ['server', 'insecure-skip-tls-verify: "true", server', /must be true or false/],
  ['server', 'certificate-authority-data: -----BEGIN CERTIFICATE-----, server', /not base64/],
  ['server', 'certificate-authority-data: ZXhhbXBsZQ==, server', /no PEM block/],
  ['https://x', 'https://x:port', /URL of the webhook/],
  ['https://x', 'https://me:secret@x:8443/a:b'],
  ['token: t', 'tokenFile: /no', /nothing is mounted/],
  ['token: t', 'token: t, password: p', /together/],
  ['token: t', 'exec: { command: login }', /needs "apiVersion"/],
  ['users: [', 'users: [{ name: u }, ', /same name/],
])('The kubeconfig with %j as %j', (from, to, error) =>
  assertStart({ 'webhook.yaml': KUBECONFIG.replace(from, to) }, error),
)

const kops = (fields: string) =>
  `apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\nmetadata: {name: a}\nspec: {kubeAPIServer: {${fields}}}\n`

it.each<[string, string[]]>([
  ['kube-apiserver-arg: [--audit-log-path=/a/b.log, audit-log-compress, v=2]', []],
  ['kube-apiserver-arg+: [audit-log-max-age=14]', ['invalid']],
  ['kube-apiserver-arg: audit-log-maxage=1\nkube-apiserver-arg: audit-log-maxsize=1', ['invalid-manifest']],
  [kops('auditLogPath: /a/b.log, auditPolicyFile: /a/c.yaml, auditLogMaxBackups: 9'), []],
  [kops('auditLogPath: /a/b.log, auditPolicyFile: /a/c.yaml, auditLogMaxBackups: -1'), ['invalid']],
  [kops('auditLogPath: /a/b.log'), ['nothing-logged']],
])('The flags of another installer in %j', (text, rules) =>
  assert.deepEqual(
    problemsIn({ 'pod.yaml': text }).map(({ rule }) => rule.replace('apiserver-flags/', '')),
    rules,
  ),
)
