/** Large input ends in a result or a refusal, and never in a crash of Node. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { chmodSync, truncateSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { INPUT_LIMITS } from '../../server/src/base/limits.ts'
import { folderWith, runIn } from '../support/cli/in-process.ts'

function runWithHeap(megabytes: number, cwd: string, args: string[], env: NodeJS.ProcessEnv = {}) {
  const command = [`--max-old-space-size=${megabytes}`, join(root, 'server/bin/whichrule.mjs'), ...args]
  return spawnSync(process.execPath, command, { cwd, env: { ...process.env, ...env }, encoding: 'utf8' })
}

const roles = (length: number): string =>
  Array.from(
    { length },
    (_, i) =>
      `apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata:\n  name: r${i}\nrules:\n- apiGroups: [""]\n  resources: [pods]\n  verbs: [get]\n`,
  ).join('---\n')

test.each(['roles.yaml', '.'])('manifests in %s that do not fit into the heap are refused', path => {
  const { status, stderr } = runWithHeap(200, folderWith({ 'roles.yaml': roles(30_000) }), ['check', path])
  assert.equal(status, 2, stderr)
  assert.match(stderr, /roles\.yaml was skipped: the manifests need about \d+ MB of memory, and Node's heap has \d+ MB/)
})

test('a large file without manifests needs no memory for parsing', () => {
  const cwd = folderWith({ 'roles.yaml': roles(1), 'data.json': `[${'1,'.repeat(3_000_000)}1]` })
  assert.equal(runWithHeap(200, cwd, ['check']).status, 0)
})

test.each(['check', 'targets', 'reach'])('%s fails for a skipped file, until it is ignored', async command => {
  const files = { 'large.yaml': '', 'pod.yaml': 'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\n' }
  for (const [ignore, expected] of [
    ['other.yaml', 2],
    ['large.yaml', 0],
  ] as const) {
    const cwd = folderWith({ ...files, '.whichrule.yaml': `ignore: [${ignore}]` })
    truncateSync(join(cwd, 'large.yaml'), INPUT_LIMITS.foundFileBytes + 1)
    const { status, stderr } = await runIn(cwd, [command])
    assert.equal(status, expected, stderr)
    assert.doesNotMatch(stderr, /pass its path/)
  }
})

test.each([
  ['is', () => new Uint8Array(INPUT_LIMITS.charts.archiveBytes + 1), /db\.tgz was skipped: it is larger than 50 MB/],
  ['unpacks to', () => gzipSync(new Uint8Array(80_000_000)), /unpack to more than 50,000,000 bytes/],
])('for an archive that %s too many bytes, building the dependencies is not advised', async (_, archive, message) => {
  const cwd = folderWith({ 'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n', 'charts/db.tgz': archive() })
  const { status, stderr } = await runIn(cwd, ['check'])
  assert.equal(status, 2, stderr)
  assert.match(stderr, message)
  assert.doesNotMatch(stderr, /helm dependency build|damaged/)
})

test.each([
  ['values.yaml', `a: [${'x,'.repeat(3_000_000)}]`, /values\.yaml was skipped: .* of memory/],
  ['templates/_helpers.tpl', '{{ 1 }}'.repeat(2_000_000), /_helpers\.tpl was skipped: .* of memory/],
])('a chart whose %s does not fit into memory is refused', (path, text, message) => {
  const chart = { 'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n', 'templates/role.yaml': roles(1) }
  const { status, stderr } = runWithHeap(200, folderWith({ ...chart, [path]: text }), ['check'])
  assert.equal(status, 2, stderr)
  assert.match(stderr, message)
})

test.skipIf(process.platform === 'win32')(
  '--context reads 20,000 pods with a heap of 1 GB',
  () => {
    const script = join(root, 'test/support/large-cluster.mjs')
    const cwd = folderWith({})
    const bin = folderWith({ kubectl: `#!/bin/sh\nexec "${process.execPath}" "${script}" "$@"\n` })
    chmodSync(join(bin, 'kubectl'), 0o755)
    const env = { PATH: bin + delimiter + process.env.PATH, PODS: '20010' }
    const args = ['explain', 'team0/pod0 -> team99/pod19999 9090', '--context', 'large']
    const { status, stdout, stderr } = runWithHeap(1024, cwd, args, env)
    assert.equal(status, 0, stderr)
    assert.match(stdout, /allows TCP http, which is 8080 on team99\/pod19999, not TCP 9090/)
    assert.match(stderr, /only 2,000 of 2,001 workloads are read with their commands/)
  },
  300_000,
)
