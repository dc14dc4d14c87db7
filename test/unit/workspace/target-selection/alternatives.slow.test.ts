import assert from 'node:assert/strict'
import { it } from 'vitest'
import { check, type Explanation, explain, permissions, reach, whoMay } from '../../../../server/src/index.ts'
import { findUnread } from '../../../support/sentences.ts'

const POD = 'apiVersion: v1\nkind: Pod\nmetadata: { name: db, namespace: shop, labels: { app: db } }\n'
const DENY =
  'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: deny, namespace: shop }\nspec: { podSelector: {} }\n'
const ALLOW = DENY.replace('podSelector: {}', 'podSelector: {}, ingress: [{}]')
const DELETE = "patches: [{ target: { kind: NetworkPolicy }, patch: '$patch: delete' }]"
const FLUX = 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec:\n  path: ./apps\n  '
const APPS = { 'apps/db.yaml': POD, 'apps/deny.yaml': DENY }
const REQUEST = 'shop/(app=web) -> shop/db 5432'

const textsOf = (files: Record<string, string>) => Object.entries(files).map(([uri, text]) => ({ uri, text }))

const ifSet = (text: string, name: string) => `{{- if .Values.${name} }}\n${text}{{- end }}\n`

const allowing = (length: number, wrap: typeof ifSet) =>
  Object.fromEntries(Array.from({ length }, (_, i) => [`a${i}.yaml`, wrap(ALLOW.replace('deny', `a${i}`), `a${i}`)]))

const CASES: [title: string, files: Record<string, string>, reason: string, notes?: string[]][] = [
  [
    'Folders without a common object are applied together',
    { 'apps/db.yaml': POD, 'policies/deny.yaml': DENY },
    'shop/deny denies all ingress of shop/db',
  ],
  [
    'Files with the same object are alternatives',
    { 'db.yaml': POD, 'open.yaml': ALLOW, 'strict.yaml': DENY },
    'Allowed in db.yaml with open.yaml. Denied in db.yaml with strict.yaml',
  ],
  [
    'Alternatives that agree give a definite answer',
    { 'db.yaml': POD, 'a.yaml': DENY, 'b.yaml': DENY },
    'shop/deny denies all ingress of shop/db',
  ],
  [
    'Folders for different clusters are alternatives as a whole',
    { 'dev/apps/db.yaml': POD, 'prod/apps/db.yaml': POD, 'prod/policies/deny.yaml': DENY },
    'Allowed in dev/apps/db.yaml. Denied in prod/apps/db.yaml with prod/policies/deny.yaml',
  ],
  [
    'A file that its kustomization does not name is optional',
    { 'kustomization.yaml': 'resources: [db.yaml]', 'db.yaml': POD, 'deny.yaml': DENY },
    'Allowed',
    ['With deny.yaml: denied'],
  ],
  [
    'A resource that was not read can change the answer',
    { 'kustomization.yaml': 'resources: [db.yaml, deny.yaml, large.yaml]', 'db.yaml': POD, 'deny.yaml': DENY },
    'Not read: the objects from large.yaml at kustomization.yaml:1 (not in these files)',
  ],
  [
    'A patch that was not read can change any object',
    { ...APPS, 'apps/kustomization.yaml': 'resources: [db.yaml, deny.yaml]\npatches: [{ path: large.yaml }]' },
    'Not read: the changes that apps makes to Pod db at apps/db.yaml:1 (the patch large.yaml is not in these files)',
  ],
  [
    'A patch whose text an editor does not keep can change its target',
    {
      ...APPS,
      'apps/a.yaml': '',
      'apps/kustomization.yaml': 'resources: [db.yaml, deny.yaml]\npatches: [{ path: a.yaml, target: { name: deny } }]',
    },
    'Not read: the changes that apps makes to NetworkPolicy deny at apps/deny.yaml:1 (not evaluated)',
  ],
  ...(['in (a, b)', 'notin (a)'] as const).map((condition, i): (typeof CASES)[number] => [
    `The target of a patch can have a label ${condition}`,
    {
      ...APPS,
      'apps/kustomization.yaml': `resources: [db.yaml, deny.yaml]\n${DELETE.replace('Policy', `Policy, labelSelector: "tier ${condition}"`)}`,
    },
    i === 0 ? 'shop/deny denies all ingress of shop/db' : 'Allowed',
  ]),
  [
    'An empty resource changes nothing',
    {
      'kustomization.yaml': 'resources: [db.yaml, deny.yaml, a.yaml]',
      'db.yaml': POD,
      'deny.yaml': DENY,
      'a.yaml': '',
    },
    'shop/deny denies all ingress of shop/db',
  ],
  [
    'Too many optional files are not all tried',
    { 'kustomization.yaml': 'resources: [db.yaml]', 'db.yaml': POD, ...allowing(70, text => text), 'deny.yaml': DENY },
    'Allowed',
    ['Not tried: 7 more of the files that are disabled'],
  ],
  [
    'The last of too many conditions can deny',
    { 'db.yaml': POD, ...allowing(70, ifSet), 'deny.yaml': ifSet(DENY, 'deny') },
    "It is allowed if the template's conditions are true",
  ],
  [
    'A folder in a comment is optional, and gets the namespace',
    {
      'default/kustomization.yaml': 'namespace: shop\nresources:\n- db.yaml\n#- ../policies\n',
      'default/db.yaml': POD,
      'policies/kustomization.yaml': 'resources: [deny.yaml]',
      'policies/deny.yaml': DENY.replace('shop', 'system'),
    },
    'Allowed',
    ['With policies: denied'],
  ],
  [
    'A component that nothing takes in is optional',
    {
      'db.yaml': POD,
      'strict/kustomization.yaml': 'kind: Component\nresources: [deny.yaml]',
      'strict/deny.yaml': DENY,
    },
    'Allowed',
    ['With strict: denied'],
  ],
  ['Flux can patch a folder', { ...APPS, 'sync.yaml': FLUX + DELETE }, 'Allowed'],
  [
    'Flux changes nothing with the same namespace',
    { ...APPS, 'sync.yaml': `${FLUX}targetNamespace: shop` },
    'shop/deny denies all ingress of shop/db',
  ],
  [
    'Argo CD can patch a folder',
    {
      ...APPS,
      'apps/kustomization.yaml': 'resources: [db.yaml, deny.yaml]',
      'sync.yaml': `apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec: { source: { path: apps, kustomize: { ${DELETE} } } }`,
    },
    'Allowed',
  ],
  [
    'Each optional policy also counts alone',
    {
      'kustomization.yaml': 'resources: [db.yaml]',
      'db.yaml': POD,
      'deny.yaml': DENY,
      'open.yaml': ALLOW.replace('deny', 'open'),
    },
    'Allowed',
    ['With deny.yaml: denied'],
  ],
  [
    'Independent alternatives are mixed',
    {
      'apps/a.yaml': POD,
      'apps/b.yaml': POD.replace('app: db', 'app: b'),
      'net/open.yaml': ALLOW,
      'net/strict.yaml': DENY.replace('{}', '{ matchLabels: { app: db } }'),
    },
    'Allowed in apps/a.yaml with net/open.yaml and apps/b.yaml with net/open.yaml. Denied in apps/a.yaml with net/strict.yaml',
  ],
  [
    'Values of vars are not known',
    {
      'a/kustomization.yaml': 'resources: [db.yaml]\nvars: [{ name: A }]',
      'a/db.yaml': `${POD.replace('app: db', 'app: $(A)')}---\n${DENY}`,
    },
    'Not read: the changes that a makes to Pod db at a/db.yaml:1 (not evaluated)',
  ],
  [
    'Remote resources can contain policies',
    { 'kustomization.yaml': 'resources: [db.yaml, "github.com/a/b?ref=v1"]', 'db.yaml': POD },
    'Not read: the objects from github.com/a/b at kustomization.yaml:1 (not downloaded)',
  ],
]

function summarize({ word, reason, sentences, table }: Explanation): string {
  const unread = findUnread(sentences)
  if (table) return table.map(row => `${row.word} in ${row.targets.join(' and ')}`).join('. ')
  return word === 'Allowed' ? word : (unread ?? reason)
}

for (const [title, files, reason, notes = []] of CASES)
  it(title, () => {
    const [answer] = explain(textsOf(files), REQUEST)
    assert.deepEqual([answer && summarize(answer), answer?.notes], [reason, notes])
  })

it('Lists say which alternative has a row', () => {
  const binding = (...users: string[]) =>
    `apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRoleBinding\nmetadata: { name: a }\nroleRef: { kind: ClusterRole, name: view }\nsubjects: [${users.map(name => `{ kind: User, name: ${name} }`)}]`
  const { holders } = whoMay(
    textsOf({ 'dev.yaml': binding('ada', 'bob'), 'prod.yaml': binding('ada', 'eve') }),
    'list pods -n a',
  )
  assert.deepEqual(
    holders.map(({ name, onlyIn }) => [name, onlyIn]),
    [
      ['ada', undefined],
      ['bob', ['dev.yaml']],
      ['eve', ['prod.yaml']],
    ],
  )
  const texts = textsOf({ 'db.yaml': POD, 'open.yaml': ALLOW, 'strict.yaml': DENY })
  const { installation, verdicts } = reach(texts, { workload: 'shop/db' })
  assert.match(installation ?? '', /open\.yaml/)
  assert.match(JSON.stringify(verdicts.flatMap(({ deniedElsewhere = [] }) => deniedElsewhere)), /strict\.yaml/)
})

it('A role and its binding can both be disabled', () => {
  const header = 'apiVersion: rbac.authorization.k8s.io/v1\nmetadata: { name: a }\n'
  const texts = textsOf({
    'kustomization.yaml': 'resources: [account.yaml]',
    'account.yaml': 'apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: a, namespace: shop }',
    'role.yaml': `${header}kind: ClusterRole\nrules: [{ apiGroups: [""], resources: [pods], verbs: [get] }]`,
    'binding.yaml': `${header}kind: ClusterRoleBinding\nroleRef: { kind: ClusterRole, name: a }\nsubjects: [{ kind: ServiceAccount, name: a, namespace: shop }]`,
  })
  assert.deepEqual(explain(texts, 'get pods a --as shop/a')[0]?.notes, ['With role.yaml and binding.yaml: allowed'])
})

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

it('A mount depends on the overlay that patches its driver', () => {
  const driver = 'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata: { name: a.io }\n'
  const texts = textsOf({
    'base/kustomization.yaml': 'resources: [all.yaml]',
    'base/all.yaml': `${driver}spec: {}\n---\n${POD}spec: { volumes: [{ name: a, csi: { driver: a.io } }] }`,
    'dev/kustomization.yaml': 'resources: [../base]',
    'prod/kustomization.yaml': 'resources: [../base]\npatches: [{ path: inline.yaml }]',
    'prod/inline.yaml': `${driver}spec: { volumeLifecycleModes: [Ephemeral] }`,
  })
  assert.deepEqual(
    explain(texts, 'mount shop/db volume a').map(({ reason }) => reason),
    ['It is not mounted if dev is applied', 'It can be mounted if prod is applied'],
  )
})

it('The name in a patch can be a placeholder', () => {
  const texts = textsOf({
    'kustomization.yaml': 'resources: [deny.yaml]\npatches: [{ path: all.yaml, target: { kind: NetworkPolicy } }]',
    'deny.yaml': DENY,
    'all.yaml': DENY.replace('deny', '"*"'),
  })
  assert.deepEqual(
    check(texts).filter(({ severity }) => severity === 'error'),
    [],
  )
})

it('An invalid value in a base is only an error if an overlay keeps it', () => {
  const files = {
    'base/kustomization.yaml': 'resources: [a.yaml]',
    'base/a.yaml': ALLOW.replace('[{}]', '[{ from: [{ ipBlock: { cidr: patch-me } }] }]'),
    'prod/kustomization.yaml': 'resources: [../base]\npatches: [{ path: a.yaml }]',
    'prod/a.yaml': ALLOW,
  }
  const severities = [
    files,
    { ...files, 'prod/a.yaml': DENY },
    { ...files, 'dev/kustomization.yaml': 'resources: [../base]' },
  ].map(one => check(textsOf(one)).find(({ rule }) => rule === 'apiserver/invalid')?.severity)
  assert.deepEqual(severities, [undefined, 'error', 'error'])
})

const PATHS: Record<string, (path: string) => string> = {
  'Windows paths': path => `C:\\My Work\\${path.replaceAll('/', '\\')}`,
  'Windows URIs': path => `file:///c%3A/My%20Work/${encodeURI(path)}`,
  'URIs of a network share': path => `file://server/share/${encodeURI(path)}`,
  'macOS URIs': path => `file:///Users/ada/${encodeURI(path.normalize('NFD'))}`,
}

for (const [title, toUri] of Object.entries(PATHS)) {
  it(`Overlays find their files by ${title}, with CRLF`, () => {
    const texts = textsOf({
      'prod/kustomization.yaml': 'namespace: shop\nresources: [../café]\n',
      'café/kustomization.yaml': 'resources: [deny.yaml]\n',
      'café/deny.yaml': `${POD}---\n${DENY}`.replaceAll('shop', 'base'),
    }).map(({ uri, text }) => ({ uri: toUri(uri), text: text.replaceAll('\n', '\r\n') }))
    assert.equal(explain(texts, REQUEST)[0]?.reason, 'shop/deny denies all ingress of shop/db')
  })
}

it('A variable of envsubst without braces can be any namespace', () => {
  const texts = textsOf({ 'db.yaml': POD, 'deny.yaml': DENY.replace('shop', '$NAMESPACE') })
  assert.match(explain(texts, REQUEST)[0]?.verdict ?? '', /^Depends: It is denied if /)
  assert.deepEqual(
    reach(texts).verdicts.filter(({ allowed }) => allowed === 'none'),
    [],
  )
  assert.deepEqual(
    check(texts).filter(({ severity }) => severity === 'error'),
    [],
  )
})

it('A file keeps its errors if it is checked without the patches of its kustomization', () => {
  const kustomization = 'resources: [deny.yaml]\npatches: [{ path: other.yaml }]'
  const texts = textsOf({
    'kustomization.yaml': kustomization,
    'deny.yaml': DENY.replace('{}', '{}, policyTypes: [In]'),
  })
  assert.equal(check(texts)[0]?.severity, 'error')
})
