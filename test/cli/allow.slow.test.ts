import assert from 'node:assert/strict'
import { existsSync, readFileSync, symlinkSync } from 'node:fs'
import { dirname } from 'node:path'
import { applyPatch, parsePatch } from 'diff'
import { test } from 'vitest'
import { INPUT_LIMITS } from '../../server/src/base/limits.ts'
import table from '../cases/changes/allow.json' with { type: 'json' }
import { watchWorkspace } from './workspace.ts'

interface Row {
  id: string
  files: Record<string, string | undefined>
  request?: string
  log?: string[]
  args?: string[]
}

function project(id: string, change = (text: string): string | Buffer => text) {
  const { files, request = '', log, args = [] } = (table.cases as Row[]).find(row => row.id === id) as Row
  const workspace = watchWorkspace()
  workspace.run(`mkdir -p ${Object.keys(files).map(dirname).join(' ')}`)
  for (const [name, text = ''] of Object.entries(files)) workspace.write(name, change(text))
  workspace.write('asked.txt', log?.join('\n') ?? request)
  const asked = `${log ? '--requests - <asked.txt' : '"$(cat asked.txt)"'} ${args.join(' ')}`
  const read = (name: string) => readFileSync(workspace.path(name), 'utf8')
  const allow = (options = '') => workspace.run(`whichrule allow ${asked} ${options}`)
  const edited = (options = ''): { uri: string; text: string }[] => {
    const edit: { files: { uri: string }[]; patch: string } = JSON.parse(allow(`--format json ${options}`).stdout)
      .edits[0]
    const patches = parsePatch(edit.patch)
    return edit.files.map(({ uri }, i) => {
      const text = applyPatch(uri in files ? read(uri) : '', patches[i] ?? '', { autoConvertLineEndings: false })
      assert.ok(text)
      return { uri, text: text.replace(/^\ufeff/, '') }
    })
  }
  return { ...workspace, files, read, allow, edited }
}

const ALLOWED = '# Already allowed. No edit is needed.\n'
const ROWS = ['verb-in-place', 'log-of-a-pod', 'base-of-two-overlays', 'role-in-a-chart', 'all-labels-are-shared']

for (const id of ROWS) {
  for (const how of ['--write', '| git apply']) {
    test(`allow ${how} makes the first edit: ${id}`, () => {
      const { allow, edited, read } = project(id)
      const files = edited()
      assert.equal(allow(how).status, 0)
      for (const { uri, text } of files) assert.equal(read(uri), text)
      const { stdout, status } = allow()
      assert.deepEqual([stdout.slice(0, ALLOWED.length), status], [ALLOWED, 0])
      assert.doesNotMatch(stdout, /^[^#\n]/m)
    })
  }
}

for (const how of ['--write', '| git apply']) {
  for (const id of ['role-in-a-chart', 'verb-in-place']) {
    test(`allow ${how} keeps CRLF and a byte order mark: ${id}`, () => {
      const { allow, edited, read } = project(id, text => `\ufeff${text.replaceAll('\n', '\r\n')}`)
      const files = edited()
      assert.equal(allow(how).status, 0)
      for (const { uri, text } of files) assert.equal(read(uri), `\ufeff${text}`)
    })
  }
}

test('allow --write does not change UTF-16', () => {
  const { allow } = project('verb-in-place', text => Buffer.from(`\ufeff${text}`, 'utf16le'))
  const { stdout, stderr, status } = allow('--write')
  assert.match(stderr, /was not written: it is not a file in UTF-8/)
  assert.deepEqual([stdout, status], ['', 2])
})

test('allow --write changes nothing if a file that it has not read is in the way', () => {
  const { allow, edited, files, read, path } = project('base-of-two-overlays')
  const options = '--exact --kustomize overlays/dev --kustomize overlays/prod'
  const added = edited(options).find(({ uri }) => !(uri in files))
  assert.ok(added)
  symlinkSync(path('elsewhere.yaml'), path(added.uri))
  const { stderr, status } = allow(`${options} --write`)
  assert.deepEqual([stderr, status], [`whichrule: ${added.uri} was not written: file already exists.\n`, 2])
  for (const [name, text] of Object.entries(files)) assert.equal(read(name), text)
  assert.equal(existsSync(path('elsewhere.yaml')), false)
})

test('allow has status 1 and says why if there is no edit', () => {
  const { run } = project('verb-in-place')
  const { stdout, status } = run(`whichrule allow 'mount shop/none volume data'`)
  assert.match(stdout, /^# No edit allows:\n# {3}mount /)
  assert.equal(status, 1)
})

test('allow --write has status 1 if objects are only printed', () => {
  const { run, write } = watchWorkspace()
  write('a.yaml', 'apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n')
  const { stdout, status } = run(`whichrule allow 'list pods -n shop --as alice' --write`)
  assert.match(stdout, /^kind: RoleBinding/m)
  assert.equal(status, 1)
})

test('allow only reads the errors of a log that has some', () => {
  const { allow, read, write } = project('log-of-a-pod')
  const { stdout } = allow()
  write('asked.txt', `GET /login\n${read('asked.txt')}\ndelete nodes --as alice`)
  const noisy = allow()
  assert.deepEqual([noisy.stdout, noisy.status], [stdout, 0])
})

test('allow has status 2 for a log without requests, and for --write without files', () => {
  const { run } = project('verb-in-place')
  const log = run('echo Starting | whichrule allow --requests -')
  assert.match(log.stderr, /has no request to answer\. Line 1: Whichrule does not understand this/)
  const piped = run(`cat *.yaml | whichrule allow 'get pods' --write -`)
  assert.deepEqual([log.status, piped.status], [2, 2])
})

test('allow in the folder of an overlay writes a new object there, and not into its base', () => {
  const { run, write } = watchWorkspace()
  run('git init --quiet && mkdir base dev')
  write('base/account.yaml', 'apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: web\n')
  write('base/kustomization.yaml', 'resources: [account.yaml]\n')
  write('dev/kustomization.yaml', 'namespace: dev\nresources: [../base]\n')
  const { stdout } = run('cd dev && whichrule allow "get nodes --as dev/web"')
  assert.match(stdout, /^\+\+\+ .*web-nodes\.yaml$/m)
  assert.doesNotMatch(stdout, /account\.yaml|Not checked/)
})

/** Flux builds every file of the repository, if `path` shows that its source is this one. */
function allowBelowRoot(fileCount: number, path: string) {
  const { run, write } = watchWorkspace()
  run('git init --quiet && mkdir app flux many')
  const rbac = 'apiVersion: rbac.authorization.k8s.io/v1\nmetadata: {name: web, namespace: shop}\n'
  write('app/role.yaml', `${rbac}kind: Role\nrules:\n  - {apiGroups: [""], resources: [pods], verbs: [get]}\n`)
  const subjects = 'subjects: [{kind: ServiceAccount, name: web, namespace: shop}]'
  write('app/binding.yaml', `${rbac}kind: RoleBinding\nroleRef: {kind: Role, name: web}\n${subjects}\n`)
  const sync = (name: string, folder: string) =>
    `apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: ${name}}\nspec: {path: "${folder}", sourceRef: {kind: GitRepository, name: own}}\n`
  write('flux/sync.yaml', `${sync('flux', path)}---\n${sync('root', './')}`)
  run(`for i in $(seq ${fileCount}); do echo 'a: 1' >many/$i.yaml; done`)
  return run('cd app && whichrule allow "list pods -n shop --as shop/web"')
}

test('an edit is refused if the builds that use it are beyond the limit', () => {
  assert.match(allowBelowRoot(3, './flux').stdout, /^\+.*list/m)
  const { stdout, stderr } = allowBelowRoot(INPUT_LIMITS.dependentFiles + 1, './flux')
  assert.match(stdout + stderr, /An edit in .* is refused, because the builds that may use it have more than 10,000/)
  assert.doesNotMatch(stdout, /^\+/m)
})

test('the root of another repository does not bring in all files', () =>
  assert.match(allowBelowRoot(INPUT_LIMITS.dependentFiles + 1, './elsewhere').stdout, /^\+.*list/m))
