/** What the command line reads and reports for Flux. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { folderWith, runIn, runWith } from '../../support/cli/in-process.ts'
import { binding, CHART, flux, helmRelease, join } from '../workspace/installed/files.ts'

const HOME = { 'home/sync.yaml': flux('apps', './apps') }

test('.sourceignore is read', async () => {
  const files = { ...HOME, 'apps/a.yaml': binding('a'), 'apps/old.yaml': binding('old'), '.sourceignore': '*old.yaml' }
  for (const line of ['served --target home', 'served --kustomize home'])
    assert.deepEqual((await runWith(files, line)).stdout.match(/name: (?:a|old)\b/g), ['name: a'])
})

test('The files of "envs" are read, but not checked', async () => {
  const files = {
    'home/sync.yaml': flux('apps', './apps', 'postBuild: {substituteFrom: [{kind: ConfigMap, name: a}]}'),
    'home/kustomization.yaml':
      'namespace: flux-system\nresources: [sync.yaml]\nconfigMapGenerator: [{name: a, envs: [a.env]}]',
    'home/a.env': 'role=edit\nother=a: [b\n',
    'apps/a.yaml': binding('a', `$\{role}`),
  }
  const { stdout, stderr } = await runWith(files, 'served --target home')
  assert.match(stdout, /name: edit/)
  assert.doesNotMatch(stderr, /--external/)
  assert.match((await runWith(files, 'check')).stdout, /^Checked the current folder\. No problems/)
})

test('A kustomization with a syntax error is a gap, with or without an entry point', async () => {
  for (const more of [HOME, {}]) {
    const files = { ...more, 'apps/kustomization.yaml': '# All\nresources: [a.yaml', 'apps/a.yaml': binding() }
    assert.match((await runWith(files, 'check')).stderr, /apps\/kustomization\.yaml:2 \(invalid YAML: .+\)\.$/m)
    assert.match((await runIn(folderWith(files), ['explain', 'get pods -n shop --as ada'])).stdout, /invalid YAML/)
  }
})

test('check says why the chart of a release fails, and counts charts that are elsewhere', async () => {
  const { stderr } = await runWith(
    {
      ...HOME,
      ...CHART,
      'charts/web/templates/binding.yaml': binding('{{ required "no name" .Values.name }}'),
      'apps/all.yaml': join(helmRelease('web', 'shop', './charts/web'), helmRelease('db', 'shop', 'db')),
    },
    'check',
  )
  assert.match(stderr, /^.*templates\/binding\.yaml:3 \(not set: no name\)\. 1 more source .*\n$/)
})
