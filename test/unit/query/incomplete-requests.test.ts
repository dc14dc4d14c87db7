import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { openWorkspace, type Workspace } from '../../../server/src/index.ts'

const filesOf = (files: Record<string, string>) =>
  openWorkspace(Object.entries(files).map(([uri, text]) => ({ uri, text })))
const workspaceOf = (...objects: string[]) => filesOf({ 'all.yaml': objects.join('\n---\n') })

const object = (type: string, title: string, rest = ''): string => {
  const [kind, apiVersion = 'v1'] = type.split(' ')
  const [name, namespace] = title.split('/').reverse()
  return `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: "${name}"${namespace ? `, namespace: ${namespace}` : ''}}, ${rest}}`
}
const workload = (title: string, app = title.split('/').at(-1)) =>
  object(
    'Deployment apps/v1',
    title,
    `spec: {template: {metadata: {labels: {app: ${app}}}, spec: {containers: [{name: a, ports: [{containerPort: 8080}]}]}}}`,
  )
const policy = (title: string, spec: string) => object('NetworkPolicy networking.k8s.io/v1', title, `spec: {${spec}}`)
const account = (title: string) => object('ServiceAccount', title)
const binding = (title: string, subject: string) =>
  object(
    `${title.includes('/') ? '' : 'Cluster'}RoleBinding rbac.authorization.k8s.io/v1`,
    title,
    `roleRef: {kind: ClusterRole, name: admin}, subjects: [{${subject}}]`,
  )

function answerTo(workspace: Workspace, request: string) {
  const [answer] = workspace.explain(request)
  assert(answer?.kind === 'rbac' || answer?.kind === 'network-policy', request)
  return answer
}

function itAnswers(
  workspace: Workspace,
  rows: readonly [request: string, allowed: boolean | 'depends', verdict: RegExp][],
) {
  for (const [request, allowed, verdict] of rows) {
    it(request, () => {
      const answer = answerTo(workspace, request)
      assert.match(answer.verdict, verdict)
      assert.equal(answer.outcome.allowed, allowed)
    })
  }
}

const FROM_WEB = 'from: [{podSelector: {matchLabels: {app: web}}}]'

describe('a connection without a port', () => {
  const workspace = workspaceOf(
    ...['web', 'db', 'cache', 'jobs'].map(name => workload(`shop/${name}`)),
    object('Service', 'shop/store', 'spec: {selector: {app: db}, ports: [{port: 80, targetPort: 5432}, {port: 81}]}'),
    policy(
      'shop/db',
      `podSelector: {matchLabels: {app: db}}, ingress: [{${FROM_WEB}, ports: [{port: 5432}]}, {ports: [{port: 9090}]}]`,
    ),
    policy('shop/cache', `podSelector: {matchLabels: {app: cache}}, ingress: [{${FROM_WEB}, ports: [{port: 6379}]}]`),
    policy(
      'shop/jobs',
      'podSelector: {matchLabels: {app: jobs}}, policyTypes: [Egress], egress: [{ports: [{port: 443}]}]',
    ),
  )
  itAnswers(workspace, [
    ['web -> cache', true, /^Allowed on TCP 6379: Ingress rule 1 of shop\/cache/],
    [
      'web -> db',
      true,
      /^Allowed on TCP 5432, TCP 9090: Ingress rule 1 of shop\/db allows it, from pods with app=web in shop\. The reason is for TCP 5432, as an example/,
    ],
    ['db -> web', true, /^Allowed on every port: No policy isolates/],
    ['db -> cache', false, /^Denied: No ingress rule of shop\/cache allows it/],
    [
      'web -> db UDP',
      false,
      /^Denied: Ingress rule 1 of shop\/db allows TCP 5432, not UDP 1\. The answer is for every UDP port/,
    ],
    [
      'jobs -> db',
      false,
      /^Denied: Ingress rule 2 of shop\/db allows TCP 9090, not TCP 443\. The reason is for TCP 443, as an example/,
    ],
    ['web -> store', true, /^Allowed on TCP 80: Ingress rule 1/],
    [
      'shop/stranger -> cache',
      'depends',
      /^Depends: shop\/stranger is not in these files\. It is allowed on TCP 6379 if shop\/stranger has app=web\./,
    ],
  ])

  it('lists exactly the ports that are allowed if they are asked', () => {
    for (const from of ['web', 'db', 'jobs'])
      for (const to of ['web', 'db', 'cache']) {
        const { outcome } = answerTo(workspace, `${from} -> ${to}`)
        assert('ports' in outcome && outcome.ports)
        for (const port of [1, 443, 5432, 5433, 6379, 9090]) {
          const isListed: boolean = outcome.ports.some(
            one => one.protocol === 'TCP' && one.first <= port && port <= one.last,
          )
          assert.equal(answerTo(workspace, `${from} -> ${to} ${port}`).outcome.allowed, isListed)
        }
      }
  })

  const allowing = (port: number) =>
    [
      workload('shop/web'),
      workload('shop/db'),
      policy('shop/db', `podSelector: {}, ingress: [{ports: [{port: ${port}}]}]`),
    ].join('\n---\n')
  itAnswers(filesOf({ 'dev/all.yaml': allowing(1), 'prod/all.yaml': allowing(2) }), [
    [
      'shop/web -> shop/db',
      'depends',
      /^Depends on the installation: Allowed on TCP 1 in dev\/all\.yaml\. Allowed on TCP 2 in prod\/all\.yaml/,
    ],
  ])
})

describe('files without policies and roles', () => {
  itAnswers(workspaceOf(workload('shop/web'), workload('shop/db')), [
    ['web -> db 80', true, /^Allowed: No policy isolates/],
    ['get secrets -n shop --as shop/default', false, /^Denied: No binding applies[^.]*$/],
  ])
})

describe('a workload that no file has', () => {
  itAnswers(
    workspaceOf(
      workload('shop/prod-web'),
      workload('shop/cart'),
      object('Service', 'shop/store', 'spec: {selector: {app: x}}'),
    ),
    [
      ['web -> cart 80', 'depends', /^Depends: web is not in these files\. Did you mean shop\/prod-web\?$/],
      [
        'shop/web -> shop/crat',
        'depends',
        /^Depends: shop\/web and shop\/crat are .* Did you mean shop\/prod-web and shop\/cart\?$/,
      ],
      ['shpo/cart -> prod-web 80', 'depends', /Did you mean shop\/cart\?$/],
      ['cart -> stoer.shop.svc 80', 'depends', /^Depends: Service shop\/stoer .* Did you mean shop\/store\?$/],
      ['cart -> shop/sts/prod-web 80', 'depends', /Did you mean shop\/Deployment\/prod-web\?$/],
      [
        'other/cart -> prod-web 80',
        'depends',
        /^Depends: other\/cart is not in these files\. Did you mean shop\/cart\? No policy isolates/,
      ],
      ['ops/probe -> cart 80', true, /^Allowed.*ops\/probe is not in these files; its labels do not matter$/],
      ['cart -> kube-system/kube-dns UDP 53', true, /^[^.]*$/],
      ['cart-6d4cf56db6-x2x8q -> store 80', true, /^[^.]*$/],
      [
        'cart -> example.com 443',
        true,
        /^Allowed: No policy isolates shop\/cart for egress\. example\.com is read as a host outside the cluster$/,
      ],
    ],
  )
})

describe('the short name of a service account', () => {
  const workspace = workspaceOf(
    ...['shop/web', 'shop/jobs', 'blog/jobs', 'shop/alice', 'shop/prod-backup'].map(account),
    binding('shop/web', 'kind: ServiceAccount, name: web'),
    binding('shop/bot', 'kind: ServiceAccount, name: bot, namespace: ops'),
    binding('blog/alice', 'kind: User, name: alice'),
    binding('blog/team', 'kind: User, name: team/bob'),
    binding('all', 'kind: Group, name: ops'),
  )
  itAnswers(workspace, [
    ['get secrets -n shop --as shop/web', true, /RoleBinding shop\/web$/],
    ['get secrets -n shop --as web', true, /RoleBinding shop\/web$/],
    ['GET /api/v1/namespaces/shop/secrets as bot', true, /RoleBinding shop\/bot$/],
    ['get secrets -n blog --as alice', true, /RoleBinding blog\/alice$/],
    ['get secrets -n blog --as team/bob', true, /RoleBinding blog\/team$/],
    ['get secrets -n blog --as jobs', false, /^(?!.*not in these files)/],
    ['get secrets -n shop --as "web"', false, /Did you mean system:serviceaccount:shop:web\?$/],
    ['kubectl auth can-i get secrets -n shop --as shop/web', false, /Did you mean system:serviceaccount:shop:web\?$/],
    [
      'get secrets -n shop --as shop/backup',
      'depends',
      /^Depends: ServiceAccount shop\/backup .* Did you mean shop\/prod-backup\?$/,
    ],
    ['get secrets -n shop --as shop/stranger', false, /^Denied.*ServiceAccount shop\/stranger is not in these files$/],
    ['get secrets -n shop --as kube-system/job-controller', false, /^(?!.*not in these files)/],
  ])

  it('is rejected if several namespaces have it', () => {
    assert.match(
      workspace.explain('get nodes --as jobs').problem?.message ?? '',
      /^shop and blog have a service account jobs/,
    )
    assert.match(workspace.permissions({ user: 'jobs' }).notes.join(), /^shop and blog have/)
  })

  it('works for permissions', () => {
    for (const user of ['web', 'shop/web'])
      assert.equal(workspace.permissions({ user }).user, 'system:serviceaccount:shop:web')
    assert.match(
      workspace.permissions({ user: 'backup' }).notes.join(),
      /Did you mean system:serviceaccount:shop:prod-backup\?/,
    )
  })

  it('is a user if an audit policy names it', () => {
    const text = '{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Request, users: [shop/web]}]}'
    assert.match(workspaceOf(text).explain('get pods --as shop/web')[0]?.verdict ?? '', /^Logged at level Request:/)
  })

  it('holders of a request without a namespace are those of all namespaces', () => {
    const placesOf = (request: string) => workspace.whoMay(request).holders.map(one => `${one.name} ${one.grantedIn}`)
    assert.deepEqual(placesOf('get secrets'), ['ops ', 'web shop', 'bot shop', 'alice blog', 'team/bob blog'])
    assert.deepEqual(placesOf('kubectl exec web-0 -- sh'), placesOf('get secrets'))
    assert.deepEqual(placesOf('get secrets -n blog'), ['ops ', 'alice blog', 'team/bob blog'])
    assert.deepEqual(placesOf('list secrets -A'), ['ops '])
  })
})

describe('a chart', () => {
  const workspace = filesOf({
    'notes/Chart.yaml': '{apiVersion: v2, name: notes, version: 1.0.0}',
    'notes/templates/all.yaml': [
      workload('{{ .Release.Name }}-notes', 'web'),
      workload('{{ .Release.Name }}-db', 'db'),
      account('{{ .Release.Name }}-notes'),
      object(
        'RoleBinding rbac.authorization.k8s.io/v1',
        'b',
        'roleRef: {kind: ClusterRole, name: admin}, subjects: [{kind: ServiceAccount, name: "{{ .Release.Name }}-notes"}]',
      ),
      policy('db', `podSelector: {matchLabels: {app: db}}, ingress: [{${FROM_WEB}, ports: [{port: 5432}]}]`),
    ].join('\n---\n'),
  })
  itAnswers(workspace, [
    ['blog-notes -> blog-db', true, /^Allowed on TCP 5432: Ingress rule/],
    ['blog-notes -> blog-bd', 'depends', /Did you mean (default\/)?blog-db\?$/],
    ['get secrets -n blog --as blog/blog-notes', true, /^Allowed/],
    ['get secrets -n blog --as blog-notes', true, /^Allowed/],
  ])

  it('has holders and workloads by their names', () => {
    assert.equal(workspace.whoMay('get secrets').holders.length, 1)
    assert.equal(workspace.reach({ workload: 'blog-db' }).inScope, 1)
  })
})

it('the scope of reach can be a name without a namespace', () => {
  const workspace = workspaceOf(workload('shop/web'), workload('shop/db'), workload('blog/db'))
  const counts = ['web', 'Deployment/web', 'db', 'shop/db', 'StatefulSet/web'].map(
    name => workspace.reach({ workload: name }).inScope,
  )
  assert.deepEqual(counts, [1, 1, 2, 1, 0])
})
