import assert from 'node:assert/strict'
import { test } from 'vitest'
import { loadHclParser, openWorkspace } from '../../../server/src/index.ts'
import { packageChart } from '../../support/chart-archive.ts'
import { printTerraformBinding } from '../../support/terraform.ts'

test.each(['deploy.sh', 'Makefile'])('%s is not parsed as YAML', uri => {
  const text = 'helm version\n---\napiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nrules: [{ verbs: 1 }]\n'
  const workspace = openWorkspace([{ uri, text }])
  assert.deepEqual([workspace.check(), workspace.targets()], [[], []])
})

const TERRAFORM = [{ uri: 'main.tf', text: printTerraformBinding('"ada"') }]

test('Terraform is read with the parser, and is reported as unread without it', async () => {
  const ask = (options: object, user: string) =>
    openWorkspace(TERRAFORM, options).explain(`get secrets -n shop --as ${user}`)[0]?.verdict ?? ''
  const options = { hclParser: await loadHclParser() }
  assert.match(ask(options, 'ada'), /^Allowed: /)
  assert.match(ask(options, 'bob'), /^Denied: /)
  assert.equal(ask({}, 'ada'), '')
  assert.match(`${openWorkspace(TERRAFORM).targets()[0]?.gaps}`, /hclParser/)
})

test('a root module past the limit of steps is not read', async () => {
  const text = printTerraformBinding('"ada"').replace('metadata', 'count = 100000000\nmetadata')
  const [target] = openWorkspace([{ uri: 'main.tf', text }], { hclParser: await loadHclParser() }).targets()
  assert.match(`${target?.gaps}`, /too large to evaluate/)
})

test('the archive of a release is read from its bytes', () => {
  const binding = [
    'apiVersion: rbac.authorization.k8s.io/v1',
    'kind: ClusterRoleBinding',
    'metadata: { name: team }',
    'roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }',
    'subjects: [{ kind: User, name: {{ .Values.user }} }]',
  ].join('\n')
  const workspace = openWorkspace([
    { uri: 'deploy.sh', text: 'helm install team team-1.0.0.tgz -n shop --set user=ada\n' },
    { uri: 'team-1.0.0.tgz', text: '', bytes: packageChart('team', '1.0.0', binding) },
  ])
  assert.match(workspace.explain('get secrets -n shop --as ada')[0]?.verdict ?? '', /^Allowed: /)
})
