/** Runs the script of `npm run test:repositories` on a local repository, in a built copy of this project into which the tests put bugs. */
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { afterAll, test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import type { Repository } from '../repositories/list.ts'
import { ENVIRONMENT } from '../support/cli/shell.ts'
import { findProgram } from './control-plane/programs.ts'

const programs = [await findProgram('kustomize'), await findProgram('helm')]
const env = { ...process.env, ...ENVIRONMENT, PATH: [...programs.map(dirname), process.env.PATH].join(delimiter) }

const folder = mkdtempSync(join(tmpdir(), 'whichrule-repositories-'))
afterAll(() => rmSync(folder, { recursive: true }))
const project = join(folder, 'project')
const shop = join(folder, 'example/shop')

const git = (cwd: string, ...args: string[]) => execFileSync('git', args, { cwd, env, encoding: 'utf8' }).trim()

function commit(cwd: string, files: Record<string, string>): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true })
    writeFileSync(join(cwd, path), text)
  }
  git(cwd, 'init', '--quiet')
  git(cwd, 'add', '.')
  git(cwd, 'commit', '--quiet', '--message=Change')
  return git(cwd, 'rev-parse', 'HEAD')
}

const role = (resource: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules: [{apiGroups: [""], resources: [${resource}], verbs: [get]}]
`

const pod = (name: string) => `apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec: {containers: [{name: main, image: ${name}}]}
`

const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: admins}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: User, name: ada}, {kind: User, name: bob}]
`

const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web-to-db}
spec:
  podSelector: {}
  ingress: [{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 5432}]}]
`

const table = (port: number) => `default/web[Pod] => default/db[Pod] : TCP ${port}
default/web[Pod] => 0.0.0.0-255.255.255.255[External] : All Connections
default/db[Pod] => 0.0.0.0-255.255.255.255[External] : All Connections
`

commit(shop, {
  'overlay/kustomization.yaml': 'namePrefix: prod-\nresources: [role.yaml]\n',
  'overlay/role.yaml': role('pods'),
  'remote/kustomization.yaml': 'resources: [https://example.com/role.yaml]\n',
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'chart/templates/account.yaml': 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: {{ lower "WEB" }}}\n',
  'admins/binding.yaml': BINDING,
  'tests/db/all.yaml': [pod('web'), pod('db'), POLICY].join('---\n'),
  'right/db_connlist_output.txt': table(5432),
  'wrong/db_connlist_output.txt': table(5433),
})

const SHOP: Repository = {
  url: `file://${shop}`,
  commit: commit(shop, { 'overlay/role.yaml': role('configmap') }),
  requests: { 'default/web -> default/db 5432': 'Allowed' },
  connections: 'right',
}

const BUNDLE = 'server/dist/cli.cjs'
const SOURCES = ['.gitignore', 'esbuild.mjs', 'package.json', 'package-lock.json', 'tsconfig.json']
for (const path of [...SOURCES, 'client', 'scripts', 'server', 'test'])
  cpSync(join(root, path), join(project, path), {
    recursive: true,
    filter: source => source !== join(root, 'test/cases'),
  })
symlinkSync(join(root, 'node_modules'), join(project, 'node_modules'))
commit(project, {})

/** Changes the copy of a file in server/src, which the checks in the script's own process use. */
function edit(path: string, from: string | RegExp, to: string): void {
  const file = join(project, 'server/src', path)
  const text = readFileSync(file, 'utf8')
  assert.notEqual(text.replace(from, to), text, `${path} does not contain ${from}.`)
  writeFileSync(file, text.replace(from, to))
}

/** Makes the built command line run `code` before a command, so that the copy does not have to be built again. */
function runBefore(command: string, code: string): void {
  const bundle = readFileSync(join(root, BUNDLE), 'utf8')
  writeFileSync(join(project, BUNDLE), `if (process.argv[2] === '${command}') { ${code} }\n${bundle}`)
}

function run(list: readonly Repository[], ...args: string[]) {
  writeFileSync(join(project, 'test/repositories/list.yaml'), JSON.stringify(list))
  const command = ['test/repositories/run.ts', ...args]
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: project, env, encoding: 'utf8' })
  assert.match(stdout, /^# Real repositories/, stderr)
  return { status, report: stdout }
}

test('A repository passes, also with other output and a much slower run than those of --base', () => {
  const busyLoop = 'while (process.cpuUsage().user + process.cpuUsage().system < 3e6);'
  // The line comes last, because the first one has the verdict.
  runBefore('explain', `process.on('exit', () => console.log('a new line')); ${busyLoop}`)
  const { status, report } = run([SHOP], '--base', 'HEAD')
  assert.ok(report.includes('| example/shop | 3 | 2 | 2 | 1 | 10 | 8 | 0 |'), report)
  assert.match(report, /^## Holders that only HEAD lists\n\nNone\.$/m)
  const [, slowdowns = '', changes = ''] = report.split(/^## (?:Much slower than|Output that differs from) HEAD$/m)
  assert.match(slowdowns, /^whichrule explain .* takes [\d.]+ s of CPU time instead of/m)
  assert.match(changes, /^\+a new line$/m)
  assert.deepEqual(changes.match(/^\$ whichrule \w+/gm), ['$ whichrule explain'])
  assert.equal(status, 0)
})

test('A holder that only --base lists is reported', () => {
  const dropFirstHolder = `const write = process.stdout.write.bind(process.stdout)
    process.stdout.write = text => write(JSON.stringify({ holders: JSON.parse(text).holders.slice(1) }))`
  runBefore('permissions', dropFirstHolder)
  const { status, report } = run([SHOP], '--base', 'HEAD')
  assert.deepEqual(report.match(/^whichrule permissions .*/gm), [
    'whichrule permissions "become cluster-admin" no longer lists User ada (admins/binding.yaml:5).',
    'whichrule permissions "get secrets" no longer lists User ada (admins/binding.yaml:5).',
    'whichrule permissions "list pods" no longer lists User ada (admins/binding.yaml:5).',
  ])
  assert.equal(status, 0)
})

test('Each kind of fault is reported, and the other checks and repositories still run', () => {
  runBefore('diff', "throw new Error('a bug')")
  edit('workspace/kustomize/names.ts', 'prefix + name + suffix', 'name + suffix')
  edit('helm/functions/strings.ts', /\blower: .*/, "lower: defineFunction('s', text => text),")
  // The lists omit bob, and have a user whom nothing binds.
  edit(
    'features/query/permissions.ts',
    /\bholders: (forAllNames.*),$/m,
    "holders: $1.map(row => (row.name === 'bob' ? { ...row, name: 'eve' } : row)),",
  )
  const requests = {
    'default/web -> default/db 5433': 'Allowed',
    'default/web -> default/db 5434': 'Denied',
    'default/web -> default/db 5435': 'Denied by these files',
    // The remote resource could bind this user.
    'kubectl exec db -n default --as alice': 'Denied by these files',
    'web ->': 'Allowed',
  }
  const known = { cases: ['db: reach ...'], whichrule: '...', real: '...', reason: 'The table is wrong.' }
  const { status, report } = run([
    { ...SHOP, url: `file://${folder}/example/deleted` },
    { ...SHOP, requests, connections: 'wrong', knownDifferences: [known] },
  ])
  assert.match(report, /### example\/deleted\n.*git fetch .* failed.*### example\/shop\n.*printed no result/s)
  assert.match(report, /whichrule diff .* crashed:\n.*Error: a bug/s)
  assert.deepEqual(report.match(/^whichrule explain .* has the verdict .*/gm), [
    'whichrule explain "default/web -> default/db 5433" has the verdict "Denied", but list.yaml expects "Allowed":',
    'whichrule explain "default/web -> default/db 5435" has the verdict "Denied", but list.yaml expects "Denied by these files":',
  ])
  assert.match(report, /allows TCP 5432, not TCP 5433/)
  assert.match(
    report,
    /kustomization overlay: Role prod-reader .metadata.name\n +whichrule: "reader"\n +real: "prod-reader"/,
  )
  assert.match(report, /chart chart: ServiceAccount web .metadata.name\n +whichrule: "WEB"\n +real: "web"/)
  assert.match(report, /db: explain default\/web\[Pod\] -> default\/db\[Pod\] TCP 5432\n +whichrule: allowed: true/)
  assert.match(report, /permissions "get secrets -n default" omits User bob, but whichrule explain .*\n +Allowed/)
  assert.match(report, /permissions "become cluster-admin" lists User eve, but whichrule explain .*\n +Denied/)
  assert.doesNotMatch(report, /db: reach/)
  assert.equal(status, 1)
})
