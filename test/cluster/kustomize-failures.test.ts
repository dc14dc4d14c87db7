/** `check` reports kustomize/build-fails exactly if the real kustomize fails. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { test } from 'vitest'
import { folderWith, runIn } from '../support/cli/in-process.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'

const PATH = await pathWithRenderers()

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const ROLE = `${RBAC}
kind: Role
metadata: {name: loom}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
`
const namespace = (name: string) => `apiVersion: v1\nkind: Namespace\nmetadata: {name: ${name}}\n`

const FILES = {
  'base/kustomization.yaml': 'resources: [role.yaml]\n',
  'base/role.yaml': ROLE,
  'prod/app.yaml': 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: loom}\n',
  'prod/copy.yaml': ROLE,
  'prod/empty.yaml': '# No objects yet.\n',
  'prod/namespaces.yaml': `${namespace('mill')}---\n${namespace('yard')}`,
  'prod/part/kustomization.yaml':
    'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\ncomponents: [inner]\n',
  'prod/part/inner/kustomization.yaml': `apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches: [{patch: '{${RBAC}, kind: Role, metadata: {name: loom, labels: {a: b}}}'}]
`,
}

const BASE = 'resources: [../base]\n'

const OPERATIONS = [
  ...['add', 'replace', 'remove'].flatMap(op =>
    [
      '/rules/0/verbs/1',
      '/rules/0/verbs/2',
      '/rules/0/verbs/3',
      '/rules/0/verbs/-',
      '/rules/0/verbs/-1',
      '/rules/0/verbs/-4',
      '/rules/0/verbs/first',
      '/rules/1/verbs/0',
      '/metadata/generateName',
      '/metadata/labels/team',
    ].map(path => ({ op, path, value: 'watch' })),
  ),
  ...['copy', 'move'].flatMap(op => [
    { op, from: '/rules/0/verbs/0', path: '/rules/0/verbs/-' },
    { op, from: '/metadata/absent', path: '/metadata/generateName' },
    { op, from: '/absent/key', path: '/metadata/generateName' },
    { op, from: '/rules/0/verbs/5', path: '/rules/0/verbs/-' },
    { op, from: '/rules/0/verbs/0', path: '/rules/1/verbs/-' },
  ]),
  { op: 'replace', path: '', value: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'loom' } } },
  { op: 'test', path: '/rules/0/verbs/0', value: 'get' },
  { op: 'test', path: '/rules/0/verbs/0', value: 'list' },
]

const mergePatch = (header: string, name: string) =>
  `${BASE}patches: [{patch: '{${header}, kind: Role, metadata: {name: ${name}}}'}]`

const OVERLAYS = [
  ...OPERATIONS.map(operation => `${BASE}patches: [{target: {kind: Role}, patch: '[${JSON.stringify(operation)}]'}]`),
  `${BASE}patches: [{target: {name: absent}, patch: '[{"op": "remove", "path": "/absent"}]'}]`,
  `${BASE}patches: [{path: absent.yaml}]`,
  `${BASE}patchesStrategicMerge: [absent.yaml]`,
  mergePatch(RBAC, 'loom'),
  mergePatch(RBAC, 'absent'),
  mergePatch(`${RBAC}beta1`, 'loom'),
  `${BASE}patches: [{patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: loom}}'}]`,
  `resources: [app.yaml]\npatches: [{patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: loom}}'}]`,
  `${BASE}components: [part]`,
  'resources: [namespaces.yaml]\ncomponents: [part]',
  'resources: [../base, ../base]',
  'resources: [copy.yaml, ./copy.yaml]',
  'resources: [../base, copy.yaml]',
  'resources: [../base, empty.yaml, empty.yaml]',
  'resources: [namespaces.yaml]',
  'resources: [namespaces.yaml]\nnamespace: prod',
  'resources: [../base, ../prod]',
  'resources: [../base',
]

test.each(OVERLAYS)('%j', async kustomization => {
  const folder = folderWith({ '.git/HEAD': '', ...FILES, 'prod/kustomization.yaml': `${kustomization}\n` })
  const real = spawnSync('kubectl', ['kustomize', join(folder, 'prod')], { env: { ...process.env, PATH } })
  assert.ifError(real.error)
  const { stdout } = await runIn(folder, ['check'])
  assert.equal(/ error: .*\[kustomize\/build-fails\]/.test(stdout), real.status !== 0, `${stdout}\n${real.stderr}`)
})
