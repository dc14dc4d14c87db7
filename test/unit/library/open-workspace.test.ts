import assert from 'node:assert/strict'
import { it } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { explainInput } from '../../../server/src/features/query/explain.ts'
import { listConnections } from '../../../server/src/features/query/reach.ts'
import { openWorkspace } from '../../../server/src/index.ts'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'

const REQUEST = 'shop/web -> shop/db 5432'
const policy = (ingress: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: db, namespace: shop}\nspec: {podSelector: {}, ingress: ${ingress}}\n`
const DENY = { uri: 'base/policy.yaml', text: policy('[]') }

it('withFile changes, adds and removes a file, and leaves the workspace as it is', () => {
  const workspace = openWorkspace([DENY])
  const all = [
    workspace.withFile(DENY.uri, policy('[{}]')),
    workspace.withFile('base/other.yaml', policy('[{}]').replace('name: db', 'name: other')),
    workspace.withFile(DENY.uri, undefined),
    workspace,
  ]
  assert.deepEqual(
    all.map(one => one.explain(REQUEST)[0]?.word),
    ['Allowed', 'Allowed', undefined, 'Denied'],
  )
})

it('An invalid request has a problem, and one to which no policy applies does not', () => {
  const workspace = openWorkspace([])
  const [invalid, unanswered] = [workspace.explain('shop/web -> shop/db 99999'), workspace.explain(REQUEST)]
  assert.deepEqual([invalid.length, unanswered.length, unanswered.problem], [0, 0, undefined])
  assert.match(invalid.problem?.message ?? '', /65535/)
})

it('An answer names its targets, and a problem the overlays that have it', () => {
  const patch = `patches: [{target: {name: db}, patch: '[{op: add, path: /spec/ingress/-, value: {ports: [{port: 0}]}}]'}]`
  const files = [
    DENY,
    { uri: 'base/kustomization.yaml', text: 'resources: [policy.yaml]' },
    { uri: 'prod/kustomization.yaml', text: 'resources: [../base]' },
    { uri: 'test/kustomization.yaml', text: `resources: [../base]\n${patch}` },
  ]
  assert.deepEqual(openWorkspace(files, { targets: [{ kustomize: 'prod' }] }).explain(REQUEST)[0]?.targets, ['prod'])
  const [problem, ...others] = openWorkspace(files).check()
  assert.deepEqual([problem?.uri, problem?.range.start.line, others], ['test/kustomization.yaml', 1, []])
  const broken = openWorkspace(files).withFile(DENY.uri, policy('{}').replace('ingress: {}', 'policyTypes: [In]'))
  const repaired = `resources: [../base]\npatches: [{target: {name: db}, patch: '[{op: remove, path: /spec/policyTypes}]'}]`
  assert.match(
    broken.withFile('prod/kustomization.yaml', repaired).check()[0]?.message ?? '',
    /In test, but not in prod\.$/,
  )
})

it('A question does not parse a file that cannot matter to it', () => {
  const dashboard = fileOfText({ uri: 'base/dashboard.json', text: '{"title": "Pods", "panels": []}' })
  const unparsed = { ...dashboard, stream: () => assert.fail('parsed'), documents: () => assert.fail('parsed') }
  const snapshot = createSnapshot([fileOfText(DENY), unparsed])
  assert.equal(explainInput(REQUEST, snapshot, {}).length, 1)
  runSync(listConnections(snapshot, {}))
  assert.deepEqual(dashboard.objects(), [])
})

it('An overlay can end with a slash, and an unknown one is a problem', () => {
  const files = [DENY, { uri: 'base/kustomization.yaml', text: 'resources: [policy.yaml]' }]
  assert.deepEqual(openWorkspace(files, { targets: [{ kustomize: 'base/' }] }).explain(REQUEST)[0]?.targets, ['base'])
  assert.match(
    openWorkspace(files, { targets: [{ kustomize: 'bsae' }] }).check()[0]?.message ?? '',
    /"bsae" has no kustomization/,
  )
})

it('An answer is not definite if a kustomization takes in itself', () => {
  const [answer] = openWorkspace([
    DENY,
    { uri: 'base/kustomization.yaml', text: 'resources: [policy.yaml, ../base]' },
  ]).explain(REQUEST)
  assert.match(answer?.verdict ?? '', /^Denied by these files: .*\. Not read: .*it includes itself/)
})

it('Files without roles get an RBAC answer, unless an audit policy answers', () => {
  const workspace = openWorkspace([
    { uri: 'shop.yaml', text: 'apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}' },
  ])
  const audited = workspace.withFile('audit.yaml', 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None}]')
  const kinds = [workspace, audited].map(one => one.explain('get pods -n shop').map(({ kind }) => kind))
  assert.deepEqual(kinds, [['rbac'], ['audit-policy']])
})
