/** The command line runs the real kubectl and Helm. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { beforeEach, test, vi } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { runWith } from '../support/cli/in-process.ts'
import { CLI } from '../support/cli/shell.ts'
import { ask, projects } from '../support/project-questions.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'

const PATH = await pathWithRenderers()
beforeEach(() => void vi.stubEnv('PATH', PATH))

const filesOf = (project: string) => fileURLToPath(projects.find(({ name }) => name === project)?.files ?? '')

function run(project: string, args: string[], path = process.env.PATH) {
  const { stdout, stderr, status } = spawnSync(process.execPath, [CLI, ...args], {
    cwd: filesOf(project),
    env: { ...process.env, PATH: path },
    encoding: 'utf8',
  })
  return { stdout, stderr, status }
}

for (const project of projects)
  for (const question of project.questions.filter(({ args }) => args.includes('--external')))
    test(`${question.id}: ${question.because}`, () => ask(question, project))

test('Without kubectl or Helm, the message says where to get them', () => {
  const kustomize = run('bookshop', ['check', '--external', '--kustomize', 'overlays/production'], '')
  assert.deepEqual(kustomize, {
    stdout: '',
    stderr:
      'whichrule: --kustomize overlays/production: kubectl is not on PATH. To install it, see https://kubernetes.io/docs/tasks/tools/\n',
    status: 2,
  })
  const helm = run('ticketing', ['check', '--external', '--helm', 'chart'], '')
  assert.match(helm.stderr, /^whichrule: --helm chart: helm is not on PATH.*https:\/\/helm\.sh\//)
})

test('The message of kubectl or Helm is shown if it fails', () => {
  const kustomize = run('bookshop', ['check', '--external', '--kustomize', 'overlays'])
  assert.match(
    kustomize.stderr,
    /^whichrule: --kustomize overlays: kubectl failed\.\n.*unable to find .*kustomization/s,
  )
  assert.equal(kustomize.status, 2)
  const helm = run('flux-two-clusters', ['check', '--external', '--helm', 'charts/shop', '--set', 'db.port=null'])
  assert.match(helm.stderr, /^whichrule: --helm charts\/shop: helm failed\.\n.*db\.port is required/s)
  assert.equal(helm.status, 2)
})

test('Places are lines of the output, and answers name the target and what Helm got', () => {
  const staging = ['--external', '--kustomize', 'overlays/staging']
  const { stdout: permissions } = run('bookshop', ['permissions', ...staging, '--as', 'staging-catalog'])
  assert.match(permissions, /rule 1 {2}<kubectl kustomize overlays\/staging>:\d+$/m)
  assert.match(permissions, /^In overlays\/staging$/m)
  const request = 'default/ticketing-worker -> default/ticketing-cache 6379'
  const { stdout: answer } = run('ticketing', ['explain', request, '--external', '--helm', 'chart'])
  assert.match(answer, /Denied.*<helm template chart>/s)
  assert.match(answer, /In chart · Assumes: chart ticketing with values\.yaml, release ticketing, namespace default/)
})

test('served prints the same objects with and without --external', () => {
  const served = (...args: string[]) => {
    const { stdout } = run('ticketing', [
      'served',
      '--show-values',
      '--helm',
      'chart',
      '--values',
      'values/production.yaml',
      ...args,
    ])
    return new Set(parseAllDocuments(stdout).map(document => document.toJS()))
  }
  assert.equal(served().size, 10)
  assert.deepEqual(served(), served('--external'))
})

test('Helm requests no URL for the schema of the values, and does not interpret the name of the chart', async () => {
  const files = {
    'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'values.schema.json': '{"$ref": "http://127.0.0.1:1/schema.json"}',
    'templates/account.yaml': 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: "{{ .Release.Name }}"}\n',
  }
  const served = await runWith(files, 'served --external --helm .')
  assert.match(served.stdout, /name: shop/, served.stderr)
  const named = { ...files, 'Chart.yaml': `apiVersion: v2\nname: '{{ lower "X" }}'\nversion: 1.0.0\n` }
  assert.match((await runWith(named, 'served --external --helm .')).stderr, /invalid release name/)
})
