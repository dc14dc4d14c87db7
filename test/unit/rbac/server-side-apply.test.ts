import assert from 'node:assert/strict'
import { it } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const HEADER = 'apiVersion: rbac.authorization.k8s.io/v1\nmetadata: { name: a, namespace: shop }\n'
const files = [
  { uri: 'settings.yaml', text: 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings, namespace: shop }\n' },
  {
    uri: 'access.yaml',
    text: `${HEADER}kind: Role
rules: [{ apiGroups: [""], resources: [configmaps], resourceNames: [settings], verbs: [get, create, patch] }]
---
${HEADER}kind: RoleBinding
roleRef: { kind: Role, name: a }
subjects: [{ kind: User, name: ada }]
`,
  },
]

it('Only server-side apply can create an object that a role lists by name', () => {
  const lastAnswerTo = (flag: string) =>
    explain(files, `kubectl apply -f settings.yaml ${flag} --as ada`).at(-1)?.verdict
  assert.match(lastAnswerTo('--server-side') ?? '', /^Allowed/)
  assert.match(lastAnswerTo('') ?? '', /^Denied/)
})
