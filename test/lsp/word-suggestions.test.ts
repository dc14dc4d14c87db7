import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { CompletionList } from 'vscode-languageserver'
import { cursor, startClient, URI } from '../support/lsp/client.ts'

const rbac = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: '
const network = 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\n'

const rows: Record<string, string> = {
  'a resource of a role': `${rbac}Role\nrules:\n  - apiGroups: [""]\n    resources: [zz|]`,
  'a resource of the second role in a file': `${rbac}Role\n---\n${rbac}Role\nrules:\n  - apiGroups: [""]\n    resources: [zz|]`,
  'an API group of a role': `${rbac}Role\nrules:\n  - apiGroups: [zz|]`,
  'the name of a resource': `${rbac}Role\nrules:\n  - apiGroups: [""]\n    resources: [secrets]\n    resourceNames: [zz|]`,
  'the namespace of a role': `${rbac}Role\nmetadata:\n  namespace: zz|`,
  'the name of a subject': `${rbac}RoleBinding\nsubjects:\n  - kind: User\n    name: zz|`,
  'the name of a group': `${rbac}RoleBinding\nsubjects:\n  - kind: Group\n    name: zz|`,
  'the name of a service account': `${rbac}RoleBinding\nsubjects:\n  - kind: ServiceAccount\n    name: zz|`,
  'the namespace of a service account': `${rbac}RoleBinding\nsubjects:\n  - kind: ServiceAccount\n    name: a\n    namespace: zz|`,
  'the role of a binding': `${rbac}RoleBinding\nroleRef:\n  kind: Role\n  name: zz|`,
  'the namespace of a policy': `${network}metadata:\n  namespace: zz|`,
  'a label of pods': `${network}spec:\n  podSelector:\n    matchLabels:\n      zz|`,
  'the value of a label': `${network}spec:\n  podSelector:\n    matchLabels:\n      app: zz|`,
  'the name of a namespace': `${network}spec:\n  ingress:\n    - from:\n        - namespaceSelector:\n            matchLabels:\n              kubernetes.io/metadata.name: zz|`,
  'a user in an audit policy': 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: None\n    users: [zz|]',
  'a namespace in an audit policy':
    'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: None\n    namespaces: [zz|]',
  'the name of a driver': 'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata:\n  name: zz|',
}

async function labels(marked: string): Promise<string[]> {
  const client = await startClient()
  const { text, position } = cursor(marked)
  client.open(text)
  const { items } = await client.connection.sendRequest<CompletionList>('textDocument/completion', {
    textDocument: { uri: URI },
    position,
  })
  return items.map(({ label }) => label)
}

for (const [what, marked] of Object.entries(rows))
  test(`the beginning of a word is not suggested as a word of the files: ${what}`, async () => {
    assert.deepEqual(await labels(marked), await labels(marked.replace('zz', '')))
  })
