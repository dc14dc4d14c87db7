/** The command line runs the real kubectl and Helm. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { beforeEach, test, vi } from 'vitest'
import { CLI } from '../cli/run-scenario.ts'
import { watchWorkspace } from '../cli/workspace.ts'
import { projects } from '../unit/project-questions.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'
import { renderText } from './render-text.ts'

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

for (const [option, project] of Object.entries({ '--kustomize': 'bookshop', '--helm': 'ticketing' })) {
  test(`The example of ${option} in docs/cli.md works`, () => {
    const page = readFileSync(new URL('../../docs/cli.md', import.meta.url), 'utf8')
    const [, command = ''] = page.match(new RegExp(`^whichrule (\\w+ ${option} .*)`, 'm')) ?? []
    const { status, stdout, stderr } = run(project, command.split(' '))
    assert.equal(status, 0, stdout + stderr)
  })
}

test('Without kubectl or Helm, the message says where to get them', () => {
  const kustomize = run('bookshop', ['check', '--external', '--kustomize', 'overlays/production'], '')
  assert.deepEqual(kustomize, {
    stdout: '',
    stderr:
      'whichrule: --kustomize overlays/production: kubectl is not on PATH. To install it, see https://kubernetes.io/docs/tasks/tools/\n',
    status: 2,
  })
  const helm = run('ticketing', ['check', '--helm', 'chart', '--namespace', 'support'], '')
  assert.match(helm.stderr, /^whichrule: --helm chart: helm is not on PATH.*https:\/\/helm\.sh\//)
})

test('The message of kubectl or Helm is shown if it fails', () => {
  const kustomize = run('bookshop', ['check', '--external', '--kustomize', 'overlays'])
  assert.match(
    kustomize.stderr,
    /^whichrule: --kustomize overlays: kubectl failed\.\n.*unable to find .*kustomization/s,
  )
  assert.equal(kustomize.status, 2)
  const helm = run('ticketing', ['check', '--helm', 'values', '--namespace', 'support'])
  assert.match(helm.stderr, /^whichrule: --helm values: helm failed\.\n.*Chart\.yaml/s)
  assert.equal(helm.status, 2)
})

test('--helm needs a namespace, and other options of Helm need --helm', () => {
  assert.match(run('ticketing', ['check', '--helm', 'chart']).stderr, /--helm needs --namespace NS/)
  assert.match(run('ticketing', ['check', '--set', 'a=b', 'chart']).stderr, /--set needs --helm CHART/)
})

test('All commands lead to the line of the file or patch that a rendered object comes from', () => {
  const staging = ['--external', '--kustomize', 'overlays/staging']
  const account = 'system:serviceaccount:bookshop-staging:staging-catalog'
  const { stdout: permissions } = run('bookshop', ['permissions', ...staging, '--as', account])
  assert.match(permissions, /rule 1 {2}overlays\/staging\/catalog-may-debug\.yaml:6$/m)
  const { stdout: reach } = run('bookshop', ['reach', ...staging, '--workload', 'bookshop-staging/staging-catalog'])
  assert.match(reach, /^bookshop-staging\/staging-catalog +base\/catalog\.yaml:3$/m)
  const request = 'support/desk-ticketing-worker -> support/desk-cache 6379'
  const chart = ['--helm', 'chart', '--release', 'desk', '--namespace', 'support']
  const { stdout: answer } = run('ticketing', ['explain', ...chart, '--request', request])
  assert.match(answer, /chart\/charts\/cache\/templates\/cache\.yaml/)
})

test('--deployment means what the configuration names', () => {
  const { write, run } = watchWorkspace()
  write('.whichrule.yaml', `deployments:\n  staging: { kustomize: ${filesOf('bookshop')}overlays/staging }\n`)
  const { stdout } = run("whichrule reach --deployment staging --workload 'bookshop-staging/*'")
  assert.match(stdout, /^bookshop-staging\/staging-catalog /m)
  const unknown = run('whichrule check --deployment stagin')
  assert.equal(unknown.stderr, 'whichrule: no deployment stagin in .whichrule.yaml. Did you mean staging?\n')
  assert.equal(unknown.status, 2)
})

test('The annotation that names the origin is not part of the objects', async () => {
  const { text } = await renderText({ kustomize: 'overlays/production' }, filesOf('bookshop'))
  assert.match(text, /kind: NetworkPolicy/)
  assert.doesNotMatch(text, /config\.kubernetes\.io|annotations: *(?:\{\}|null)?\n(?! {4})/)
})
