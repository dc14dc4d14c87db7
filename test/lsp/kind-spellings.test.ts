/** A kind or apiVersion in other capitals is an ordinary mistake, for every supported kind. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { analyzers } from '../../server/src/analyzers/index.ts'
import { check, explain } from '../../server/src/index.ts'
import { startClient, URI } from '../support/lsp/client.ts'

const ADMIN_SPEC = 'subject: {namespaces: {}}, ingress: [{action: Deny, from: [{namespaces: {}}]}]'
const CILIUM = ['cilium.io/v2', 'spec: {endpointSelector: {}, ingress: [{fromEntities: [world]}]}']
const ROLE = ['rbac.authorization.k8s.io/v1', 'rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]']
const BINDING = [
  'rbac.authorization.k8s.io/v1',
  'roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}\nsubjects: [{kind: User, name: alice}]',
]

/** The apiVersion and the body of each kind. */
const OBJECTS: Record<string, string[]> = {
  Policy: ['audit.k8s.io/v1', 'rules: [{level: Metadata}]'],
  NetworkPolicy: ['networking.k8s.io/v1', 'spec: {podSelector: {}, ingress: [{ports: [{port: 80}]}]}'],
  ClusterNetworkPolicy: ['policy.networking.k8s.io/v1alpha2', `spec: {tier: Admin, priority: 1, ${ADMIN_SPEC}}`],
  AdminNetworkPolicy: ['policy.networking.k8s.io/v1alpha1', `spec: {priority: 1, ${ADMIN_SPEC}}`],
  BaselineAdminNetworkPolicy: ['policy.networking.k8s.io/v1alpha1', `spec: {${ADMIN_SPEC}}`],
  CiliumNetworkPolicy: CILIUM,
  CiliumClusterwideNetworkPolicy: CILIUM,
  Role: ROLE,
  ClusterRole: ROLE,
  RoleBinding: BINDING,
  ClusterRoleBinding: BINDING,
  ServiceAccount: ['v1', 'automountServiceAccountToken: false'],
  CSIDriver: ['storage.k8s.io/v1', 'spec: {attachRequired: false}'],
  ClusterConfiguration: [
    'kubeadm.k8s.io/v1beta4',
    'apiServer: {extraArgs: [{name: audit-policy-file, value: /a.yaml}]}',
  ],
}

const PODS = {
  uri: 'file:///work/pods.yaml',
  text: ['web', 'db']
    .map(name => `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: shop, labels: {app: ${name}}}\n`)
    .join('---\n'),
}

const REQUESTS = ['shop/web -> shop/db 80', 'get pods -n shop --as alice', 'mount default PVC']

const listOtherCapitals = (word: string): string[] =>
  [word.toLowerCase(), word.toUpperCase(), word.replace(/^./, first => first.toLowerCase())].filter(
    other => other !== word,
  )

function listMisspelledTexts(kind: string, [apiVersion = '', body]: readonly string[]): string[] {
  const headers = [
    ...listOtherCapitals(kind).map(other => `apiVersion: ${apiVersion}\nkind: ${other}`),
    ...listOtherCapitals(apiVersion).map(other => `apiVersion: ${other}\nkind: ${kind}`),
    `apiVersion: ${apiVersion.replace(/v\d\w*$/, 'V1')}\nkind: ${kind.toLowerCase()}`,
  ]
  return headers.map(header => `${header}\nmetadata: {name: default, namespace: shop}\n${body}\n`)
}

test('The table has every supported kind', () => {
  const supportedKinds = analyzers.flatMap(({ kinds, detection: { customKinds = [], builtInKinds = [] } }) => [
    ...kinds,
    ...[...customKinds, ...builtInKinds].flatMap(group => group.kinds),
  ])
  assert.deepEqual(new Set(Object.keys(OBJECTS)), new Set(supportedKinds))
})

test.each(Object.entries(OBJECTS))('check and explain read a %s in other capitals', (kind, object) => {
  for (const text of listMisspelledTexts(kind, object)) {
    const files = [PODS, { uri: URI, text }]
    const crashes = check(files).filter(({ rule }) => rule.startsWith('internal/'))
    assert.deepEqual(crashes, [], text)
    for (const request of REQUESTS) assert.doesNotThrow(() => explain(files, request), text)
  }
})

test.each(Object.entries(OBJECTS))(
  'The editor answers on each line of a %s in other capitals',
  async (kind, object) => {
    const client = await startClient()
    client.open(PODS.text, PODS.uri)
    for (const [index, text] of listMisspelledTexts(kind, object).entries()) {
      const textDocument = { uri: `file:///work/policy-${index}.yaml` }
      client.open(text, textDocument.uri)
      for (const line of [0, 1, 2, 3]) {
        const position = { line, character: line === 0 ? 13 : 7 }
        const range = { start: position, end: position }
        const context = { diagnostics: [] }
        await assert.doesNotReject(
          client.connection.sendRequest('textDocument/hover', { textDocument, position }),
          text,
        )
        await assert.doesNotReject(
          client.connection.sendRequest('textDocument/codeAction', { textDocument, range, context }),
          text,
        )
      }
    }
  },
)
