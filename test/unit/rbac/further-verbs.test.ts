import assert from 'node:assert/strict'
import { test } from 'vitest'
import { roleExample, roleRuleExample } from '../../../server/src/analyzers/access-lists/examples.ts'
import { check, explain, whoMay } from '../../../server/src/index.ts'

const BINDING = `---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop-operator}
subjects: [{kind: User, name: alice, apiGroup: rbac.authorization.k8s.io}]
`

const roleWith = (resources: string, verbs: string) => roleExample([roleRuleExample('[""]', resources, verbs)])
const both = roleWith('[pods, pods/exec]', '[get, list, create]')

const examples: [title: string, role: string][] = [
  ['get', roleWith('[pods, pods/exec]', '[get, list]')],
  ['only pods', roleWith('[pods]', '[get, list]')],
  ['get and create', both],
]

for (const [title, role] of examples) {
  for (const kubernetesVersion of ['1.34', '1.35', '1.37']) {
    test(`check and explain agree about connections with get in ${kubernetesVersion}: ${title}`, () => {
      const texts = [{ uri: 'roles.yaml', text: role + BINDING }]
      const found = check(texts, { kubernetesVersion, presets: ['security'] }).filter(({ message }) =>
        message.includes('"get"'),
      )
      const [answer] = explain(texts, 'get pods/exec web-0 -n shop --as alice', { kubernetesVersion })
      assert(answer?.kind === 'rbac')
      const connects =
        found.length > 0 ? !found.some(({ message }) => message.includes('requires "create"')) : role === both
      assert.equal(answer.outcome.allowed, connects, answer.verdict)
      const { holders } = whoMay(texts, 'get pods/exec web-0 -n shop', { kubernetesVersion })
      assert.deepEqual(
        holders.map(holder => holder.name),
        connects ? ['alice'] : [],
      )
    })
  }
}

/** kubectl asks with get, and after a denial with create. */
const connecting: [verbs: string, before: boolean, since135: boolean][] = [
  ['get', true, false],
  ['create', true, true],
  ['list', false, false],
]
for (const [verbs, before, since135] of connecting) {
  test(`kubectl exec with the verb ${verbs} on pods/exec`, () => {
    const text = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: shop-operator}
rules:
- {apiGroups: [""], resources: [pods], verbs: [get]}
- {apiGroups: [""], resources: [pods/exec], verbs: [${verbs}]}
${BINDING}`
    for (const [kubernetesVersion, allowed] of Object.entries({ '1.34': before, '1.35': since135 })) {
      const answers = explain([{ uri: 'roles.yaml', text }], 'kubectl exec web-0 -n shop --user alice -- sh', {
        kubernetesVersion,
      })
      assert.deepEqual(
        answers.map(answer => answer.kind === 'rbac' && answer.outcome.allowed),
        [true, allowed],
      )
      const { holders } = whoMay([{ uri: 'roles.yaml', text }], 'kubectl exec web-0 -n shop', { kubernetesVersion })
      assert.equal(holders.length, allowed ? 1 : 0)
    }
  })
}
