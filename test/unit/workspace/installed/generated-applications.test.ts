// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of Flux

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { applicationSet, argo, binding, data, type Files, flux, object, open } from './files.ts'

const APP = { 'apps/web/binding.yaml': binding() }

/** Returns the namespaces in which the user ada can read pods. */
function allowedNamespaces(files: Files, namespaces: readonly string[]): string[] {
  const workspace = open(files)
  return namespaces.filter(namespace =>
    workspace.explain(`get pods -n ${namespace} --as ada`)[0]?.verdict.startsWith('Allowed'),
  )
}

const entryPointOf = (files: Files) =>
  open(files)
    .targets()
    .find(({ source }) => source === 'entry point')

const withSet = (generator: string, name: string, rest = ''): Files => ({
  ...APP,
  'home/set.yaml': applicationSet(generator, name, 'apps/web', rest),
})

test('The generator "clusters" assumes one cluster', () => {
  const files = withSet('{clusters: {}}', '{{name}}')
  assert.deepEqual(allowedNamespaces(files, ['in-cluster', 'shop']), ['in-cluster'])
  assert.deepEqual(entryPointOf(files)?.gaps, [])
  assert.match(entryPointOf(files)?.assumptions.join() ?? '', /one cluster/)
})

test('The assumed cluster has the labels of the selector, and the values', () => {
  const generator = '{clusters: {selector: {matchLabels: {env: prod}}, values: {team: shop}}}'
  for (const files of [
    withSet(generator, '{{values.team}}-{{metadata.labels.env}}'),
    withSet(generator, '{{.values.team}}-{{.metadata.labels.env}}', 'goTemplate: true'),
  ])
    assert.deepEqual(allowedNamespaces(files, ['shop-prod', 'shop']), ['shop-prod'])
})

test('Another label of the cluster is a gap', () => {
  for (const files of [
    withSet('{clusters: {}}', '{{metadata.labels.env}}'),
    withSet('{clusters: {}}', '{{.metadata.labels.env}}', 'goTemplate: true'),
  ])
    assert.match(
      open(files)
        .targets()
        .flatMap(({ gaps }) => gaps)
        .join(),
      /needs a label or an annotation of a cluster/,
    )
})

test('The generator "merge" overrides the parameters with the same keys, and adds no Application', () => {
  const base = '{list: {elements: [{team: a, env: dev}, {team: b, env: dev}]}}'
  const overrides =
    '{list: {elements: [{team: b, env: test}, {team: c, env: test}]}}, {list: {elements: [{team: b, env: prod}]}}'
  const files = withSet(`{merge: {mergeKeys: [team], generators: [${base}, ${overrides}]}}`, '{{team}}-{{env}}')
  assert.deepEqual(allowedNamespaces(files, ['a-dev', 'b-dev', 'b-test', 'b-prod', 'c-test']), ['a-dev', 'b-prod'])
})

test('The generator "merge" overrides the values of one cluster, and the others keep theirs', () => {
  const generators = '{clusters: {values: {team: shop}}}, {list: {elements: [{name: in-cluster, values.team: blog}]}}'
  const files = withSet(`{merge: {mergeKeys: [name], generators: [${generators}]}}`, '{{values.team}}')
  assert.deepEqual(allowedNamespaces(files, ['shop', 'blog', 'mall']), ['shop', 'blog'])
})

test('A chart that prints Applications is an entry point', () => {
  const application = argo('"{{ . }}"', 'path: apps/web', 'namespace: "{{ . }}"')
  const files = {
    ...APP,
    'root/Chart.yaml': 'apiVersion: v2\nname: root\nversion: 1.0.0\n',
    'root/values.yaml': 'teams: [shop, blog]\n',
    'root/templates/applications.yaml': `{{- range .Values.teams }}\n---\n${application}{{- end }}\n`,
  }
  assert.deepEqual(allowedNamespaces(files, ['shop', 'blog', 'notes']), ['shop', 'blog'])
  const { path, gaps, assumptions = [] } = entryPointOf(files) ?? {}
  assert.deepEqual([path, gaps], ['root', []])
  assert.match(assumptions.join(), /chart root with values\.yaml/)
})

test('A root Kustomization in a base gives its variables to the Kustomizations next to it', () => {
  const files = {
    ...APP,
    'base/kustomization.yaml': 'resources: [root.yaml, web.yaml]',
    'base/root.yaml': flux(
      'root',
      './clusters/prod',
      'postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}',
    ),
    'base/web.yaml': flux('web', './apps/web', 'targetNamespace: ${team}'),
    'clusters/prod/kustomization.yaml': 'resources: [../../base, settings.yaml]',
    'clusters/prod/settings.yaml': data('ConfigMap', 'settings', 'data: {team: shop}'),
  }
  assert.deepEqual(allowedNamespaces(files, ['shop', 'blog']), ['shop'])
  const { path, gaps } = entryPointOf(files) ?? {}
  assert.deepEqual([path, gaps], ['clusters/prod', []])
})

test('A FluxInstance applies the path of its "sync"', () => {
  const sync = 'spec: {sync: {kind: GitRepository, url: "https://example.com/cluster.git", path: clusters/prod}}'
  const files = {
    ...APP,
    'bootstrap/flux.yaml': object('fluxcd.controlplane.io/v1', 'FluxInstance', 'flux', sync, 'namespace: flux-system'),
    'clusters/prod/web.yaml': flux('web', './apps/web', 'targetNamespace: shop'),
  }
  assert.deepEqual(allowedNamespaces(files, ['shop', 'blog']), ['shop'])
  assert.equal(entryPointOf(files)?.name, 'bootstrap')
})
