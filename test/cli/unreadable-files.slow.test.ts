import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { isThorough } from '../support/amount.ts'
import { FIXED, POLICY, watchWorkspace } from './workspace.ts'

/** The messages on standard error, sorted, and the last line of standard output. */
const outcome = ({ stdout, stderr, status }: { stdout: string; stderr: string; status: number | null }) => ({
  status,
  stderr: stderr.trimEnd().split('\n').sort(),
  total: stdout
    .trimEnd()
    .split('\n')
    .findLast(line => !line.startsWith('To skip')),
})

test('a file, a folder and a configuration that cannot be read are reported, and the others are checked', () => {
  const { run, write } = watchWorkspace()
  write('a.yaml')
  write('b.yaml', POLICY, 0)
  write('.whichrule.yaml', 'ignore: [a.yaml]\n', 0)
  run('mkdir closed; cp a.yaml closed; chmod 0 closed')
  assert.deepEqual(outcome(run('whichrule check a.yaml b.yaml closed')), {
    status: 2,
    stderr: [
      'whichrule: .whichrule.yaml cannot be read: permission denied.',
      'whichrule: b.yaml cannot be read: permission denied.',
      'whichrule: closed cannot be read: permission denied.',
    ],
    total: '1 problem (1 error) in 1 file (2 more not read). 1 can be fixed with --fix.',
  })
  run('chmod 700 closed')
})

for (const [what, content, mode] of [
  ['cannot be read', 'ignore: [a.yaml]\n', 0],
  ['has a mistake', 'ingore: [a.yaml]\n', 0o644],
] as const) {
  test(`--fix changes nothing if the configuration ${what}, because it may ignore the file`, () => {
    const { path, run, write } = watchWorkspace()
    write('a.yaml')
    write('.whichrule.yaml', content, mode)
    const { status, stderr } = run('whichrule check --fix a.yaml')
    assert.equal(status, 2)
    assert.match(stderr, /a\.yaml was not fixed: correct \.whichrule\.yaml first, because it can exclude files\.\n$/)
    assert.equal(readFileSync(path('a.yaml'), 'utf8'), POLICY)
  })
}

test.runIf(isThorough)(
  'the manifests of a folder are read up to a total size, and the others are named with status 2',
  () => {
    const { run, write } = watchWorkspace()
    const large = `${FIXED}# ${'x'.repeat(990_000)}\n`
    for (let i = 0; i < 22; i++) write(`${String.fromCharCode(97 + i)}.yaml`, large)
    const { status, stderr, total } = outcome(run('whichrule check . v.yaml'))
    assert.equal(status, 2)
    const reason = 'the manifests in the folders have more than 20 MB in total.'
    const advice = 'To leave out large files, such as test data, list them under "ignore" in .whichrule.yaml.'
    assert.deepEqual(stderr, [`whichrule: u.yaml was skipped: ${reason} ${advice}`])
    assert.match(total ?? '', /in 21 files \(1 more not read\)/)
  },
)

test('many skipped files take one line', () => {
  const { run, write } = watchWorkspace()
  for (let i = 10; i < 45; i++) write(`${i}.yaml`, `${FIXED}# ${'x'.repeat(990_000)}\n`)
  const { stderr, total } = outcome(run('whichrule check .'))
  assert.match(stderr.join('\n'), /^whichrule: 30\.yaml was skipped: .* 42\.yaml and 2 more\. To leave out .*$/)
  assert.match(total ?? '', /\(15 more not read\)/)
})

test('every command uses the files that it can read, and ends with status 2', () => {
  const { run, write } = watchWorkspace()
  write('audit.yaml', POLICY.replace('metadata', 'Metadata'))
  write('pod.yaml', 'apiVersion: v1\nkind: Pod\nmetadata: { name: web, namespace: shop }\n')
  write(
    'role.yaml',
    'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: { name: r }\nrules: [{ apiGroups: [""], resources: [pods], verbs: [get] }]\n---\n' +
      'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRoleBinding\nmetadata: { name: b }\nroleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: r }\n' +
      'subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: alice }]\n',
  )
  write('closed.yaml', POLICY, 0)
  for (const [command, answer] of [
    ["explain --request 'GET /healthz as alice'", /Logged at level Metadata/],
    ['reach', /shop\/web/],
    ['permissions --as alice', /get on pods/],
  ] as const) {
    const { stdout, stderr, status } = run(`whichrule ${command} .`)
    assert.match(stdout, answer)
    assert.equal(stderr, 'whichrule: closed.yaml cannot be read: permission denied.\n')
    assert.equal(status, 2)
  }
})

for (const [name, make] of [
  ['a named pipe', 'mkfifo odd.yaml'],
  ['a link to a device', 'ln -s /dev/zero odd.yaml'],
  [
    'a socket',
    `"$NODE" -e 'require("net").createServer().listen("odd.yaml", () => process.kill(process.pid, "SIGKILL"))'`,
  ],
] as const) {
  test(`${name} is not read, whether it is named or in a folder`, () => {
    const { run, write } = watchWorkspace()
    write('a.yaml')
    run(make)
    assert.deepEqual(outcome(run('whichrule check a.yaml odd.yaml')), {
      status: 2,
      stderr: ['whichrule: odd.yaml cannot be read: it is not a regular file.'],
      total: '1 problem (1 error) in 1 file (1 more not read). 1 can be fixed with --fix.',
    })
    assert.equal(run('whichrule check .').status, 1)
    const requests = run('whichrule explain --requests odd.yaml a.yaml')
    assert.deepEqual(
      [requests.status, requests.stderr],
      [2, 'whichrule: odd.yaml cannot be read: it is not a regular file.\n'],
    )
  })
}

test('a file or folder whose name is not valid UTF-8 is reported, and the others are checked', () => {
  const { run, write } = watchWorkspace()
  write('a.yaml')
  run(`cp a.yaml "$(printf 'caf\\351.yaml')"; mkdir "$(printf 'd\\351')"`)
  const file = 'whichrule: caf\ufffd.yaml cannot be read: its path is not valid UTF-8.'
  const folder = 'whichrule: d\ufffd cannot be read: its path is not valid UTF-8.'
  const total = (more: number) => `1 problem (1 error) in 1 file (${more} more not read). 1 can be fixed with --fix.`
  assert.deepEqual(outcome(run('whichrule check .')), { status: 2, stderr: [file, folder], total: total(2) })
  assert.deepEqual(outcome(run('whichrule check a.yaml caf*')), { status: 2, stderr: [file], total: total(1) })
})

test('circular links are skipped', () => {
  const { run, write } = watchWorkspace()
  write('a.yaml')
  run('ln -s loop.yaml loop.yaml; ln -s . folder; ln -s nowhere.yaml gone.yaml')
  assert.deepEqual(outcome(run('whichrule check .')), {
    status: 1,
    stderr: [''],
    total: '1 problem (1 error) in 1 file. 1 can be fixed with --fix.',
  })
})

test('links that lead out of a work tree are not followed, and nothing there is fixed', () => {
  const { run, write, path } = watchWorkspace()
  run('mkdir -p repository/sub outside; git init -q repository')
  write('outside/victim.yaml')
  write('repository/sub/a.yaml')
  run(`cd repository; ln -s / root; ln -s ../outside folder; ln -s ../outside/victim.yaml file.yaml
    ln -s ../outside/victim.yaml other.txt; ln -s sub/a.yaml within.yaml`)
  const notRead = (name: string) =>
    `whichrule: ${name} was skipped: it is a link to a place outside the repository. To read it, pass its real path.`
  for (const words of ['repository', "'repository/**/*.yaml'"])
    assert.deepEqual(outcome(run(`whichrule check ${words}`)), {
      status: 1,
      stderr: ['repository/file.yaml', 'repository/folder', 'repository/root'].map(notRead),
      total: '2 problems (2 errors) in 2 files (3 more not read). 2 can be fixed with --fix.',
    })
  assert.equal(run('whichrule check --fix repository').status, 0)
  assert.deepEqual(
    [readFileSync(path('outside/victim.yaml'), 'utf8'), readFileSync(path('repository/sub/a.yaml'), 'utf8')],
    [POLICY, FIXED],
  )
  assert.equal(run('whichrule check repository/folder').status, 2)
})

test('shell pipes are read like standard input', () => {
  const { run, write } = watchWorkspace()
  write('a.yaml')
  for (const words of ['<(cat a.yaml)', '/dev/stdin <a.yaml', '- <a.yaml', '/dev/fd/0 <a.yaml']) {
    assert.match(
      run(`whichrule check ${words}`).stdout,
      /:5:12: error: .*\n\n1 problem \(1 error\) in 1 file\.\n$/s,
      words,
    )
  }
  const { stdout } = run(`whichrule explain --request 'GET /healthz as alice' <(sed s/metadata/Metadata/ a.yaml)`)
  assert.match(stdout, /Logged at level Metadata/)
})

test.runIf(isThorough)('a large file is read if it is named, otherwise skipped with a message', () => {
  const { run, write } = watchWorkspace()
  write('a.yaml')
  write('large.yaml', POLICY + '#'.repeat(50_000_000))
  const message =
    'whichrule: large.yaml was skipped: it is larger than 50 MB. To leave out large files, such as test data, list them under "ignore" in .whichrule.yaml.'
  const total = '1 problem (1 error) in 1 file (1 more not read). 1 can be fixed with --fix.'
  for (const words of ['.', "'*.yaml'"]) {
    assert.deepEqual(outcome(run(`whichrule check ${words}`)), { status: 2, stderr: [message], total })
  }
  for (const words of ['. large.yaml', 'large.yaml .', '*.yaml']) {
    assert.match(run(`whichrule check ${words}`).stdout, /2 problems \(2 errors\) in 2 files\./, words)
  }
  write('more.yaml', '#'.repeat(50_000_001))
  assert.deepEqual(outcome(run('whichrule check .')).stderr, [
    message.replace('50 MB.', '50 MB. The same applies to more.yaml.'),
  ])
})
