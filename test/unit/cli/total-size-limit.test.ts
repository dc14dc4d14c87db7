import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { it, onTestFinished } from 'vitest'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { createInputBudget } from '../../../server/src/cli/input/input-budget.ts'
import { DISK } from '../../../server/src/node/files/tree.ts'

function roomWithChart() {
  const cwd = mkdtempSync(join(tmpdir(), 'whichrule-room-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  mkdirSync(join(cwd, 'chart'))
  writeFileSync(join(cwd, 'chart/Chart.yaml'), '')
  return createInputBudget({ tree: DISK, cwd }).charge
}

const podOfLength = (length: number): string => 'apiVersion: v1\nkind: Pod\n'.padEnd(length, '#')

it('files of charts do not count for the total of manifests', () => {
  const whyNoRoom = roomWithChart()
  const text = podOfLength(INPUT_LIMITS.manifestsLength)
  for (const uri of ['chart/templates/a.yaml', 'chart/crds/b.yaml', 'c.yaml'])
    assert.equal(whyNoRoom(uri, text), undefined)
  assert.match(whyNoRoom('other/templates/d.yaml', text) ?? '', /manifests .* more than 20 MB/)
  assert.match(whyNoRoom('chart/templates/e.yaml', `${text}#`) ?? '', /manifests .* more than 20 MB/)
})

it('all files together have a limit', () => {
  const whyNoRoom = roomWithChart()
  const text = '#'.repeat(INPUT_LIMITS.foundFilesLength / 20)
  for (let i = 0; i < 20; i++) assert.equal(whyNoRoom(`${i}.json`, text), undefined)
  assert.match(whyNoRoom('last.json', '{}') ?? '', /files .* more than 500 MB/)
})
