/** Tests which targets and values files a diff compares, and which of them are only what-ifs. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import type { Diff } from '../../../server/src/api/diff.ts'
import { runSync } from '../../../server/src/base/task.ts'
import { diffSnapshots } from '../../../server/src/features/diff/diff.ts'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot, type SnapshotSettings } from '../../../server/src/workspace/snapshot/snapshot.ts'
import { manifest } from '../../support/allow-manifests.ts'
import {
  account,
  chart,
  clusterBinding,
  type Files,
  fluxCluster,
  ifValue,
  overlay,
  podClusterRole,
  podGrant,
  toSources,
} from '../../support/small-projects.ts'
import { diffAfter } from './project.ts'

const open = (files: Files, settings: SnapshotSettings) =>
  createSnapshot(
    toSources(files).map(source => fileOfText(source)),
    settings,
  )

const compare = (before: Files, after: Files, oldSettings: SnapshotSettings = {}, settings = oldSettings) =>
  runSync(diffSnapshots({ before: open(before, oldSettings), after: open(after, settings) }, {}))

const listChanges = ({ permissions }: Diff) =>
  permissions
    .map(({ change, rule, onlyWith }) => `${change} ${rule.verbs}${onlyWith ? ` with ${onlyWith}` : ''}`)
    .sort()

const GRANT = podGrant('shop/reader', '{{ .Values.verbs }}')
const SHOP = chart('shop', GRANT, 'verbs: get')

describe('configured targets', () => {
  test('are compared if only their values change', () => {
    const withVerb = (verb: string) => ({ targets: [{ helm: 'shop', set: [`verbs=${verb}`] }] })
    assert.deepEqual(listChanges(compare(SHOP, SHOP, withVerb('get'), withVerb('list'))), ['gained list', 'lost get'])
  })

  const configured = { targets: [{ helm: 'shop' }] }
  test.each([
    ['added', {}, configured],
    ['removed', configured, {}],
  ])('do not affect other targets when they are %s', (_, before, after) => {
    const files = { ...SHOP, ...overlay('blog', podGrant('blog/reader', 'list')) }
    assert.deepEqual(listChanges(compare(files, files, before, after)), [])
  })

  test('do not make their deletion a what-if because another chart is discovered', () => {
    const blog = chart('blog', account('blog'))
    assert.deepEqual(listChanges(compare({ ...SHOP, ...blog }, blog, configured)), ['lost get'])
  })
})

describe('with a chart that options select', () => {
  const settings: SnapshotSettings = { input: 'options', targets: [{ helm: 'shop', set: ['verbs=get'] }] }

  test('its default values are not compared', () =>
    assert.deepEqual(listChanges(compare(SHOP, chart('shop', GRANT, 'verbs: list'), settings)), []))

  const role = podClusterRole('reader', 'get')
  const patch = 'kind: ConfigMap\napiVersion: v1\nmetadata: { name: a }\n'
  const files = { ...SHOP, ...overlay('blog', role, 'patches: [{ path: patch.yaml }]'), 'blog/patch.yaml': patch }
  test.each([
    ['a kustomization', true, 'blog/kustomization.yaml', 'resources: []'],
    ['a patch', true, 'blog/patch.yaml', `${patch}data: { a: b }`],
    ['a new kustomization', true, 'wiki/kustomization.yaml', 'resources: [../blog]'],
    ['a role', true, 'blog/all.yaml', podClusterRole('reader', 'list')],
    ['a comment', false, 'blog/all.yaml', `${role}# For support\n`],
    ['a ConfigMap', false, 'blog/all.yaml', role + manifest('v1', 'ConfigMap', 'blog/colors')],
  ])('a change to %s elsewhere is listed: %s', (_, isListed, path, text) => {
    assert.deepEqual(
      compare(files, { ...files, [path]: text }, settings).notCompared.map(({ reason }) => reason),
      isListed ? [`${path} (not applied)`] : [],
    )
  })
})

describe('a values file', () => {
  test('in a test folder is a what-if if it changes', () => {
    const path = 'shop/tests/values.yaml'
    const withVerbs = (verbs: string) => ({ ...SHOP, [path]: `verbs: ${verbs}` })
    assert.deepEqual(listChanges(compare(withVerbs('get'), withVerbs('get, list'), { repository: '' })), [
      `gained list with ${path}`,
    ])
  })

  test('in ci/ is not a what-if if only the chart changes', () => {
    const before = {
      ...chart('shop', podGrant('shop/reader', 'get'), 'verbs: get'),
      'shop/ci/values.yaml': 'verbs: get, list',
    }
    assert.deepEqual(listChanges(diffAfter(before, SHOP)), ['gained list'])
  })

  test('follows its chart if several charts move', () => {
    const files = { ...chart('blog', account('blog')), ...SHOP, 'shop/values-prod.yaml': 'verbs: list' }
    const moved = Object.fromEntries(Object.entries(files).map(([path, text]) => [`charts/${path}`, text]))
    assert.deepEqual(listChanges(compare(files, moved)), [])
  })

  test('is listed if it changes a disabled role that stays invalid', () => {
    const files = chart(
      'shop',
      ifValue('enabled', podClusterRole('"a%b"', '{{ .Values.verbs }}')),
      'enabled: false\nverbs: get',
    )
    const { notCompared } = diffAfter(
      { ...files, 'shop/values-prod.yaml': 'verbs: watch' },
      { 'shop/values-prod.yaml': 'verbs: list' },
    )
    assert.match(notCompared.map(({ reason }) => reason).join(), /kube-apiserver rejects/)
  })
})

describe('a changed Role finds its binding in another folder', () => {
  const [, role = '', binding = ''] = podGrant('shop/reader', 'get', '{ kind: User, name: ann }').split('---')
  const listSubjects = (files: Files) =>
    diffAfter(
      { ...files, 'apps/prod/roles/all.yaml': role },
      { 'apps/prod/roles/all.yaml': role.replace('get', 'get, list') },
    ).permissions.map(({ subject }) => subject?.name)

  test('by its namespace', () => assert.deepEqual(listSubjects({ 'bindings/all.yaml': binding }), ['ann']))

  test('if Flux sets its namespace', () => {
    const entryPoint = fluxCluster('prod', '')['clusters/prod/apps.yaml'] ?? ''
    const files = {
      'clusters/prod/apps.yaml': entryPoint.replace('path:', 'targetNamespace: shop, path:'),
      'apps/prod/bindings/all.yaml': binding.replace('shop', 'blog'),
    }
    assert.deepEqual(listSubjects(files), ['ann'])
  })
})

test('a copy of a ClusterRole is outdated even if it states a namespace', () => {
  const withVerbs = (verbs: string) => overlay('dev', podClusterRole('reader', verbs) + clusterBinding('reader'))
  const copy = overlay('prod', podClusterRole('shop/reader', 'get'))
  assert.deepEqual(diffAfter({ ...withVerbs('get'), ...copy }, withVerbs('get, list')).notes, [
    'The copy of ClusterRole reader in prod/all.yaml lacks list on pods.',
  ])
})

test('the what-if for files that a kustomization omits does not name a ConfigMap', () => {
  const added = {
    'prod/role.yaml': podGrant('shop/reader', 'get'),
    'prod/colors.yaml': manifest('v1', 'ConfigMap', 'shop/colors'),
  }
  assert.deepEqual(listChanges(diffAfter(overlay('prod', account('shop/web')), added)), [
    'gained get with prod/role.yaml applied',
  ])
})

test('a selected target that is new does not remove the permissions of other targets', () => {
  const before = overlay('dev', podGrant('shop/reader', 'get'))
  assert.deepEqual(
    listChanges(diffAfter(before, overlay('prod', podGrant('shop/reader', 'list')), { target: 'prod' })),
    ['gained list'],
  )
})

test.each([
  ['Kustomization', 'v1beta1', true],
  ['Component', 'v1alpha1', undefined],
])('whether a new danger in a bundle may be a copy from an unused %s', (kind, version, isUncertain) => {
  const admin = clusterBinding('cluster-admin')
  const before = {
    ...overlay('config', admin, `apiVersion: kustomize.config.k8s.io/${version}\nkind: ${kind}`),
    'dist/install.yaml': clusterBinding('cluster-admin', '{ kind: User, name: ann }'),
  }
  const dangers = diffAfter(before, { 'dist/install.yaml': admin }).permissions.filter(({ danger }) => danger)
  assert.deepEqual(
    dangers.map(({ isDangerUnknown }) => isDangerUnknown),
    [isUncertain],
  )
})
