/** Scripts, Makefiles and Go templates reach the engine with their text, and are never checked. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { test } from 'vitest'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { readBaselineTexts } from '../../../server/src/cli/baseline/baseline.ts'
import { diffAgainstBaseline, openTreeBaseline, readBothVersions } from '../../../server/src/cli/baseline/versions.ts'
import { type FileGroup, openGroupsAsCluster } from '../../../server/src/cli/input/group.ts'
import { readFilesToCheck } from '../../../server/src/cli/input/load-input.ts'
import type { Terminal } from '../../../server/src/cli/terminal/terminal.ts'
import { DISK } from '../../../server/src/node/files/tree.ts'
import { folderWith, runIn, runWith } from '../../support/cli/in-process.ts'
import { ENVIRONMENT } from '../../support/cli/shell.ts'

const ACCOUNT = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: web }\n'
const INSTALL = 'helm install web charts/web\n'
const BROKEN_ROLE = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nrules: [{ verbs: 1 }]\n'

const terminalIn = (cwd: string): Terminal => ({
  cwd,
  tree: DISK,
  logWorker: '',
  color: false,
  out: async () => {},
  err: line => assert.fail(line),
  fail: line => assert.fail(line),
  hasFailed: () => false,
  isClosed: () => false,
  progress() {},
  stdin: Readable.from([]),
})

const textsOf = (groups: readonly FileGroup[]) =>
  Object.fromEntries(Array.from(openGroupsAsCluster(groups, {}).snapshot.files, ([uri, file]) => [uri, file.text()]))

const readTexts = async (cwd: string, paths = ['.']) => textsOf((await readFilesToCheck(paths, terminalIn(cwd))).groups)

test('the snapshot has the text of each installer file', async () => {
  const names = [
    'a.sh',
    'ci/a.bash',
    'a.ps1',
    'a.cmd',
    'a.bat',
    'Makefile',
    'GNUmakefile',
    'b/makefile',
    'a.mk',
    'Tiltfile',
    'Jenkinsfile',
    'ci/Jenkinsfile.prod',
    'a.groovy',
    'a.py',
    'live/terragrunt.hcl',
  ]
  const files = {
    ...Object.fromEntries(names.map(name => [name, '$(HELM) install web charts/web\n'])),
    '.github/workflows/deploy.yml': `jobs: { a: { steps: [{ run: ${INSTALL} }] } }`,
    '.gitlab-ci.yml': `a: { script: [${INSTALL}] }`,
    'helmfile.yaml.gotmpl': 'releases: []\n',
    'prod.gotmpl': 'a: {{ .Values.a }}\n',
    'prod.yaml.gotmpl': 'a: {{ .Values.a }}\n',
  }
  assert.deepEqual(await readTexts(folderWith(files)), files)
})

test('a script is left out silently if it is ignored or an unrelated program', async () => {
  const root = folderWith({
    'repo/account.yaml': ACCOUNT,
    'repo/.whichrule.yaml': 'ignore: [old]\n',
    'repo/old/deploy.sh': INSTALL,
    'repo/build.sh': 'make\n',
    'repo/app.py': 'print(1)\n',
    'repo/.venv/lib/site-packages/a.py': INSTALL,
    'repo/large.sh': INSTALL + '#'.repeat(INPUT_LIMITS.smallFileBytes),
  })
  assert.deepEqual(Object.keys(await readTexts(join(root, 'repo'))), [
    '.whichrule.yaml',
    'account.yaml',
    'build.sh',
    'large.sh',
  ])
})

test.each(['deploy.sh', 'infra/main.tf', 'infra/prod.tfvars'])(
  '%s is reported and a gap if it is too large',
  async name => {
    const cwd = folderWith({ 'account.yaml': ACCOUNT, [name]: '' })
    truncateSync(join(cwd, name), INPUT_LIMITS.foundFileBytes + 1)
    const { status, stdout, stderr } = await runIn(cwd, ['explain', 'get pods --as default/web'])
    assert.equal(status, 2)
    assert.match(stderr, /was skipped: it is larger than 50 MB/)
    assert.match(stdout, /^\? Denied by these files/)
  },
)

test('a script that cannot be read is reported', async () => {
  const failures: string[] = []
  const read: typeof DISK.read = (path, limit) => {
    if (path.endsWith('.sh')) throw new Error('it is locked')
    return DISK.read(path, limit)
  }
  const terminal = terminalIn(folderWith({ 'account.yaml': ACCOUNT, 'deploy.sh': INSTALL }))
  await readFilesToCheck(['.'], { ...terminal, tree: { ...DISK, read }, fail: line => void failures.push(line) })
  assert.deepEqual(failures, ['deploy.sh cannot be read: it is locked.'])
})

test('a script that is a link to the outside is named, and not read', async () => {
  const root = folderWith({ 'outside.sh': INSTALL, 'repo/account.yaml': ACCOUNT })
  symlinkSync('../outside.sh', join(root, 'repo/link.sh'))
  const { stdout, stderr } = await runIn(join(root, 'repo'), ['targets'])
  assert.match(stderr, /link\.sh was skipped: it is a link/)
  assert.match(stdout, /Not read: link\.sh/)
})

test('an archive is only read if a file names its chart', async () => {
  const cwd = folderWith({
    'deploy.sh': 'helm install web "dist/web-$VERSION.tgz"\n',
    'index.yaml': 'entries:\n  db:\n  - urls:\n    - db-1.0.0.tgz\n    - https://charts.example.com/db-1.0.0.tgz\n',
    'dist/web-1.0.0.tgz': '',
    'dist/db-1.0.0.tgz': '',
  })
  assert.deepEqual(Object.keys(await readTexts(cwd)), ['index.yaml', 'deploy.sh', 'dist/web-1.0.0.tgz'])
})

test.each([
  ['tar xf data.tgz', 0],
  ['helm install data data.tgz -n shop', 2],
])('with a large archive, "%s" gives status %i', async (script, status) => {
  const cwd = folderWith({ 'account.yaml': ACCOUNT, 'deploy.sh': script, 'data.tgz': '' })
  truncateSync(join(cwd, 'data.tgz'), INPUT_LIMITS.charts.archiveBytes + 1)
  assert.equal((await runIn(cwd, ['check'])).status, status)
})

test('a script above the only configuration adds no group', async () => {
  const cwd = folderWith({ 'deploy.sh': INSTALL, 'a/.whichrule.yaml': '', 'a/account.yaml': ACCOUNT })
  const { groups } = await readFilesToCheck(['.'], terminalIn(cwd))
  assert.equal(groups.length, 1)
  assert.equal(textsOf(groups)['deploy.sh'], INSTALL)
})

test.each(['check', 'check account.yaml deploy.sh', 'targets'])(
  '"%s" neither checks nor counts a script',
  async line => {
    const script = `helm version\ncat <<EOF\n---\n${BROKEN_ROLE}---\nEOF\n`
    const expected = await runWith({ 'account.yaml': ACCOUNT }, line.replace(' deploy.sh', ''))
    assert.deepEqual(await runWith({ 'account.yaml': ACCOUNT, 'deploy.sh': script }, line), expected)
  },
)

test.each([
  ['edited', 'helm install shop charts/web\n'],
  ['no longer runs Helm', 'true\n'],
])('the baseline has the earlier text of a script: %s', async (_, text) => {
  const cwd = folderWith({ 'account.yaml': ACCOUNT, 'deploy.sh': INSTALL })
  const folder = folderWith({ 'account.yaml': ACCOUNT, 'deploy.sh': INSTALL })
  execFileSync('sh', ['-c', 'git init -q && git add -A && git commit -qm first'], { cwd, env: ENVIRONMENT })
  writeFileSync(join(cwd, 'deploy.sh'), text)
  const terminal = terminalIn(cwd)
  for (const baseline of ['git:HEAD', folder]) {
    const comparison = { baseline, words: [], values: {}, given: {} }
    const { before } = await readBothVersions(comparison, openTreeBaseline(comparison, terminal), terminal)
    assert.equal(textsOf(before.groups)['deploy.sh'], INSTALL)
    assert.equal((await diffAgainstBaseline(comparison, terminal)).hasSameFiles, false)
    const texts = await readBaselineTexts(baseline, [], {}, terminal)
    assert.equal(texts.find(({ uri }) => uri === 'deploy.sh')?.text, INSTALL)
  }
})
