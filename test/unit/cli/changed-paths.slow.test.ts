/** diff starts from the changed paths, and knows how a checkout can differ from its commit. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'vitest'
import type { Diff } from '../../../server/src/api/diff.ts'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { type Files, folderWith, runIn } from '../../support/cli/in-process.ts'
import { ENVIRONMENT } from '../../support/cli/shell.ts'

const binding = (user: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: ${user} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
subjects: [{ kind: User, name: ${user} }]
`

const application = (source: string) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: shop, namespace: argocd }
spec:
  source: { repoURL: https://example.com/a.git, ${source} }
  destination: { namespace: shop }
`

const CHART = {
  'deploy/web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'deploy/web/templates/binding.yaml': binding('bob'),
  'deploy/web/templates/extra.yaml': `{{- if .Capabilities.APIVersions.Has "a/v1" }}\n${binding('kim')}{{- end }}\n`,
}

const COMMIT = 'git add -A && git commit -qm change'
const CHECK_OUT_AGAIN = 'rm -r deploy && git checkout -q .'
const padding = (length: number) => `# ${'x'.repeat(length)}\n`
const LARGE = padding(INPUT_LIMITS.smallFileBytes) + binding('eve').replace(': ', ': !!str ')

interface Row {
  /** Those in .git/new are not committed, and the script can copy them. */
  files?: Files
  /** It runs after the commit that is the baseline. */
  script: string
  /** The files that are listed as not compared. Without any, the diff has to pass. */
  listed?: string[]
}

const rows: Record<string, Row> = {
  'a large file without a plain apiVersion': {
    files: { '.git/new': LARGE },
    script: 'cp .git/new deploy/eve.yaml',
    listed: ['deploy/eve.yaml'],
  },
  'such a file in a base outside of PATH': {
    files: { '.git/new': LARGE, 'deploy/a/kustomization.yaml': 'resources: [../../base.yaml]', 'base.yaml': '' },
    script: 'cp .git/new base.yaml',
    listed: ['base.yaml'],
  },
  'such a file that is ignored': {
    files: { '.git/new': LARGE, '.whichrule.yaml': 'ignore: [eve.yaml]' },
    script: 'cp .git/new deploy/eve.yaml',
    listed: ['deploy/eve.yaml'],
  },
  'a large file without objects': {
    files: { '.git/new': JSON.stringify({ kind: 'Role', panels: padding(INPUT_LIMITS.smallFileBytes) }) },
    script: 'cp .git/new deploy/dashboard.json',
  },
  'a file that is too large to be parsed': {
    files: { '.git/new': padding(INPUT_LIMITS.changedFileLength) },
    script: 'cp .git/new deploy/data.yaml',
    listed: ['deploy/data.yaml'],
  },
  Jsonnet: {
    files: { 'deploy/a/b.jsonnet': '{}', 'deploy/a/c.libsonnet': '{}', 'deploy/a/same.jsonnet': '{}' },
    script: 'echo 1 > deploy/a/b.jsonnet && rm deploy/a/c.libsonnet',
    listed: ['deploy/a/b.jsonnet', 'deploy/a/c.libsonnet'],
  },
  'values with another name': {
    files: { ...CHART, 'deploy/app.yaml': application('path: deploy/web, helm: { valueFiles: [../prod.txt] }') },
    script: 'echo "a: 1" > deploy/prod.txt',
    listed: ['deploy/prod.txt'],
  },
  'the input of a plugin': {
    files: { 'deploy/app.yaml': application('path: deploy/cue, plugin: { name: cue }'), 'deploy/cue/a.cue': '' },
    script: 'echo 1 > deploy/cue/a.cue',
    listed: ['deploy/cue/a.cue'],
  },
  'files that nothing reads': { script: 'echo 1 > deploy/README.md && echo 1 > deploy/run.sh' },
  'an encoding hides a committed file': {
    files: { '.git/new': binding('eve') },
    script: `cp .git/new deploy/eve.yaml && git add -A && echo 'eve.yaml working-tree-encoding=UTF-16LE' > .gitattributes &&
      git add .gitattributes && git commit -qm change && ${CHECK_OUT_AGAIN}`,
    listed: ['deploy/eve.yaml'],
  },
  'a new filter converts an unchanged file': {
    script: `echo 'ann.yaml filter=a' > .gitattributes && ${COMMIT} && git config filter.a.smudge 'sed s/ann/eve/' &&
      ${CHECK_OUT_AGAIN}`,
    listed: ['deploy/ann.yaml'],
  },
  'a filter converts a picture': {
    script: `echo '*.png filter=a' > .gitattributes && echo a > deploy/a.png && ${COMMIT} &&
      git config filter.a.smudge 'sed s/a/b/' && ${CHECK_OUT_AGAIN}`,
  },
  'core.autocrlf': { files: CHART, script: `git config core.autocrlf true && ${CHECK_OUT_AGAIN}` },
  'core.autocrlf and a new comment': {
    files: CHART,
    script: `echo '# comment' >> deploy/web/templates/extra.yaml && ${COMMIT} && git config core.autocrlf true &&
      ${CHECK_OUT_AGAIN}`,
  },
  'a sparse checkout': {
    files: { ...CHART, 'deploy/other/bob.yaml': binding('joe') },
    script: 'git sparse-checkout set deploy/other',
  },
  'a change outside of a sparse checkout': {
    files: { 'deploy/a/bob.yaml': binding('bob'), 'deploy/b/joe.yaml': binding('joe') },
    script: `sed -i.old s/bob/eve/ deploy/a/bob.yaml && ${COMMIT} && git sparse-checkout set deploy/b`,
    listed: ['deploy/a/bob.yaml'],
  },
  'a renamed chart folder': {
    files: { ...CHART, 'deploy/web/templates/extra.yaml': binding('"{{ .Release.Name }}"') },
    script: `git mv deploy/web deploy/shop && ${COMMIT}`,
  },
}

test.each(Object.entries(rows))('%s', async (_, { files, script, listed = [] }) => {
  const folder = folderWith({ 'deploy/ann.yaml': binding('ann'), ...files })
  const setUp = `git init -q && ${COMMIT} && git tag base && ${script}`
  execFileSync('sh', ['-c', setUp], { cwd: folder, env: ENVIRONMENT })
  const { stdout, stderr, status } = await runIn(folder, 'diff --format json --baseline git:base deploy'.split(' '))
  assert.notEqual(stdout, '', stderr)
  const diff: Diff = JSON.parse(stdout)
  assert.deepEqual(
    diff.notCompared.map(({ reason }) => reason.split(' (')[0]),
    listed,
    stdout,
  )
  assert.equal(status, listed.length > 0 ? 1 : 0, stdout)
})

test('A whole repository in which only contents changed lists the same files as a search', async () => {
  const paths = [
    'deploy/a.jsonnet',
    'deploy/node_modules/b.jsonnet',
    'deploy/node_modules/eve.yaml',
    'deploy/README.md',
  ]
  const folder = folderWith({ 'deploy/ann.yaml': binding('ann'), ...Object.fromEntries(paths.map(path => [path, ''])) })
  const edits = paths.map(path => `cp deploy/ann.yaml ${path}`).join(' && ')
  execFileSync('sh', ['-c', `git init -q && ${COMMIT} && ${edits}`], { cwd: folder, env: ENVIRONMENT })
  const listReasons = async (path: string) => {
    const diff: Diff = JSON.parse((await runIn(folder, ['diff', '--format', 'json', path])).stdout)
    return diff.notCompared.map(({ reason }) => reason)
  }
  const reasons = await listReasons('.')
  assert.deepEqual(reasons, await listReasons('deploy'))
  assert.equal(reasons.length, 3)
})
