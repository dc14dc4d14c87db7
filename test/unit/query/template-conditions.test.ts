import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { explain, permissions, reach, whoMay } from '../../../server/src/index.ts'

const texts = [
  {
    uri: 'roles.yaml.j2',
    text: `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: dev }
rules:
  - { apiGroups: [""], resources: [pods], verbs: [list] }
{% if admin %}
  - { apiGroups: [""], resources: [secrets], verbs: [get] }
{% endif %}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: dev }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dev }
subjects: [{ kind: User, name: alice, apiGroup: rbac.authorization.k8s.io }]
`,
  },
  {
    uri: 'policy.yaml.j2',
    text: `{% if isolated %}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db, namespace: shop }
spec: { podSelector: { matchLabels: { app: db } } }
{% endif %}
`,
  },
]

describe('What a template only contains under a condition', () => {
  const answerTo = (request: string) =>
    explain(texts, request).map(({ outcome, reason }) => ['allowed' in outcome && outcome.allowed, reason])
  const holds = "the template's conditions are true"

  it('is a condition of the answers that depend on it', () => {
    assert.deepEqual(answerTo('get secrets db -n shop --as alice'), [['depends', `It is allowed if ${holds}`]])
    assert.deepEqual(answerTo('shop/(app=web) -> shop/(app=db) 5432'), [['depends', `It is denied if ${holds}`]])
  })
  it('is read as written', () => {
    assert.deepEqual(explain(texts, 'list pods -n shop --as alice')[0]?.assumptions, ['roles.yaml.j2 as written'])
  })
  it('does not matter to others', () => {
    const allowed = 'Rule 1 of ClusterRole dev allows it, through ClusterRoleBinding dev'
    assert.deepEqual(answerTo('list pods -n shop --as alice'), [[true, allowed]])
    assert.deepEqual(answerTo('shop/(app=db) -> shop/(app=web) 80')[0]?.[0], true)
  })
  it('is a condition of permissions and of allowed connections', () => {
    assert.deepEqual(permissions(texts, { user: 'alice' }).dependsOn, [
      "the template's conditions",
      'what ClusterRoleBinding dev grants to User alice with ClusterRole dev, which is partly filled in by a template or could not be read',
    ])
    assert.deepEqual(permissions(texts, { user: 'bob' }).dependsOn, [])
    assert.deepEqual(whoMay(texts, 'get secrets db -n shop').dependsOn, ["the template's conditions"])
    assert.deepEqual(whoMay(texts, 'list pods -n shop').dependsOn, [])
    assert.deepEqual(reach(texts).dependsOn, ["the template's conditions"])
  })
})
