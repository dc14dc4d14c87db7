import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const fixtures = new URL('../../fixtures/', import.meta.url)
const files = readdirSync(fixtures, { recursive: true, encoding: 'utf8' }).filter(file => /\.(yaml|json)$/.test(file))

test('a problem underlines one line, and only what fades has several', () => {
  const problems = files.flatMap(file => check([{ uri: file, text: readFileSync(new URL(file, fixtures), 'utf8') }]))
  const long = problems.filter(({ range: { start, end } }) => end.line > start.line)
  const fades = long.filter(({ severity, tags }) => severity === 'hint' && tags?.includes('unnecessary'))
  assert.deepEqual(long, fades)
  assert(fades.length > 0)
})
