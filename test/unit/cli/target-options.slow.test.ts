import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { type Files, folderWith, runIn, runWith } from '../../support/cli/in-process.ts'
import { projects } from '../../support/project-questions.ts'

const filesOf = (project: string) => fileURLToPath(projects.find(({ name }) => name === project)?.files ?? '')

const binding = (user: string) =>
  `apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRoleBinding\nmetadata: {name: admins}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects:\n- kind: User\n  name: ${user}\n`

const FILES = {
  'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'shop/values.yaml': 'admin: alice\n',
  'shop/templates/admins.yaml': binding('{{ .Values.admin }}'),
  'shop/templates/settings.yaml':
    'apiVersion: example.com/v1\nkind: Widget\nmetadata:\n  name: {{ .Release.Name }}\nkey: {{ randAlpha 8 }}\n',
  'values/test.yaml': 'admin: bob\n',
  'base/kustomization.yaml': 'resources: [admins.yaml, widget.yaml]\n',
  'base/admins.yaml': binding('carol'),
  'base/widget.yaml': 'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: widget}\n',
  'live/kustomization.yaml': 'resources: [../base]\nnamespace: live\n',
}
const CONFIGURED = {
  ...FILES,
  '.whichrule.yaml': `targets:
  test: {helm: shop, values: [values/test.yaml], release: trial, namespace: test}
  production: {kustomize: live}
  cluster: {context: production}\n`,
}

const namesFor = async (files: Files, line: string) =>
  JSON.parse((await runWith(files, `targets --format json ${line}`.trim())).stdout).targets.map(
    ({ name }: { name: string }) => name,
  )

async function holdersFor(files: Files, ...args: string[]) {
  const { stdout } = await runIn(folderWith(files), ['permissions', 'get secrets', '--format', 'json', ...args])
  return JSON.parse(stdout).holders.map(({ name }: { name: string }) => name)
}

test('a query is about the targets of the configuration, as far as they use the files', async () => {
  assert.deepEqual(await namesFor(FILES, ''), ['live', 'shop'])
  assert.deepEqual(await namesFor(CONFIGURED, ''), ['production', 'test'])
  assert.deepEqual(await namesFor(CONFIGURED, 'live'), ['production'])
  assert.deepEqual(await holdersFor(CONFIGURED, 'live'), ['carol'])
  assert.deepEqual(await holdersFor(CONFIGURED, 'shop'), ['bob'])
})

test('--target takes every name that is listed, and options override the configuration', async () => {
  assert.deepEqual(await holdersFor(FILES, '--target', 'shop'), ['alice'])
  assert.deepEqual(await holdersFor(FILES, '--target', './live/'), ['carol'])
  assert.deepEqual(await holdersFor(CONFIGURED, '--target', 'test'), ['bob'])
  assert.deepEqual(await holdersFor(CONFIGURED, '--target', 'production', '.'), ['carol'])
  assert.deepEqual(await holdersFor(CONFIGURED, '--target', 'test', '--set', 'admin=dan'), ['dan'])
  assert.match(
    (await runWith(FILES, 'check --target live')).stdout,
    /^Checked the current folder\. No problems in 4 files/,
  )
})

test('a configuration in a subfolder does not hide the targets of the other files', async () => {
  const files = { ...FILES, 'shop/.whichrule.yaml': 'targets: {own: {helm: ., set: [admin=eve]}}\n' }
  assert.deepEqual(await namesFor(files, ''), ['live', 'own'])
  assert.deepEqual(await holdersFor(files, '--target', 'own'), ['eve'])
  assert.deepEqual(await holdersFor(files, '--target', 'live'), ['carol'])
  assert.deepEqual(await holdersFor({ ...FILES, 'base/.whichrule.yaml': '' }, '--kustomize', 'live'), ['carol'])
})

test('served prints all objects that are built, also those that no answer needs', async () => {
  assert.match((await runWith(CONFIGURED, 'served --target test')).stdout, /\nkey: HIDDEN /)
  const chart = await runWith(CONFIGURED, 'served --target test --show-values')
  assert.match(chart.stdout, /kind: Widget\nmetadata:\n {2}name: trial\n {2}namespace: test\nkey: UNKNOWN\n/)
  const overlay = await runWith(FILES, 'served --kustomize live')
  assert.match(overlay.stdout, /name: carol.*kind: Widget\nmetadata:\n {2}name: widget\n {2}namespace: live\n/s)
})

const MISTAKES = {
  'check --set a=b': '--set needs --helm CHART.',
  'check --external': '--external needs --kustomize DIR or --helm CHART.',
  'check --helm base': '--helm base: this folder has no Chart.yaml.',
  'check --helm shop --values test.yaml': '--values test.yaml: no such file.',
  'check --helm shop --target test': '--target cannot be used with --kustomize, --helm or --context.',
  'reach --target prodution': 'no target prodution in these files or in .whichrule.yaml. Did you mean production?',
  'reach --target x': 'no target x in these files or in .whichrule.yaml. "whichrule targets" lists them.',
}
for (const [line, message] of Object.entries(MISTAKES)) {
  test(`${line} fails`, async () => {
    assert.deepEqual(await runWith(CONFIGURED, line), { stdout: '', stderr: `whichrule: ${message}\n`, status: 2 })
  })
}

test('a target of the configuration without its files is named', async () => {
  const { stderr, status } = await runWith({ ...FILES, '.whichrule.yaml': 'targets: {old: {helm: gone}}' }, 'check')
  assert.equal(stderr, 'whichrule: .whichrule.yaml: target old: helm gone: this folder has no Chart.yaml.\n')
  assert.equal(status, 2)
})

for (const [option, project] of Object.entries({ '--kustomize': 'bookshop', '--helm': 'ticketing' })) {
  test(`The example of ${option} in docs/cli.md works`, async () => {
    const page = readFileSync(new URL('../../../docs/cli.md', import.meta.url), 'utf8')
    const [, command = ''] = page.match(new RegExp(`^whichrule (\\w+ ${option} .*)`, 'm')) ?? []
    const { status, stdout, stderr } = await runIn(filesOf(project), command.split(' '))
    assert.equal(status, 0, stdout + stderr)
  })
}

test('--kustomize reads what a cluster of Flux reaches, and nothing else answers or is checked', async () => {
  const cwd = filesOf('flux-two-clusters')
  const resultOf = async (command: string, ...args: string[]) =>
    JSON.parse((await runIn(cwd, [command, '--format', 'json', ...args])).stdout)
  const { targets } = await resultOf('targets')
  assert.equal(targets.length, 2)
  for (const one of targets) assert.deepEqual(await resultOf('targets', '--kustomize', one.name), { targets: [one] })
  const { stdout } = await runIn(cwd, ['check', '--format', 'junit', '--kustomize', 'clusters/staging'])
  assert.match(stdout, /apps\/dev\.yaml/)
  assert.doesNotMatch(stdout, /clusters\/production/)
})
