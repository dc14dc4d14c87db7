/** Tests when an answer gets a note or a condition, and which row it shows. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { analyzers } from '../../../../server/src/analyzers/index.ts'
import { completedTask, runSync } from '../../../../server/src/base/task.ts'
import { check, type WorkspaceOptions } from '../../../../server/src/index.ts'
import { askSnapshot } from '../../../../server/src/workspace/answers/ask.ts'
import type { SnapshotQuery } from '../../../../server/src/workspace/answers/context.ts'
import { findOriginObjects } from '../../../../server/src/workspace/answers/origins.ts'
import { findDisabledParts } from '../../../../server/src/workspace/answers/scenarios/toggles.ts'
import { selectTargets } from '../../../../server/src/workspace/target-selection/clusters.ts'
import { denyAll, manifest, service, workload } from '../../../support/allow-manifests.ts'
import {
  account,
  ask,
  chart,
  clusterBinding,
  EVERYONE,
  type Files,
  fluxCluster,
  ifValue,
  ingressPolicy,
  overlay,
  podClusterRole,
  podGrant,
  remoteRelease,
  toSources,
  uncertainOverlay,
} from '../../../support/small-projects.ts'
import { snapshotOfTexts } from '../../../support/snapshot.ts'

const AS_WEB = 'list pods -n shop --as shop/web'
const TO_DB = 'shop/web -> shop/db 8080'
const PODS = workload('shop/web') + workload('shop/db')
const ISOLATED_PODS = PODS + denyAll('shop/deny')

function openCluster(files: Files) {
  const snapshot = snapshotOfTexts(toSources(files))
  const [cluster] = runSync(selectTargets(snapshot, { participants: [] }, {})).clusters
  assert.ok(cluster)
  return { snapshot, cluster }
}

describe("Cilium's audit mode", () => {
  const config = manifest('v1', 'ConfigMap', 'kube-system/cilium-config', 'data: { policy-audit-mode: "true" }')
  const isDoubted = (files: Files, options: WorkspaceOptions = {}) =>
    ask(files, TO_DB, options).outcome.dependsOn?.some(reason => reason.includes('audit mode'))

  test('is found in the files of a Flux cluster', () =>
    assert.ok(isDoubted(fluxCluster('prod', ISOLATED_PODS + config))))

  test('is found in chart values', () =>
    assert.ok(isDoubted({ 'app.yaml': ISOLATED_PODS, 'cilium.yaml': 'policyAuditMode: true' })))

  test('is ignored outside of the Flux cluster', () =>
    assert.ok(!isDoubted({ ...fluxCluster('prod', ISOLATED_PODS), 'lab/cilium.yaml': config })))

  test('is not mentioned for an allowed connection', () =>
    assert.ok(!isDoubted({ 'app.yaml': PODS + ingressPolicy('shop/db', 'db', '{}') + config })))
})

describe('an unknown change', () => {
  const objects =
    ISOLATED_PODS +
    service('shop/store', 'db') +
    service('shop/front', 'web') +
    workload('blog/wiki') +
    manifest('v1', 'Namespace', 'shop') +
    manifest('v1', 'Namespace', 'blog')

  test.each([
    ["a workload in the Service's namespace", 'name: db', true],
    ['a workload in another namespace', 'name: wiki', false],
    ['another Service', 'name: front', false],
    ["the pods' Namespace", 'name: shop', true],
    ['another Namespace', 'name: blog', false],
  ])('to %s (%s) makes a connection to a Service uncertain: %s', (_, patchTarget, isUncertain) => {
    assert.equal(
      ask(uncertainOverlay(objects, patchTarget), 'shop/web -> shop/store 80').word,
      isUncertain ? 'Depends' : 'Denied',
    )
  })

  test.each([
    ['Role', 'Denied'],
    ['RoleBinding', 'Denied'],
    ['ClusterRoleBinding', 'Depends'],
  ])('to a %s gives "%s" for a cluster-wide request', (kind, word) => {
    const roles = account('shop/web') + podGrant('shop/reader', 'get') + clusterBinding('view')
    assert.equal(ask(uncertainOverlay(roles, `kind: ${kind}`), 'list nodes --as shop/web').word, word)
  })

  test('is recorded for a JSON patch with a missing path in a list item, and the item stays', () => {
    const patch = '[{"op": "add", "path": "/rules/0/resourceNames/-", "value": "web"}]'
    const files = overlay(
      'prod',
      podGrant('shop/reader', 'list'),
      `patches: [{ target: { kind: Role }, patch: '${patch}' }]`,
    )
    const { word, likely } = ask(files, AS_WEB)
    assert.deepEqual([word, likely], ['Depends', 'Allowed'])
  })
})

describe('a chart toggle', () => {
  test('is tried once if it enables two templates', () => {
    const { snapshot, cluster } = openCluster({
      ...chart('shop', PODS, 'locked: false'),
      'shop/templates/a.yaml': ifValue('locked', denyAll('a')),
      'shop/templates/b.yaml': ifValue('locked', denyAll('b')),
    })
    const { toggles } = runSync(findDisabledParts(snapshot, cluster, ['NetworkPolicy']))
    assert.deepEqual(
      toggles.map(({ title }) => title),
      ['locked=true'],
    )
  })

  const withRule = chart(
    'shop',
    `${ISOLATED_PODS}  ingress:\n${ifValue('open', '  - ports: [{ port: 8080 }]\n')}`,
    'open: false',
  )
  const withPolicy = {
    ...chart('shop', ISOLATED_PODS, 'open: false'),
    'shop/templates/open.yaml': ifValue('open', ingressPolicy('shop/db', 'db', '{}')),
  }

  test.each([
    ['a rule', withRule],
    ['a policy', withPolicy],
  ])('that adds %s gets a note, unless it breaks another template', (_, files) => {
    assert.deepEqual(ask(files, TO_DB).notes, ['With open=true: allowed'])
    const broken = { 'shop/templates/role.yaml': ifValue('open', podClusterRole('{{ include "missing" . }}', 'get')) }
    assert.deepEqual(ask({ ...files, ...broken }, TO_DB).notes, [])
  })
})

test.each([
  ['agree, the most informative', true, 'prod'],
  ['disagree, the first', false, 'dev'],
])('if the rows %s is shown', (_, isSame, name) => {
  const files = {
    ...overlay('dev', podClusterRole('reader', 'get')),
    ...overlay('prod', podClusterRole('reader', 'list') + clusterBinding('reader')),
  }
  const analyzer = analyzers.find(({ id }) => id === 'rbac')
  assert.ok(analyzer)
  const countPolicies: SnapshotQuery<number> = {
    type: 'list',
    analyzer,
    participants: [],
    namespaces: [],
    ask: ({ policies }) => completedTask(policies.length),
    isSame: () => isSame,
    weightOf: count => count,
    decidingObjects: () => [],
  }
  assert.equal(runSync(askSnapshot(snapshotOfTexts(toSources(files)), countPolicies, {})).shown.name, name)
})

test('the allowed ports depend on the namespace that a policy is applied to', () => {
  const allowing = (place: string, port: number) => ingressPolicy(place, 'db', `{ ports: [{ port: ${port} }] }`)
  const files = { 'app.yaml': allowing('shop/http', 80) + allowing('https', 443) }
  assert.equal(ask(files, 'blog/(app=web) -> shop/(app=db)').word, 'Depends')
})

test('a workload without a namespace can be in the namespace of the policy that admits it', () => {
  const policy = ingressPolicy('shop/db', 'db', '{ from: [{ podSelector: {} }] }')
  assert.match(
    ask({ 'app.yaml': workload('web') + workload('shop/db') + policy }, 'web -> shop/db 8080').verdict,
    /applied to shop/,
  )
})

test('no note repeats that an account is only in an unread source', () => {
  const { verdict, notes } = ask(
    fluxCluster('prod', remoteRelease('shop') + podGrant('shop/reader', 'get', EVERYONE)),
    AS_WEB,
  )
  assert.match(verdict, /no file defines this account/i)
  assert.deepEqual(notes, [])
})

test('an unrendered template is not rejected, because its output can differ from its text', () => {
  const policy = ingressPolicy('shop/db', 'db', '{ ports: [{ port: 80, protocol: tcp }] }')
  const template = policy.replace('metadata:', 'metadata:\n  labels: { team: {{ team }} }')
  assert.equal(ask({ 'app.yaml': PODS + template }, TO_DB).word, 'Denied')
})

test('an item of a List is not confused with another item of the same name', () => {
  const items = ['Role', 'RoleBinding'].map(kind => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind,
    metadata: { name: 'reader' },
  }))
  const { cluster } = openCluster({ 'list.yaml': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) })
  const roles = [...cluster.sources.keys()].filter(({ kind }) => kind === 'Role')
  assert.deepEqual(
    findOriginObjects(roles, cluster).map(({ kind }) => kind),
    ['Role'],
  )
})

test('plain files that are alternatives are named, even if they agree', () => {
  const granting = (verbs: string) => account('shop/web') + podGrant('shop/reader', verbs)
  assert.deepEqual(ask({ 'dev/a.yaml': granting('list'), 'prod/a.yaml': granting('get, list') }, AS_WEB).targets, [
    'dev/a.yaml',
    'prod/a.yaml',
  ])
})

test('a rejected policy that would select the pod is mentioned with either verdict', () => {
  const rejected = ingressPolicy('shop/typo', 'db', '{ ports: [{ port: 80, protocol: tcp }] }')
  const mentionsRejection = (rules: string) =>
    /rejects/.test(JSON.stringify(ask({ 'app.yaml': PODS + rejected + ingressPolicy('shop/db', 'db', rules) }, TO_DB)))
  assert.equal(mentionsRejection(''), true)
  assert.equal(mentionsRejection('{}'), true)
})

test('a rejected role does not hide its valid duplicate', () => {
  const roles = podClusterRole('reader', 'list') + podClusterRole('reader', '')
  assert.equal(ask({ 'app.yaml': roles + clusterBinding('reader') }, AS_WEB).word, 'Allowed')
})

test('the account "default" keeps its likely verdict next to an unread source, although no file defines it', () => {
  const files = fluxCluster('prod', remoteRelease('shop') + podGrant('shop/reader', 'get', EVERYONE))
  assert.equal(ask(files, 'list pods -n shop --as shop/default').likely, 'Denied')
})

test('a commented-out policy of a Flux cluster is not a disabled application', () => {
  const files = {
    ...fluxCluster('prod', PODS),
    'apps/prod/kustomization.yaml': 'resources:\n- all.yaml\n- web.yaml\n# - deny.yaml\n',
    'apps/prod/deny.yaml': denyAll('shop/deny'),
    'apps/prod/web.yaml': `${ingressPolicy('shop/web', 'web')}# expect: ${TO_DB} => allowed\n`,
  }
  assert.deepEqual(
    check(toSources(files)).filter(({ rule }) => rule.startsWith('expect/')),
    [],
  )
})
