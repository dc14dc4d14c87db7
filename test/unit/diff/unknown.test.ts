/**
 * `diff` never treats an unknown change as harmless, and does not report known harmless changes.
 * test/cases/commands/diff has further cases.
 */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { type FindDownload, openWorkspace } from '../../../server/src/index.ts'
import {
  argo,
  type Files,
  flux,
  gitRepository,
  helmRelease,
  join,
  object,
  textsOf,
} from '../workspace/installed/files.ts'

const RBAC = 'rbac.authorization.k8s.io/v1'
const role = (resource: string) =>
  object(RBAC, 'ClusterRole', 'web', `rules: [{apiGroups: [""], resources: [${resource}], verbs: [get]}]`)
const BINDING = object(
  RBAC,
  'ClusterRoleBinding',
  'web',
  'roleRef: {kind: ClusterRole, name: web}\nsubjects: [{kind: User, name: a}]',
)
const WEB = object('v1', 'Pod', 'web', 'spec: {containers: [{name: a, image: a}]}', 'namespace: shop')
const CHART = 'apiVersion: v2\nname: util\nversion: 1.0.0\n'

/** Every source is in the cache, as an empty chart. */
const downloadAll: FindDownload = () => ({
  uri: '/cache/source',
  files: [{ path: 'Chart.yaml', read: () => new TextEncoder().encode(CHART) }],
})

function reasonsFor(before: Files, changed: Files, findDownload?: FindDownload): string[] {
  const workspace = openWorkspace(textsOf({ ...before, ...changed }), findDownload && { findDownload })
  return workspace
    .diff(textsOf(before))
    .notCompared.flatMap(({ reason, showsNoEffect }) => (showsNoEffect ? [] : reason))
}

const replaced = (files: Files, path: string, from: string, to: string): Files => {
  assert.ok(files[path]?.includes(from))
  return { [path]: files[path]?.replace(from, to) ?? '' }
}

const ARGO = { 'argo/app.yaml': argo('shop', 'path: apps/shop, targetRevision: main'), 'apps/shop/web.yaml': WEB }
const HELM_REPOSITORY = object(
  'source.toolkit.fluxcd.io/v1',
  'HelmRepository',
  'flux-system',
  'spec: {url: "https://charts.example.com"}',
  'namespace: shop',
)
const FLUX = {
  'cluster/sync.yaml': join(flux('sync', './cluster'), gitRepository('flux-system', 'https://example.com/a')),
  'cluster/util.yaml': join(HELM_REPOSITORY, helmRelease('util', 'shop', 'util, version: 1.0.0')),
}
const KUSTOMIZE = { 'kustomization.yaml': 'resources: [web.yaml]\n', 'web.yaml': WEB }
const withDependency = (version: string, server = 'com') => ({
  'shop/Chart.yaml': `${CHART.replace('util', 'shop')}dependencies: [{name: util, version: ${version}, repository: "https://example.${server}"}]`,
})
const PACKAGED = { ...withDependency('1.0.0'), 'shop/charts/util/Chart.yaml': CHART }
const UNKNOWN_CHANGE = {
  ...KUSTOMIZE,
  'kustomization.yaml': 'resources: [web.yaml]\ntransformers: [plugin.yaml]\nimages: [{name: a, newTag: "1"}]\n',
  'plugin.yaml': 'apiVersion: example.com/v1\nkind: AccountTransformer\naccount: web\n',
}

const NOT_COMPARED: Record<string, [Files, Files, RegExp, FindDownload?]> = {
  'another branch of an Application': [
    ARGO,
    replaced(ARGO, 'argo/app.yaml', 'main', 'refs/pull/7/head'),
    /at refs\/pull/,
  ],
  'a new Application at another branch': [
    ARGO,
    { 'argo/more.yaml': argo('more', 'path: apps/shop, targetRevision: next') },
    /Application more, with the source .* at next/,
  ],
  'another server of a chart': [
    FLUX,
    replaced(FLUX, 'cluster/util.yaml', 'charts.example.com', 'example.org'),
    /chart of HelmRelease shop\/util/,
  ],
  'another server of a downloaded chart': [
    FLUX,
    replaced(FLUX, 'cluster/util.yaml', 'charts.example.com', 'example.org'),
    /^HelmRepository shop\/flux-system, with the source https:\/\/example\.org /,
    downloadAll,
  ],
  'a downloaded remote base': [
    KUSTOMIZE,
    { 'kustomization.yaml': 'resources: [web.yaml, "https://user:secret@example.org/a.yaml"]' },
    /^(?!.*secret)the source https:\/\/example\.org\/a\.yaml /,
    downloadAll,
  ],
  'a version of a dependency that is packaged in another': [PACKAGED, withDependency('2.0.0'), /dependency util 2.0.0/],
  'another server of a packaged dependency': [PACKAGED, withDependency('1.0.0', 'org'), /example.org/],
  'a field of Argo CD that only restricts what is applied': [
    ARGO,
    replaced(ARGO, 'argo/app.yaml', 'destination:', 'project: admins\n  destination:'),
    /^Application shop \(not evaluated: project\)/,
  ],
  'a field of kustomize that is not evaluated': [
    KUSTOMIZE,
    { 'kustomization.yaml': 'resources: [web.yaml]\npatches: [{Path: a.yaml}]\nopenapi: {path: b.json}' },
    /not evaluated: the fields patches.Path, openapi/,
  ],
  'another value of such a field': [
    { ...KUSTOMIZE, 'kustomization.yaml': 'resources: [web.yaml]\nopenapi: {path: a.json}' },
    { 'kustomization.yaml': 'resources: [web.yaml]\nopenapi: {path: b.json}' },
    /not evaluated: the field openapi/,
  ],
  'the removal of such a field': [
    { ...KUSTOMIZE, 'kustomization.yaml': 'resources: [web.yaml]\nopenapi: {path: a.json}' },
    { 'kustomization.yaml': 'resources: [web.yaml]' },
    /not evaluated: the field openapi/,
  ],
  'the file of a transformer that changes a workload': [
    UNKNOWN_CHANGE,
    replaced(UNKNOWN_CHANGE, 'plugin.yaml', 'account: web', 'account: admin'),
    /makes to Pod web/,
  ],
  'the first of two copies': [
    { 'a.yaml': join(role('pods'), role('nodes')) },
    { 'a.yaml': join(role('secrets'), role('nodes')) },
    /^ClusterRole web .*its several definitions/,
  ],
  'a name with a backslash': [{ 'a/b.yaml': WEB }, { 'a\\b.yaml': role('pods') }, /cannot be told/],
}

test.for(Object.entries(NOT_COMPARED))('%s is listed once', ([, [before, changed, expected, findDownload]]) => {
  const reasons = reasonsFor(before, changed, findDownload)
  assert.match(reasons.join('\n'), expected)
  assert.equal(reasons.length, 1, reasons.join('\n'))
})

test('Another value in an unknown field of Argo CD is listed', () => {
  const withValue = (value: string) =>
    replaced(ARGO, 'argo/app.yaml', 'destination:', `future: ${value}\n  destination:`)
  assert.match(
    reasonsFor({ ...ARGO, ...withValue('a') }, withValue('b')).join('\n'),
    /^Application shop \(not evaluated: future\)/,
  )
})

const QUIET: Record<string, [Files, Files, FindDownload?]> = {
  'a further Application of the same source': [
    ARGO,
    { 'argo/more.yaml': argo('more', 'path: apps/more, targetRevision: main'), 'apps/more/a.yaml': role('pods') },
  ],
  'the interval of a source': [FLUX, replaced(FLUX, 'cluster/sync.yaml', '{url:', '{interval: 1m, url:')],
  'a downloaded version of a chart': [FLUX, replaced(FLUX, 'cluster/util.yaml', '1.0.0', '1.x'), downloadAll],
  'an image next to an unknown change': [UNKNOWN_CHANGE, replaced(UNKNOWN_CHANGE, 'kustomization.yaml', '"1"', '"2"')],
  'a comment next to two copies': [
    { 'a.yaml': join(role('pods'), role('nodes')) },
    { 'a.yaml': `# Twice.\n${join(role('pods'), role('nodes'))}` },
  ],
}

test.for(Object.entries(QUIET))('%s is compared', ([, [before, changed, findDownload]]) => {
  assert.deepEqual(reasonsFor(before, changed, findDownload), [])
})

test('What a chart gains with each of its values files is listed once', () => {
  const chart = (resource: string) =>
    textsOf({
      'Chart.yaml': CHART,
      'values.yaml': 'stage: dev',
      'values-prod.yaml': 'stage: prod',
      'templates/rbac.yaml': join(role(resource), BINDING),
    })
  const { permissions } = openWorkspace(chart('pods, nodes')).diff(chart('pods'))
  assert.equal(permissions.length, 1)
})

test('A renamed chart folder changes nothing, also with its values files and switches', () => {
  const template = `{{ if .Values.on }}\n${role('pods{{ if .Capabilities.APIVersions.Has "a/v1" }}, nodes{{ end }}')}---\n${BINDING}{{ end }}`
  const chartIn = (folder: string) =>
    textsOf({
      [`${folder}/Chart.yaml`]: CHART,
      [`${folder}/values.yaml`]: '"on": false',
      [`${folder}/values-prod.yaml`]: '"on": true',
      [`${folder}/templates/rbac.yaml`]: template,
    })
  const { permissions, notCompared } = openWorkspace(chartIn('new')).diff(chartIn('old'))
  assert.deepEqual([permissions, notCompared], [[], []])
})
