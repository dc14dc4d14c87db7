/** Which files the command line reads for a chart, and which of them it checks. */
import assert from 'node:assert/strict'
import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { type Files, folderWith, runIn, runWith } from '../../support/cli/in-process.ts'
import { pack } from '../../support/helm/charts.ts'

const chart = (name: string, more = '') => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${more}`
const needs = (repository: string) => `dependencies: [{name: common, version: 1.x, repository: "${repository}"}]\n`
const account = (name: string) => `apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: ${name}\n`
const role = (rules: string) =>
  `apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata:\n  name: reader\nrules:\n${rules}\n`
const WRONG_RULE = '- {apiGroups: [""], resources: [pod], verbs: [get]}'

const namesIn = ({ stdout }: { stdout: string }) => stdout.match(/(?<=^ {2}name: ).*/gm)?.sort()
const placesIn = ({ stdout }: { stdout: string }) => stdout.match(/^\S+:\d+(?=:\d+: )/gm) ?? []

test('templates of any extension, other files and archives are rendered, except what .helmignore names', async () => {
  const files = {
    'shop/Chart.yaml': chart('shop'),
    'shop/.helmignore': 'old.yaml\n',
    'shop/name.txt': 'from-file',
    'shop/templates/account': account('{{ .Files.Get "name.txt" }}'),
    'shop/templates/old.yaml': account('old'),
    'shop/charts/db-1.0.0.tgz': pack({ 'db/Chart.yaml': chart('db'), 'db/templates/account.yaml': account('packed') }),
  }
  for (const line of ['served --helm shop', 'served --target shop'])
    assert.deepEqual(namesIn(await runWith(files, line)), ['from-file', 'packed'])
})

test('files that only a chart reads are not counted, checked or fixed, whatever their size and encoding', async () => {
  const files = {
    'Chart.yaml': chart('shop'),
    'README.md': role(WRONG_RULE),
    'logo.png': new Uint8Array(2_000_000).fill(255),
    'templates/account.yaml': `${account('web')}  annotations: {sum: "{{ .Files.Get "logo.png" | len }}"}\n`,
  }
  const { stdout, stderr, status } = await runWith(files, 'check --fix --unsafe')
  assert.match(stdout, /^Checked the current folder\. No problems in 2 files/)
  assert.deepEqual({ stderr, status }, { stderr: '', status: 0 })
})

const WITH_MISTAKES: Files = {
  'shop/Chart.yaml': chart('shop'),
  'shop/values.yaml': 'rules: []\n',
  'shop/templates/_helpers.tpl': `{{- define "rules" }}\n${WRONG_RULE}\n{{- end }}\n`,
  'shop/templates/from-helper.yaml': role('{{- include "rules" . }}'),
  'shop/templates/from-values.yaml': role('{{ toYaml .Values.rules }}').replace('reader', 'other'),
  'shop/templates/role.txt': role(WRONG_RULE).replace('reader', 'third'),
  'test.yaml': `rules:\n${WRONG_RULE}\n`,
}

test('problems lead to helpers, values and templates of other extensions, which --fix leaves alone', async () => {
  const folder = folderWith(WITH_MISTAKES)
  const result = await runIn(folder, 'check --helm shop --values test.yaml --fix --unsafe'.split(' '))
  assert.deepEqual(placesIn(result).sort(), [
    'shop/templates/_helpers.tpl:2',
    'shop/templates/role.txt:6',
    'test.yaml:2',
  ])
  for (const [name, text] of Object.entries(WITH_MISTAKES)) assert.equal(readFileSync(join(folder, name), 'utf8'), text)
})

test('a template that is named alone is rendered with its chart, and nothing is reported about the rest', async () => {
  const files = {
    ...WITH_MISTAKES,
    // With these, from-values.yaml prints invalid YAML.
    'shop/values.yaml': 'rules: []\nresource: pod\n',
    'shop/templates/own.yaml': role(WRONG_RULE.replace('pod', '"{{ .Values.resource }}"')).replace('reader', 'own'),
    'shop/templates/failing.yaml': '{{ fail "no" }}',
  }
  const own = await runWith(files, 'check shop/templates/own.yaml')
  assert.deepEqual([placesIn(own), own.stderr], [['shop/templates/own.yaml:6'], ''])
  assert.match(
    (await runWith(files, 'check shop/templates/failing.yaml')).stderr,
    /templates\/failing\.yaml:1 \(not set: no\)/,
  )
})

for (const repository of ['file://../common', 'oci://registry.example']) {
  test(`--helm reads a dependency from ${repository} next to the chart, and no other chart`, async () => {
    const folder = folderWith({
      '.git/HEAD': '',
      'shop/Chart.yaml': chart('shop', needs(repository)),
      'shop/examples/account.yaml': account('example'),
      'common/Chart.yaml': chart('common'),
      'common/templates/account.yaml': account('common'),
      'other/Chart.yaml': chart('other'),
      'other/templates/account.yaml': account('other'),
    })
    assert.deepEqual(namesIn(await runIn(folder, ['served', '--helm', 'shop'])), ['common'])
    assert.deepEqual(namesIn(await runIn(join(folder, 'shop'), ['served', '--helm', '.'])), ['common'])
    const advice = repository.startsWith('file://') ? /^$/ : /use --helm shop if it is next to this chart/i
    assert.match((await runIn(folder, ['check', 'shop'])).stderr, advice)
    assert.equal((await runIn(folder, ['check', folder])).stderr, '')
  })
}

test('links do not lead a template out of its work tree', async () => {
  const folder = folderWith({
    secret: 'outside',
    'repository/.git/HEAD': '',
    'repository/shared': 'inside',
    'repository/shop/Chart.yaml': chart('shop'),
    'repository/shop/templates/account.yaml': account('a{{ .Files.Get "secret" }}{{ .Files.Get "shared" }}'),
  })
  symlinkSync('../../secret', join(folder, 'repository/shop/secret'))
  symlinkSync('../shared', join(folder, 'repository/shop/shared'))
  const result = await runIn(folder, ['served', '--target', 'repository/shop', 'repository'])
  assert.deepEqual(namesIn(result), ['ainside'])
  assert.match(result.stderr, /shop\/secret was skipped: it is a link to a place outside/)
  assert.deepEqual(namesIn(await runIn(folder, ['served', '--helm', 'repository/shop'])), ['ainside'])
})

test('check names one of many gaps, in one line', async () => {
  const files = Array.from({ length: 20 }, (_, i) => [
    [`${i}/Chart.yaml`, chart(`chart${i}`)],
    [`${i}/templates/all.yaml`, '{{ fail "no" }}'],
  ])
  const { stderr, status } = await runWith(Object.fromEntries(files.flat()), 'check')
  assert.match(stderr, /^.*chart0.* 19 more sources could not be read; see "whichrule targets"\.\n$/)
  assert.equal(status, 0)
})

test('the files of a chart are not templates just because its folder has that name', async () => {
  const files = { 'templates/Chart.yaml': chart('shop'), 'templates/notes/role.txt': role(WRONG_RULE) }
  assert.deepEqual(placesIn(await runWith(files, 'check')), [])
})
