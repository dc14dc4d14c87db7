/** Tests what a diff lists as not compared, and how it uses the targets that did not change. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { openWorkspace } from '../../../server/src/index.ts'
import { createChangeTest } from '../../../server/src/workspace/target-selection/changes.ts'
import { selectTargets } from '../../../server/src/workspace/target-selection/clusters.ts'
import { denyAll, manifest, workload } from '../../support/allow-manifests.ts'
import {
  account,
  chart,
  clusterBinding,
  type Files,
  fluxCluster,
  ifValue,
  ingressPolicy,
  overlay,
  podClusterRole,
  podGrant,
  remoteRelease,
  toSources,
} from '../../support/small-projects.ts'
import { snapshotOfTexts } from '../../support/snapshot.ts'
import { describeOmission, diffAfter } from './project.ts'

const listReasons = (...change: Parameters<typeof diffAfter>) =>
  diffAfter(...change).notCompared.map(({ reason }) => reason)

const READER = podClusterRole('reader', 'get')
const WIDER_READER = podClusterRole('reader', 'get, list')
const BINDING = clusterBinding('reader')

describe('with a dependency that is not downloaded', () => {
  const plain = chart('shop', account('web'))
  const dependencies = 'dependencies: [{ name: redis, version: 2.0.0, repository: "https://example.com" }]\n'
  const chartFile = plain['shop/Chart.yaml'] + dependencies
  const files = { ...plain, 'shop/Chart.yaml': chartFile }

  test('adding it is listed once', () => {
    assert.deepEqual(
      diffAfter(plain, files).notCompared.map(({ dependency }) => dependency),
      ['redis'],
    )
  })

  test('another change to Chart.yaml does not list it', () => {
    assert.deepEqual(listReasons(files, { 'shop/Chart.yaml': `${chartFile}description: A shop` }), [])
  })

  test('a template that starts to fail needs the download, and is not an error', () => {
    const edit = { 'shop/templates/role.yaml': podClusterRole('{{ include "redis.name" . }}', 'get') }
    const findFailure = (before: Files) =>
      diffAfter(before, edit).notCompared.find(({ changedLine }) => changedLine?.uri.endsWith('role.yaml'))
    assert.deepEqual([findFailure(files)?.isError, findFailure(files)?.needsDownload], [undefined, true])
    assert.deepEqual([findFailure(plain)?.isError, findFailure(plain)?.needsDownload], [true, undefined])
  })

  test('a missing resource of the same target is still an error', () => {
    const settings = 'helmGlobals: { chartHome: .. }\nhelmCharts: [{ name: shop, releaseName: shop }]'
    const { notCompared } = diffAfter(
      { ...files, ...overlay('prod', READER, settings) },
      { 'prod/kustomization.yaml': `resources: [all.yaml, gone.yaml]\n${settings}` },
    )
    assert.match(notCompared.find(({ isError }) => isError)?.reason ?? '', /gone\.yaml.*not in these files/)
  })
})

test('an object whose kind is written with an escape sequence is named', () => {
  const escaped = BINDING.replace('ClusterRoleBinding', '"Cluster\\x52oleBinding"')
  assert.match(
    listReasons({}, { 'binding.yaml': escaped }).join(),
    /has ClusterRoleBinding reader in an unusual notation/,
  )
})

test('an unbound role that loses a verb is listed if nothing else changes', () => {
  assert.deepEqual(listReasons({ 'role.yaml': WIDER_READER }, { 'role.yaml': READER }), ['ClusterRole reader'])
})

test('a policy that moves to another file and becomes stricter is not listed as having no effect', () => {
  const before = {
    'pods.yaml': workload('shop/web') + workload('shop/db'),
    'old.yaml': ingressPolicy('shop/db', 'db', '{ from: [{ podSelector: {} }] }'),
  }
  const stricter = ingressPolicy('shop/db', 'db', '{ from: [{ podSelector: {} }], ports: [{ port: 80 }] }')
  assert.deepEqual(listReasons(before, { 'old.yaml': null, 'new.yaml': stricter }), [])
})

describe('the note about an outdated copy of a role', () => {
  const listNotes = (other: string) =>
    diffAfter(
      { ...overlay('dev', READER + BINDING), ...overlay('prod', other) },
      { 'dev/all.yaml': WIDER_READER + BINDING },
    ).notes

  test('names the file of another overlay', () => {
    assert.deepEqual(listNotes(READER + BINDING), [
      'The copy of ClusterRole reader in prod/all.yaml lacks list on pods.',
    ])
  })

  test.each([
    ['a longer name', podClusterRole('reader-2', 'get')],
    ['no rules', READER.replace(/rules:.*/, '')],
  ])('ignores a role with %s', (_, other) => assert.deepEqual(listNotes(other + BINDING), []))

  test('ignores a Role in another namespace', () => {
    const before = { 'shop.yaml': podGrant('shop/reader', 'get'), 'blog.yaml': podGrant('blog/reader', 'get') }
    assert.deepEqual(diffAfter(before, { 'shop.yaml': podGrant('shop/reader', 'get, list') }).notes, [])
  })
})

describe('a changed chart next to a Flux cluster', () => {
  const listWhatIfs = (deployed: string, before: string, after: string) =>
    diffAfter({ ...fluxCluster('prod', deployed), ...chart('roles', before) }, chart('roles', after))
      .permissions.filter(({ rule }) => rule?.verbs?.includes('list'))
      .map(({ onlyWith }) => onlyWith)

  test("is a what-if for the cluster's bindings", () =>
    assert.deepEqual(listWhatIfs(BINDING, READER, WIDER_READER), ['roles applied']))

  test('counts as applied if it binds an account that the cluster leaves unbound', () =>
    assert.deepEqual(listWhatIfs(account('shop/web') + WIDER_READER, '', BINDING), [undefined]))
})

test.each([
  ['a workload in its namespace', overlay('other', workload('shop/web')), true],
  ["a chart's workload, which can be in any namespace", chart('other', workload('web')), false],
  ['a Namespace', overlay('other', manifest('v1', 'Namespace', 'blog')), false],
])('whether a changed policy for all pods is related to %s', (_, files, isRelated) => {
  const snapshot = snapshotOfTexts(toSources({ ...files, 'locks/all.yaml': denyAll('shop/deny') }))
  const targets = runSync(selectTargets(snapshot, { participants: [] }, {})).clusters.flatMap(
    cluster => cluster.targets,
  )
  const objects = targets.flatMap(target => target.resources.map(({ object }) => ({ object, target })))
  const [policy, other] = ['locks', 'other'].map(path => objects.find(({ target }) => target.path.startsWith(path)))
  assert.ok(policy && other)
  assert.equal(createChangeTest([policy], targets)(other.object, other.target), isRelated)
})

test('values files are listed if trying the toggles of their chart takes too many steps', () => {
  const toggles = ['a', 'b', 'c', 'd', 'e', 'f']
  const roles = toggles.map(key => [`shop/templates/${key}.yaml`, ifValue(key, podGrant(key, '{{ .Values.verb }}'))])
  const values = `verb: get\n${toggles.map(key => `${key}: false`).join('\n')}`
  const expensive = `{{ if or ${toggles.map(key => `.Values.${key}`).join(' ')} }}{{ range until 200 }}{{ $_ := until 10000 }}{{ end }}{{ end }}\n${workload('web')}`
  const withVerb = (verb: string) => ({
    'shop/values-dev.yaml': `verb: ${verb}`,
    'shop/values-prod.yaml': `verb: ${verb}`,
  })
  const reasons = listReasons(
    { ...chart('shop', expensive, values), ...Object.fromEntries(roles), ...withVerb('watch') },
    withVerb('list'),
  )
  assert.match(
    reasons.join(),
    /values-dev\.yaml \(too large: trying all toggles.*values-prod\.yaml \(too large: trying all toggles/,
  )
})

describe('a changed RoleBinding finds the file in another folder that has', () => {
  const [, role = '', binding = ''] = podGrant('shop/reader', 'get').split('---')
  test.each([
    ['its Role', role, binding],
    ['its ClusterRole', READER, binding.replace('kind: Role,', 'kind: ClusterRole,')],
  ])('%s', (_, definition, added) => {
    const { permissions } = diffAfter({ 'roles/all.yaml': definition }, { 'shop/binding.yaml': added })
    assert.deepEqual(
      permissions.map(({ rule }) => rule?.verbs),
      [['get']],
    )
  })
})

describe('a gap that both versions have is listed', () => {
  test('if its template changes', () => {
    const failing = (verbs: string) => chart('shop', podClusterRole('{{ include "missing" . }}', verbs))
    assert.match(listReasons(failing('get'), failing('list')).join(), /missing/)
  })

  test('with the values and the version that change', () => {
    const release = (version: string, mode: string) =>
      fluxCluster(
        'prod',
        manifest(
          'helm.toolkit.fluxcd.io/v2',
          'HelmRelease',
          'shop/web',
          `spec: { chart: { spec: { chart: web, version: ${version} } }, values: { mode: ${mode} } }`,
        ),
      )
    assert.match(
      diffAfter(release('1.0.0', 'a'), release('2.0.0', 'b')).notCompared.map(describeOmission).join(),
      /version 1\.0\.0 → 2\.0\.0, and sets mode \|/,
    )
  })
})

test('a chart and a folder that both change are compared together', () => {
  const { permissions } = diffAfter(
    { ...chart('roles', READER), 'app/all.yaml': account('shop/web') },
    { ...chart('roles', WIDER_READER), 'app/all.yaml': account('shop/web') + BINDING },
  )
  assert.ok(permissions.some(({ rule }) => rule?.verbs?.includes('list')))
})

test('a values file that makes a disabled role invalid is listed', () => {
  const files = chart(
    'shop',
    ifValue('enabled', podClusterRole('"{{ .Values.name }}"', 'get').replace(/rules:.*/, '')),
    'enabled: false\nname: reader',
  )
  assert.match(
    listReasons({ ...files, 'shop/values-prod.yaml': 'name: viewer' }, { 'shop/values-prod.yaml': 'name: a/b' }).join(),
    /kube-apiserver rejects/,
  )
})

test.each([
  ['shop', true],
  ['blog', false],
])('a new remote chart in %s may replace a removed Role of shop: %s', (namespace, isUncertain) => {
  const { permissions } = diffAfter(
    fluxCluster('prod', podGrant('shop/reader', 'get')),
    fluxCluster('prod', remoteRelease(namespace)),
  )
  assert.deepEqual(
    permissions.map(({ dependsOn = [] }) => dependsOn.length > 0),
    [isUncertain],
  )
})

test('a danger is uncertain if a removed remote chart may already have granted it', () => {
  const { permissions } = diffAfter(
    fluxCluster('prod', remoteRelease('shop')),
    fluxCluster('prod', clusterBinding('cluster-admin')),
  )
  assert.equal(permissions.find(({ danger }) => danger)?.isDangerUnknown, true)
})

test('an object that is defined twice is only listed if the definitions differ', () => {
  const listAfterAdding = (copy: string) =>
    listReasons({ 'all.yaml': BINDING }, { 'all.yaml': BINDING + READER + copy })
  assert.deepEqual(listAfterAdding(READER), [])
  assert.match(listAfterAdding(WIDER_READER).join(), /ClusterRole reader .*its several definitions/)
})

test.each([
  ['discovered', {}, 'chart shop uninstalled'],
  ['configured', { targets: [{ helm: 'shop' }] }, undefined],
])('whether deleting a %s chart is a what-if', (_, options, onlyWith) => {
  const { permissions } = openWorkspace([], options).diff(toSources(chart('shop', READER + BINDING)))
  assert.deepEqual(
    permissions.map(change => change.onlyWith),
    [onlyWith],
  )
})
