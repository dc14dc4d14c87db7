/** For each form of a request: the title of the first exact edit, after which explain allows it, or why there is none. */
import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { openWorkspace, type SourceText } from '../../../server/src/index.ts'
import {
  admin,
  cilium,
  denyAll,
  granted,
  manifest,
  podsWith,
  service,
  workload,
} from '../../support/allow-manifests.ts'

type Files = string | Record<string, string>

const sourcesOf = (files: Files): SourceText[] =>
  Object.entries(typeof files === 'string' ? { 'a.yaml': files } : files).map(([uri, text]) => ({ uri, text }))

function allow(files: Files, request: string): string {
  const { edits, remaining } = openWorkspace(sourcesOf(files)).allow(request, { exact: true })
  assert.equal(edits.length === 0, remaining.length > 0)
  for (const edit of edits) {
    const after = new Map([...sourcesOf(files), ...edit.files].map(one => [one.uri, one]))
    const answers = openWorkspace([...after.values()]).explain(request)
    const results = answers.map(({ outcome }) =>
      'published' in outcome ? outcome.published : 'allowed' in outcome && outcome.allowed,
    )
    assert.deepEqual([...new Set(results)], [true], edit.title)
  }
  return edits[0]?.title ?? `None: ${remaining[0]?.reason}`
}

const table = (name: string, rows: [Files, string, string | RegExp][]) =>
  describe(name, () => {
    for (const [i, [files, request, expected]] of rows.entries())
      it(`${i} ${request}`, () =>
        typeof expected === 'string'
          ? assert.equal(allow(files, request), expected)
          : assert.match(allow(files, request), expected))
  })

const inTwoOverlays = (text: string, more = '') => ({
  'base/a.yaml': text,
  'base/kustomization.yaml': 'resources: [a.yaml]\n',
  'dev/kustomization.yaml': `namespace: shop\nresources: [../base]\n${more}`,
  'prod/kustomization.yaml': 'namespace: shop\nresources: [../base]\n',
})

const UNPLACED = workload('web') + workload('db') + denyAll('deny')
const SHOP =
  workload('shop/web') + workload('shop/db') + service('shop/pg', 'db') + denyAll('shop/deny', 'Ingress, Egress')
const LABELED = {
  'a.yaml': SHOP,
  'kustomization.yaml': 'resources: [a.yaml]\ncommonLabels: { env: dev }\n',
  'ops/job.yaml': workload('ops/job'),
}
const ONE = 'Allow TCP 8080 from shop/web to shop/db in a new NetworkPolicy'
const TWO = 'Allow TCP 8080 from shop/web to shop/db in two new NetworkPolicies'

table('connections', [
  [UNPLACED, 'web -> db:8080', ONE.replaceAll('shop/', '')],
  [UNPLACED, 'ops/(app=job) -> db:8080', /^Allow TCP 8080 from ops/],
  [UNPLACED, 'shop/web -> shop/db:8080', ONE],
  [
    inTwoOverlays(UNPLACED, 'commonLabels: { env: dev }'),
    'shop/web -> shop/db:8080',
    `${ONE}. It affects the targets dev and prod`,
  ],
  [LABELED, 'shop/web -> shop/db:8080', TWO],
  [LABELED, 'ops/job -> shop/db:8080', ONE.replace('shop/web', 'ops/job')],
  [SHOP, 'shop/web -> pg.shop.svc:80', TWO.replace('/db', '/pg')],
  [SHOP, 'shop/web -> shop/db', TWO],
  [SHOP, 'shop/(app=new) -> shop/db:8080', TWO.replace('/web', '/(app=new)')],
  [SHOP, 'kube-apiserver -> shop/db:8080', /It also allows any address -> shop\/db.*Dangerous/],
  [SHOP, 'shop/web -> example.com:443', /It also allows shop\/web -> any address.*Dangerous/],
  [
    SHOP + manifest('v1', 'Pod', 'shop/job', 'spec: { containers: [] }'),
    'shop/job -> shop/db:8080',
    /^None: .*Add a label/,
  ],
  [SHOP, 'shop/web -> 192.0.2.1', /^None: No file shows a port/],
])

const ALICE = '{ kind: User, name: alice }'
const GET = "{ apiGroups: [''], resources: [pods], verbs: [get] }"
const WEB = '--as system:serviceaccount:shop:web'
const account = (prefix: string) =>
  manifest('v1', 'ServiceAccount', `${prefix}web`) + granted(`${prefix}web`, GET, '{ kind: ServiceAccount, name: web }')
const PLACED = account('shop/')
const FOREIGN = manifest(
  'rbac.authorization.k8s.io/v1',
  'RoleBinding',
  'shop/more',
  `roleRef: { kind: ClusterRole, name: foreign }\nsubjects: [${ALICE}]`,
)

table('permissions', [
  [account(''), 'list pods --as web', 'Add list on pods to Role default/web'],
  [account(''), `list pods -n shop ${WEB}`, 'Add list on pods to Role shop/web'],
  [account(''), `list pods -n ops ${WEB}`, 'Grant list on pods to shop/web (new Role in ops)'],
  [
    inTwoOverlays(account('')),
    `list pods -n shop ${WEB}`,
    'Add list on pods to Role shop/web. It affects the targets dev and prod',
  ],
  [PLACED, 'list pods -n shop --as system:anonymous', /Dangerous: can do this without logging in/],
  [PLACED, `list nodes ${WEB}`, 'Grant list on nodes to shop/web (new ClusterRole)'],
  [PLACED, 'kubectl --as bob get pods -n shop', 'Grant list on pods to bob (new Role in shop)'],
  [
    { 'a.yaml': PLACED, 'app.yaml': workload('shop/db') + service('shop/pg', 'db') },
    `kubectl apply -f app.yaml ${WEB}`,
    /deployments.*services.* to Role shop\/web\. Dangerous/,
  ],
  [PLACED, 'impersonate users bob --as alice', /^Grant impersonate on users named bob to alice \(new ClusterRole\)/],
  [PLACED + FOREIGN, 'list pods -n shop --as alice', 'Grant list on pods to alice (new Role in shop)'],
  [PLACED, `list pods -n shop ${WEB.replace('web', 'wbe')}`, /^None: .*Did you mean shop\/web/],
  [PLACED, 'list pods -n shop', /^None: It names no user/],
])

it('A title does not repeat a permission for all names', () => {
  const { edits } = openWorkspace(sourcesOf(PLACED)).allow(`delete pods a -n shop ${WEB}`)
  const edit = edits.find(({ alsoOpens }) => alsoOpens.permissions.length > 0)
  assert.equal(edit?.title, 'Add delete on pods to Role shop/web')
})

const GROUP = 'batch.sdewan.akraino.org'
const WRITE = `create mwan3rules.${GROUP} -n edge -l sdewan-bucket-type=b --as alice`
const writer = (json?: string, verbs = 'create', subjects = ALICE) =>
  granted(
    'edge/writer',
    `{ apiGroups: [${GROUP}], resources: [mwan3rules, mwan3policies], verbs: [${verbs}] }`,
    subjects,
    json === undefined ? '' : `  annotations:\n    sdewan-bucket-type-permission: '${json}'\n`,
  )
const ANNOTATED = 'Add bucket b of mwan3rules to the annotation of Role edge/writer'
const NEW_ROLE = 'Grant bucket b of mwan3rules to alice (new Role in edge)'

table('buckets', [
  ...[undefined, '', '{}', '{"mwan3*": ["a"]}', '{"mwan3rules": ["a"]}', '{"mwan3rules": []}'].map(
    (json): [Files, string, string] => [writer(json), WRITE, ANNOTATED],
  ),
  [writer('{'), WRITE, NEW_ROLE],
  [writer('{}', 'create', `${ALICE}, { kind: User, name: bob }`), WRITE, NEW_ROLE],
  [
    writer('{}', 'create, update'),
    WRITE,
    `${ANNOTATED}. It also allows update on mwan3rules (${GROUP}) in bucket b for alice`,
  ],
  [writer('{}', 'get'), WRITE, `Add create on mwan3rules (${GROUP}) to Role edge/writer. ${ANNOTATED}`],
  [writer('{}'), WRITE.replace('create', 'deletecollection'), /^None: Denied: RBAC allows it, but the webhook fails/],
])

const MOUNT = 'mount shop/web volume certs'
const POD = workload('shop/web', 'volumes: [{ name: certs, csi: { driver: certs.example.com } }]')

table('mounts', [[POD, MOUNT, /^None: There are no edits for mounts/]])

it('A request that impersonates needs the permissions of both users', () => {
  const request = { user: 'alice', actingAs: { name: 'bob' }, verb: 'list', resource: 'pods', namespace: 'shop' }
  const { edits, remaining } = openWorkspace(sourcesOf(PLACED)).allow(request)
  assert.deepEqual(remaining, [])
  assert.match(edits[0]?.title ?? '', /^Grant impersonate on users named bob to alice .*Grant list on pods to bob/)
})

it('A request without an edit remains, also if another one gets an edit', () => {
  const { edits, remaining } = openWorkspace(sourcesOf(PLACED)).allow([MOUNT, 'list secrets -n shop --as alice'])
  assert.equal(edits.length, 1)
  assert.match(remaining[0]?.reason ?? '', /no edits for mounts/)
})

const WEB_AND_DB = workload('shop/web') + workload('shop/db')
const TO_DB = 'shop/web -> shop/db TCP 8080'
const fromWeb = (action: string) => `{ action: ${action}, from: [${podsWith('web')}] }`
const IN_NEW_POLICY = 'Allow TCP 8080 from shop/web to shop/db in a new NetworkPolicy'

table('connections under policies of other kinds', [
  [
    WEB_AND_DB + denyAll('shop/deny') + admin('Admin', 5, fromWeb('Deny')),
    TO_DB,
    /^None: It is denied by rule 1 of ClusterNetworkPolicy guard \(Admin tier, priority 5\)\. No NetworkPolicy overrides/,
  ],
  [WEB_AND_DB + denyAll('shop/deny') + admin('Admin', 5, fromWeb('Pass'), fromWeb('Deny')), TO_DB, IN_NEW_POLICY],
  [WEB_AND_DB + denyAll('shop/deny') + admin('Baseline', 5, fromWeb('Deny')), TO_DB, IN_NEW_POLICY],
  [
    WEB_AND_DB + admin('Baseline', 5, fromWeb('Deny')),
    TO_DB,
    /^None: .* \(Baseline tier, priority 5\)\. A new NetworkPolicy would isolate/,
  ],
  [
    WEB_AND_DB + cilium('db', 'ingressDeny', 'fromEndpoints: [{}]'),
    TO_DB,
    /^None: It is denied by deny rule 1 of CiliumNetworkPolicy shop\/db\./,
  ],
])
