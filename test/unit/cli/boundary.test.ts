/** Paths in a repository's files must not lead outside of the repository. */
import assert from 'node:assert/strict'
import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'vitest'
import { type Files, folderWith, runIn } from '../../support/cli/in-process.ts'

const chart = (name: string, rest = '') => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${rest}`
const ACCOUNT = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web, namespace: shop}\n'
/** The chart fails with the marker if it gets the outside file as values. */
const DETECTS_VALUES = {
  'repo/chart/Chart.yaml': chart('shop'),
  'repo/chart/templates/a.yaml': '{{ if .Values.token }}{{ fail "CANARY" }}{{ end }}',
}
const OUTSIDE = {
  'outside/kubeconfig': 'token: CANARY\n',
  'outside/account.yaml': ACCOUNT.replace('web', 'CANARY'),
  'outside/kustomization.yaml': 'resources: [account.yaml]\n',
  'outside/chart/Chart.yaml': chart('other'),
  'outside/chart/templates/a.yaml': '{{ fail "CANARY" }}',
}
const defining = (target: string) => ({ 'repo/.whichrule.yaml': `targets:\n  prod: ${target}\n` })

interface Attack {
  files: Files
  links?: Record<string, string>
  args?: string[]
}

const ATTACKS: Record<string, Attack> = {
  'values in the configuration': {
    files: { ...DETECTS_VALUES, ...defining('{helm: chart, values: [../outside/kubeconfig]}') },
  },
  'values of a target that is named': {
    files: { ...DETECTS_VALUES, ...defining('{helm: chart, values: [../outside/kubeconfig]}') },
    args: ['--target', 'prod'],
  },
  'a chart in the configuration': { files: defining('{helm: ../outside/chart}') },
  'a kustomization in the configuration': { files: defining('{kustomize: ../outside}') },
  'a base': { files: { 'repo/app/kustomization.yaml': 'resources: [../../outside]' }, args: ['--kustomize', 'app'] },
  'a dependency': {
    files: {
      'repo/chart/Chart.yaml': chart('shop', 'dependencies: [{name: other, repository: "file://../../outside/chart"}]'),
    },
    args: ['--helm', 'chart'],
  },
  'a linked values.yaml': { files: DETECTS_VALUES, links: { 'chart/values.yaml': '../../outside/kubeconfig' } },
  'a linked manifest': { files: { 'repo/a.yaml': ACCOUNT }, links: { 'b.yaml': '../outside/account.yaml' } },
  'a linked folder': { files: { 'repo/a.yaml': ACCOUNT }, links: { more: '../outside' } },
  'a linked kustomization': {
    files: { 'repo/a.yaml': ACCOUNT },
    links: { 'kustomization.yaml': '../outside/kustomization.yaml' },
  },
  'a link into .git': {
    files: { ...DETECTS_VALUES, 'repo/.git/config': 'token: CANARY\n' },
    links: { 'chart/values.yaml': '../.git/config' },
  },
}

function createRepository({ files, links = {} }: Attack, hasGit = true): string {
  const repository = join(folderWith({ ...OUTSIDE, ...(hasGit && { 'repo/.git/HEAD': '' }), ...files }), 'repo')
  for (const [name, linkTarget] of Object.entries(links)) symlinkSync(linkTarget, join(repository, name))
  return repository
}

describe.each([true, false])(
  'a path that leaves the repository is not read, is reported, and is a gap (Git: %s)',
  hasGit => {
    test.each(Object.entries(ATTACKS))('%s', async (_, attack) => {
      const args = ['targets', '--format', 'json', ...(attack.args ?? [])]
      const { stdout, stderr } = await runIn(createRepository(attack, hasGit), args)
      assert.doesNotMatch(stdout + stderr, /CANARY/)
      assert.match(stderr, /was skipped: it is (?:a link to a place )?outside the (?:repository|folder)/)
      assert.match(stdout, /"gaps":\s*\[[^\]]*(?:\(not read: it is [^)]*\)|not in these files)/)
    })
  },
)

test('a configuration that is a link out of the repository is not read', async () => {
  const repository = createRepository({
    files: { 'repo/a.yaml': ACCOUNT },
    links: { '.whichrule.yaml': '../outside/kubeconfig' },
  })
  const { stdout, stderr, status } = await runIn(repository, ['check'])
  assert.doesNotMatch(stdout + stderr, /CANARY/)
  assert.match(stderr, /\.whichrule\.yaml cannot be read: it is a link to a place outside the repository/)
  assert.equal(status, 2)
})

test('a link in a work tree does not lead out of it, even if the command line names the link', async () => {
  const links = { deploy: '../outside', 'prod.yaml': '../outside/kubeconfig' }
  const repository = createRepository({ files: { ...DETECTS_VALUES, 'outside/.git/HEAD': '' }, links })
  const commands = [
    'served deploy',
    'served deploy/account.yaml',
    'served --kustomize deploy',
    'check --helm chart --values prod.yaml',
  ]
  for (const command of [...commands, 'check --helm chart --values prod.yaml --external']) {
    const { stdout, stderr } = await runIn(repository, command.split(' '))
    assert.doesNotMatch(stdout + stderr, /CANARY/, command)
    assert.match(stderr, /outside the repository/, command)
  }
})

test('a link to a parent of the current folder does not lead out of the repository', async () => {
  const repository = createRepository({ files: { 'repo/app/a.yaml': ACCOUNT }, links: { up: '..' } })
  for (const cwd of [repository, join(repository, 'app')]) {
    const { stdout, stderr } = await runIn(cwd, ['served', join(repository, 'up/outside/account.yaml')])
    assert.doesNotMatch(stdout + stderr, /CANARY/)
    assert.match(stderr, /outside the repository/)
  }
})

test('a path that the user types can leave the repository', async () => {
  const repository = createRepository({ files: DETECTS_VALUES })
  assert.match(
    (await runIn(repository, ['check', '--helm', 'chart', '--values', '../outside/kubeconfig'])).stderr,
    /CANARY/,
  )
  assert.match(
    (await runIn(repository, ['served', '--kustomize', '../outside'])).stdout +
      (await runIn(repository, ['check', '../outside'])).stdout,
    /CANARY/,
  )
})

test('a folder that the user types opens nothing to the repository', async () => {
  const repository = createRepository(ATTACKS['values in the configuration'] as Attack)
  const { stdout, stderr } = await runIn(repository, ['check', '.', '../outside/kustomization.yaml'])
  assert.doesNotMatch(stdout + stderr, /CANARY/)
})

test('a link can lead to any place in the work tree', async () => {
  const files = { 'repo/shared/a.yaml': ACCOUNT, 'repo/app/b.txt': '' }
  const repository = createRepository({ files, links: { 'app/a.yaml': '../shared/a.yaml' } })
  assert.match((await runIn(repository, ['served', 'app'])).stdout, /name: web/)
})

test('allow writes nothing outside of the repository', async () => {
  const files = {
    'outside/chart/templates/a.yaml': ACCOUNT,
    'repo/prod.yaml': 'a: 1',
    ...defining('{helm: ../outside/chart, values: [prod.yaml]}'),
  }
  const repository = createRepository({ files })
  for (const more of [[], ['--target', 'prod']]) {
    await runIn(repository, ['allow', 'list pods -n shop --as shop/web', '--write', ...more])
    assert.equal(readFileSync(join(repository, '../outside/chart/templates/a.yaml'), 'utf8'), ACCOUNT)
  }
})
