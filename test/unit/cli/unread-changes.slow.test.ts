/** No changed file that can matter escapes diff: it is compared, or listed as not compared. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'vitest'
import type { Diff } from '../../../server/src/api/diff.ts'
import { folderWith, runIn } from '../../support/cli/in-process.ts'
import { ENVIRONMENT } from '../../support/cli/shell.ts'

/** null removes a file. */
type Changes = Record<string, string | { link: string } | null>

function write(folder: string, changes: Changes): void {
  for (const [name, content] of Object.entries(changes)) {
    const path = join(folder, name)
    rmSync(path, { force: true })
    mkdirSync(dirname(path), { recursive: true })
    if (typeof content === 'string') writeFileSync(path, content)
    else if (content) symlinkSync(content.link, path)
  }
}

async function runDiff(before: Changes, after: Changes, args: string[]) {
  const folder = folderWith({ 'deploy/account.yaml': 'apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: web }' })
  write(folder, before)
  execFileSync('sh', ['-c', 'git init -q && git add -A && git commit -qm before'], { cwd: folder, env: ENVIRONMENT })
  write(folder, after)
  return runIn(folder, ['diff', '--format', 'json', ...args])
}

const binding = (user: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: ${user} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
subjects: [{ kind: User, name: ${user} }]
`
const [ANN, EVE] = [binding('ann'), binding('eve')]

const chart = (folder: string, more = ''): Changes => ({
  [`${folder}/Chart.yaml`]: `apiVersion: v2\nname: ${folder.split('/').at(-1)}\nversion: 1.0.0\n${more}`,
  [`${folder}/values.yaml`]: 'user: ann',
  [`${folder}/templates/binding.yaml`]: binding('"{{ .Values.user }}"'),
})

const flux = (path: string) => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: apps, namespace: flux-system }
spec: { path: ${path}, sourceRef: { kind: GitRepository, name: flux-system } }
`

const APPLICATION = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: shop, namespace: argocd }
spec:
  source: { repoURL: https://example.com/a.git, path: deploy/shop, helm: { valueFiles: [../../envs/prod.yaml] } }
  destination: { namespace: shop }
`

const CONFIG = '.whichrule.yaml'

interface Row {
  before?: Changes
  after: Changes
  /** Whether eve is shown to become an administrator. */
  isCompared?: boolean
  notCompared?: string[]
}

const rows: Record<string, Row> = {
  'a change ignores itself': {
    after: { [CONFIG]: 'ignore: [new]', 'deploy/new/eve.yaml': EVE },
    isCompared: true,
    notCompared: [CONFIG],
  },
  'a change ignores itself in a subfolder': {
    after: { [`deploy/new/${CONFIG}`]: 'ignore: ["*"]', 'deploy/new/eve.yaml': EVE },
    isCompared: true,
    notCompared: [`deploy/new/${CONFIG}`],
  },
  'a change defines targets without itself': {
    before: { ...chart('deploy/a'), ...chart('deploy/b') },
    after: { [CONFIG]: 'targets: { a: { helm: deploy/a } }', 'deploy/b/values.yaml': 'user: eve' },
    isCompared: true,
    notCompared: [CONFIG],
  },
  'the targets leave out a manifest': {
    before: { ...chart('deploy/a'), [CONFIG]: 'targets: { a: { helm: deploy/a } }' },
    after: { 'deploy/eve.yaml': EVE },
    isCompared: true,
  },
  'a target is removed with its values': {
    before: {
      ...chart('deploy/a'),
      'v.yaml': '{}',
      [CONFIG]: 'targets: { a: { helm: deploy/a, values: [v.yaml] } }',
    },
    after: { [CONFIG]: null, 'v.yaml': null },
    notCompared: [CONFIG],
  },
  'an empty configuration replaces the one above': {
    before: { [CONFIG]: 'namespace: shop' },
    after: { [`deploy/${CONFIG}`]: '{}' },
    notCompared: [`deploy/${CONFIG}`],
  },
  'a setting that changes no answer': { after: { [CONFIG]: 'presets: [tidy]' } },
  'ignored manifests': {
    before: { [CONFIG]: 'ignore: [old]', 'deploy/old/ann.yaml': ANN, 'deploy/old/same.yaml': ANN },
    after: { 'deploy/old/eve.yaml': EVE, 'deploy/old/ann.yaml': null },
    notCompared: ['deploy/old/eve.yaml', 'deploy/old/ann.yaml'],
  },
  'the values of an ignored chart': {
    before: { [CONFIG]: 'ignore: [old]', ...chart('deploy/old') },
    after: { 'deploy/old/values.yaml': 'user: eve' },
    notCompared: ['deploy/old/values.yaml'],
  },
  'an ignored manifest next to a chart': {
    before: { [CONFIG]: 'ignore: [eve.yaml]', ...chart('deploy/a') },
    after: { 'deploy/a/eve.yaml': EVE },
    notCompared: ['deploy/a/eve.yaml'],
  },
  'an ignored template of a chart that is read': {
    before: { [CONFIG]: 'ignore: [eve.yaml]', ...chart('deploy/a') },
    after: { 'deploy/a/templates/eve.yaml': EVE },
    isCompared: true,
  },
  'an ignored resource of a kustomization that is read': {
    before: { [CONFIG]: 'ignore: [a.yaml]', 'deploy/kustomization.yaml': 'resources: [a.yaml]', 'deploy/a.yaml': ANN },
    after: { 'deploy/a.yaml': EVE },
    isCompared: true,
  },
  'ignored documentation and code': {
    before: { [CONFIG]: 'ignore: [docs]' },
    after: { 'deploy/docs/index.md': EVE, 'deploy/docs/mkdocs.yml': 'site_name: shop', 'deploy/docs/a.go': '' },
  },
  node_modules: {
    before: chart('deploy/a'),
    after: {
      'deploy/node_modules/b/node_modules/eve.yaml': EVE,
      'deploy/node_modules/b/package.json': '{}',
      'deploy/a/templates/node_modules/x.txt': '{{ include "x" . }}',
    },
    notCompared: ['deploy/a/templates/node_modules/x.txt', 'deploy/node_modules/b/node_modules/eve.yaml'],
  },
  "Go's vendor folder": {
    before: { 'deploy/vendor/modules.txt': '' },
    after: { 'deploy/vendor/b/eve.yaml': EVE },
    notCompared: ['deploy/vendor/b/eve.yaml'],
  },
  'node_modules that Git ignores': {
    before: { '.gitignore': 'node_modules' },
    after: { 'deploy/node_modules/eve.yaml': EVE },
  },
  'a link to another folder of the repository': {
    before: { 'other/eve.yaml': EVE },
    after: { 'deploy/link': { link: '../other' } },
    isCompared: true,
  },
  'a link makes templates of a folder that was read': {
    before: { ...chart('deploy/a'), 'deploy/a/files/eve.txt': EVE },
    after: { 'deploy/a/templates/link': { link: '../files' } },
    notCompared: ['deploy/a/templates/link/eve.txt'],
  },
  'a link out of the repository leads elsewhere': {
    before: { 'deploy/link': { link: '/usr' }, 'deploy/same': { link: '/usr' } },
    after: { 'deploy/link': { link: '/dev' } },
    notCompared: ['deploy/link'],
  },
  'the component of a base outside PATH': {
    before: {
      'deploy/kustomization.yaml': 'resources: [account.yaml, ../base]',
      'base/kustomization.yaml': 'components: [../part]',
      'part/kustomization.yaml': 'kind: Component\nresources: [binding.txt]',
      'part/binding.txt': ANN,
    },
    after: { 'part/binding.txt': EVE },
    isCompared: true,
  },
  'a file outside PATH that nothing reads': {
    before: { 'deploy/kustomization.yaml': 'resources: [account.yaml, ../base]', 'base/kustomization.yaml': '{}' },
    after: { 'base/eve.yaml': EVE, 'other/eve.yaml': EVE },
  },
  'a path of Flux outside PATH': {
    before: {
      'deploy/apps.yaml': flux('./apps'),
      'apps/kustomization.yaml': 'resources: [../base/a.yaml]',
      'base/a.yaml': ANN,
    },
    after: { 'base/a.yaml': EVE, 'apps/README.md': EVE },
    notCompared: ['base/a.yaml'],
  },
  'a values file of Argo CD outside PATH': {
    before: { 'deploy/shop.yaml': APPLICATION, ...chart('deploy/shop'), 'envs/prod.yaml': 'user: ann' },
    after: { 'envs/prod.yaml': 'user: eve', 'envs/dev.yaml': 'user: eve' },
    isCompared: true,
  },
  'a dependency outside PATH': {
    before: {
      ...chart('deploy/a', 'dependencies: [{ name: b, version: 1.0.0, repository: "file://../../b" }]'),
      ...chart('b'),
    },
    after: { 'b/values.yaml': 'user: eve', 'b/README.md': '' },
    isCompared: true,
  },
}

test.each(Object.entries(rows))('%s', async (_, { before = {}, after, isCompared = false, notCompared = [] }) => {
  const { stdout, stderr, status } = await runDiff(before, after, ['--fail-on', 'possible-danger', 'deploy'])
  assert.notEqual(stdout, '', stderr)
  const diff: Diff = JSON.parse(stdout)
  assert.deepEqual(
    diff.notCompared.map(({ reason }) => reason.split(' (')[0]),
    notCompared,
    stdout,
  )
  assert.equal(
    diff.permissions.some(({ change, subject }) => change === 'gained' && subject.name === 'eve'),
    isCompared,
  )
  assert.equal(status, isCompared || notCompared.length > 0 ? 1 : 0, stderr)
})

test('--fail-on danger passes what was not compared, and nothing else', async () => {
  const before = { [CONFIG]: 'ignore: [old]' }
  assert.equal((await runDiff(before, { 'old/eve.yaml': EVE }, ['--fail-on', 'danger'])).status, 0)
  assert.equal((await runDiff(before, { 'new/eve.yaml': EVE }, ['--fail-on', 'danger'])).status, 1)
})
