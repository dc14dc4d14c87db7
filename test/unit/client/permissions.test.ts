import assert from 'node:assert/strict'
import { test } from 'vitest'
import { renderHolders, renderPermissionsPage } from '../../../client/src/permissions/page.ts'
import { parseUserAndGroups } from '../../../client/src/permissions/who.ts'
import type { Holders } from '../../../server/src/api/permissions.ts'
import { permissions, whoMay } from '../../../server/src/index.ts'

const holdersHtml = (holders: Holders): string =>
  renderHolders({ ...holders, title: '', request: { user: null, verb: 'get' } })

const people: [text: string, who: ReturnType<typeof parseUserAndGroups>][] = [
  ['alice', { user: 'alice' }],
  ['alice groups dev,ops', { user: 'alice', groups: ['dev', 'ops'] }],
  ['as alice group dev group ops', { user: 'alice', groups: ['dev', 'ops'] }],
  ['--as alice --as-group dev --as-group=ops', { user: 'alice', groups: ['dev', 'ops'] }],
  ['  system:serviceaccount:shop:web ', { user: 'system:serviceaccount:shop:web' }],
  ['', undefined],
  ['groups', undefined],
  ['groups dev', { user: '', groups: ['dev'] }],
]
for (const [text, who] of people) {
  test(`"${text}" is ${who ? who.user || 'a group' : 'not a user'}`, () =>
    assert.deepEqual(parseUserAndGroups(text), who))
}

const ROLES = {
  uri: 'file:///roles.yaml',
  text: `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules:
- {apiGroups: [""], resources: [pods], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: "<alice>"}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: c, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: elsewhere}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: "<alice>"}]
`,
}

/** Texts of the cells of each row, links marked by their lines. */
const rowsOf = (html: string): string[] =>
  [...html.matchAll(/<tr[^>]*>(.*?)<\/tr>/gs)].map(([, row = '']) =>
    row
      .replaceAll(/<a href="([^"]*)"[^>]*>(.*?)<\/a>/g, (_, link: string, text: string) => {
        const line = /"line":(\d+)/.exec(decodeURIComponent(link))?.[1]
        return `[${text}](${line})`
      })
      .replaceAll(/<\/t[dh]><t[dh][^>]*>/g, ' | ')
      .replaceAll('<br>', ', ')
      .replaceAll(/<[^>]*>/g, '')
      .trim(),
  )

test('a page of permissions links each cell to its rule, and lists roles that are not in the files', () => {
  const html = renderPermissionsPage('Permissions of <alice>', permissions([ROLES], { user: '<alice>' }), 'n')
  assert.deepEqual(rowsOf(html), ['Resource | get', 'in shop', 'pods | [✓](4)'])
  assert.match(
    html,
    /title="get on pods \(core\) in shop.&#10;Role shop\/reader rule 1, RoleBinding shop\/b, User &lt;al/,
  )
  assert.match(html, /Depends on what RoleBinding shop\/c grants to User &lt;alice&gt; with ClusterRole elsewhere/)
  assert.ok(!html.includes('<alice>'))
})

/** Each rule is in a ClusterRole of its own. */
const granting = (...grants: [group: string, namespace: string, rule: string][]) => {
  const head = 'apiVersion: rbac.authorization.k8s.io/v1\nkind:'
  const text = grants.map(
    ([group, namespace, rule], i) => `${head} ClusterRole
metadata: {name: r${i}}
rules: [{${rule}}]
---
${head} ${namespace ? '' : 'Cluster'}RoleBinding
metadata: {name: b${i}, namespace: "${namespace}"}
roleRef: {kind: ClusterRole, name: r${i}}
subjects: [{kind: Group, name: ${group}}]
`,
  )
  return [{ uri: ROLES.uri, text: text.join('---\n') }]
}
const core = (resources: string, verbs: string) => `apiGroups: [""], resources: [${resources}], verbs: [${verbs}]`
const pageOfDev = (...grants: Parameters<typeof granting>) =>
  renderPermissionsPage('', permissions(granting(...grants), { user: '', groups: ['dev'] }), 'n')

test('a resource has one row in each namespace, and dangerous ones come first and say what they allow', () => {
  const html = pageOfDev(
    ['dev', 'shop', core('configmaps, nodes, secrets', 'get')],
    ['dev', 'shop', core('configmaps', 'get, list')],
    ['dev', 'shop', `${core('secrets', 'get')}, resourceNames: [db]`],
    ['dev', '', core('users', 'impersonate')],
  )
  assert.deepEqual(rowsOf(html), [
    'Resource | get | list | impersonate',
    'everywhere',
    'users |  |  | [!](36)',
    'in shop',
    'secrets | [!](3) |  |',
    'configmaps | [✓](3) | [✓](14) |',
    'secrets named db | [✓](25) |  |',
  ])
  assert.match(html, /title="([^"]*Dangerous: can read the passwords[^"]*)" aria-label="\1"/)
  assert.match(html, /<span>Can read the passwords/)
  assert.match(html, /class="legend notes"><span>✓ allowed<\/span> <span><b class="alarm">!<\/b> dangerous, allowed</)
})

test('every verb fills all columns, each with its own danger', () => {
  assert.equal(
    rowsOf(pageOfDev(['dev', 'shop', core('pods', '"*"')]))[2]?.replaceAll(/[[\]]|\(3\)| \|/g, ''),
    'pods ✓ ✓ ✓ ! ! ! ✓ ✓ !',
  )
})

test('a rule that is too large to split stays one row', () => {
  const many = (prefix: string) => Array.from({ length: 150 }, (_, i) => prefix + i).join()
  const rule = `${core(many('r'), 'get')}, resourceNames: [${many('n')}]`
  assert.equal(rowsOf(pageOfDev(['dev', 'shop', rule])).length, 3)
})

test('a page of subjects names those who only have some named objects', () => {
  const files = granting(['dev', 'shop', `${core('secrets', 'get')}, resourceNames: [db, tls]`])
  const html = holdersHtml(whoMay(files, 'get secrets'))
  assert.match(html, /<h2>Only some named objects<\/h2>/)
  assert.match(rowsOf(html).at(-1) ?? '', /dev.*named db, tls in shop/)
})

test('a page of subjects has each once, and then those who get the same data with other verbs', () => {
  const files = granting(
    ['dev', 'shop', core('secrets', 'get, list')],
    ['dev', 'pay', core('secrets', 'get')],
    ['ops', '', core('secrets, pods', 'watch')],
    ['dev', 'web', core('secrets, pods', 'patch')],
  )
  const rowsFor = (request: string) => rowsOf(holdersHtml(whoMay(files, request)))
  assert.deepEqual(rowsFor('get secrets'), [
    'Who | Where',
    'Group dev | [in shop](9) ClusterRole r0 rule 1, [in pay](20) ClusterRole r1 rule 1',
    'Who | Where',
    'Group ops | [watch everywhere](31) ClusterRole r2 rule 1',
    'Group dev | [patch in web](42) ClusterRole r3 rule 1',
  ])
  assert.deepEqual(rowsFor('get pods'), ['Who | Where', 'Group ops | [watch everywhere](31) ClusterRole r2 rule 1'])
  assert.deepEqual(rowsFor('get pods/log'), [])
})

test('pages without rows say so', () => {
  assert.match(renderPermissionsPage('', permissions([], { user: 'eve' }), 'n'), /No permissions in these files/)
  assert.match(holdersHtml(whoMay([], 'get pods')), /No one, according to these files/)
})

test('pages for the passed files say so', () => {
  const isForPassedFiles = true
  assert.match(holdersHtml({ ...whoMay([], 'get pods'), isForPassedFiles }), /No one, according to the passed files/)
  assert.match(
    holdersHtml({ ...whoMay([ROLES], 'get pods web-0 -n shop'), isForPassedFiles }),
    /only covers the passed files/,
  )
})

test('pages say which namespace they assume', () => {
  const condition = /<li>Assumes: namespace shop<\/li>/
  const open = { uri: ROLES.uri, text: ROLES.text.replaceAll(', namespace: shop', '') }
  assert.match(holdersHtml(whoMay([open], 'get pods web-0 -n shop')), condition)
  assert.doesNotMatch(holdersHtml(whoMay([ROLES], 'get pods web-0 -n shop')), condition)
  const account = {
    uri: ROLES.uri,
    text: open.text.replaceAll(/apiGroup: \S+ kind: User, name: "<alice>"/g, 'kind: ServiceAccount, name: web'),
  }
  assert.match(
    renderPermissionsPage('', permissions([account], { user: 'system:serviceaccount:shop:web' }), 'n'),
    condition,
  )
})

test('what every cluster grants is one closed row', () => {
  const pages = [renderPermissionsPage('', permissions([], { user: 'eve' }), 'n'), holdersHtml(whoMay([], 'get pods'))]
  for (const page of pages) {
    assert.match(
      page,
      /<details class="notes"><summary>Granted in every cluster \(\d+\)<\/summary><ul[^>]*><li>Group system:/,
    )
    assert.equal(page.split('every cluster').length, 2)
  }
  assert.doesNotMatch(holdersHtml({ ...whoMay([], 'get pods'), byDefault: [] }), /<details/)
})
