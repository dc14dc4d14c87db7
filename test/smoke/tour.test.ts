import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'

/** `npm start` can print 60 lines. npm uses four of them, the installation one, and the editor two. */
const MAX_LINES = 53

test('npm start shows a problem of each kind, an answer and an edit on one screen', () => {
  const args = ['--input-type=module', '--eval', "import { showTour } from './scripts/tour.mjs'; showTour()"]
  const output = execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8', env: {} })
  const lines = output.trimEnd().split('\n')
  assert.ok(lines.length <= MAX_LINES, output)
  assert.deepEqual(
    lines.filter(line => line.length > 120),
    [],
  )
  assert.deepEqual(output.match(/^[\w-]+(?=\.yaml:\d+:\d+: )/gm), [
    'audit-policy',
    'csi-driver',
    'network-policy',
    'role',
  ])
  assert.match(output, /^✗ Denied/m)
  assert.match(output, /^\+ +verbs: \[get, update/m)
})
