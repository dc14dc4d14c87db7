import assert from 'node:assert/strict'
import { it } from 'node:test'
import { check, explain, permissions } from '../../../server/src/index.ts'

const POD = 'apiVersion: v1\nkind: Pod\nmetadata: { name: db, namespace: shop, labels: { app: db } }\n'
const DENY =
  'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: deny, namespace: shop }\nspec: { podSelector: {} }\n'
const ALLOW = DENY.replace('podSelector: {}', 'podSelector: {}, ingress: [{}]')
const REQUEST = 'shop/(app=web) -> shop/db 5432'

const textsOf = (files: Record<string, string>) => Object.entries(files).map(([uri, text]) => ({ uri, text }))

const CASES: [title: string, files: Record<string, string>, verdict: string][] = [
  [
    'Folders without a common object are applied together',
    { 'apps/db.yaml': POD, 'policies/deny.yaml': DENY },
    'Denied at ingress by shop/deny',
  ],
  [
    'Files with the same object are alternatives',
    { 'db.yaml': POD, 'open.yaml': ALLOW, 'strict.yaml': DENY },
    'Denied if strict.yaml is applied',
  ],
  [
    'Alternatives that agree give a definite answer',
    { 'db.yaml': POD, 'a.yaml': DENY, 'b.yaml': DENY },
    'Denied at ingress by shop/deny',
  ],
  [
    'Folders for different clusters are alternatives as a whole',
    { 'dev/apps/db.yaml': POD, 'prod/apps/db.yaml': POD, 'prod/policies/deny.yaml': DENY },
    'Denied if prod/policies is applied',
  ],
  [
    'A file that its kustomization does not name is optional',
    { 'kustomization.yaml': 'resources: [db.yaml]', 'db.yaml': POD, 'deny.yaml': DENY },
    'Denied if deny.yaml is applied',
  ],
  [
    'A folder in a comment is optional, and gets the namespace',
    {
      'default/kustomization.yaml': 'namespace: shop\nresources:\n- db.yaml\n#- ../policies\n',
      'default/db.yaml': POD,
      'policies/kustomization.yaml': 'resources: [deny.yaml]',
      'policies/deny.yaml': DENY.replace('shop', 'system'),
    },
    'Denied if policies is applied',
  ],
  [
    'A component that nothing takes in is optional',
    {
      'db.yaml': POD,
      'strict/kustomization.yaml': 'kind: Component\nresources: [deny.yaml]',
      'strict/deny.yaml': DENY,
    },
    'Denied if strict is applied',
  ],
  [
    'Remote resources can contain policies',
    { 'kustomization.yaml': 'resources: [db.yaml, "github.com/a/b?ref=v1"]', 'db.yaml': POD },
    'Allowed if the objects from github.com/a/b do not matter',
  ],
]

for (const [title, files, verdict] of CASES)
  it(title, () => assert.equal(explain(textsOf(files), REQUEST)[0]?.verdict.split(': ')[0], verdict))

it('Expectations are about the patched objects', () => {
  const unmet = (patch: string) =>
    check(
      textsOf({
        'kustomization.yaml': 'resources: [db.yaml, deny.yaml]\npatches: [{ path: patch.yaml }]',
        'db.yaml': POD,
        'deny.yaml': `# expect: ${REQUEST} => denied\n${DENY}`,
        'patch.yaml': patch,
      }),
    ).filter(({ rule }) => rule === 'expect/unmet').length
  assert.deepEqual([unmet(DENY), unmet(ALLOW)], [0, 1])
})

it('A rule that a patch adds leads to the patch', () => {
  const header = 'apiVersion: rbac.authorization.k8s.io/v1\nmetadata: { name: a }\n'
  const texts = textsOf({
    'kustomization.yaml':
      'resources: [role.yaml, binding.yaml]\npatches: [{ path: more.yaml, target: { kind: ClusterRole } }]',
    'role.yaml': `${header}kind: ClusterRole\nrules: [{ apiGroups: [""], resources: [pods], verbs: [get] }]`,
    'binding.yaml': `${header}kind: ClusterRoleBinding\nroleRef: { kind: ClusterRole, name: a }\nsubjects: [{ kind: User, name: ada }]`,
    'more.yaml': '- op: add\n  path: /rules/-\n  value: { apiGroups: [""], resources: [secrets], verbs: [get] }',
  })
  const places = permissions(texts, { user: 'ada' }).permissions.map(
    ({ uri, range }) => `${uri}:${range.start.line + 1}`,
  )
  assert.deepEqual(places, ['role.yaml:4', 'more.yaml:3'])
  assert.match(JSON.stringify(explain(texts, 'get secrets a --as ada')[0]?.trace), /"uri":"more.yaml"/)
})
