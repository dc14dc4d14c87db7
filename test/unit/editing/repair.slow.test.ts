import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { parse } from 'yaml'
import { root } from '../../../scripts/paths.ts'
import { runSync } from '../../../server/src/base/task.ts'
import { findRepair } from '../../../server/src/features/editor/repair.ts'
import { applyFixes } from '../../../server/src/features/fix/apply-fixes.ts'
import { check } from '../../../server/src/index.ts'
import { LINE_REPLACEMENTS } from '../../../server/src/yaml/edit/repair-candidates.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'

const uri = 'policy.yaml'

const DOCUMENTS = [
  'bookstore/audit-policy.yaml',
  'network-policies/three-sources.yaml',
  'rbac/people.yaml',
  'csi-driver/step-5-switch.yaml',
].flatMap(path => readFileSync(join(root, 'examples', path), 'utf8').split(/^---\n/m))

/** What to replace in a line to make each mistake. */
const MISTAKES: Record<string, [RegExp, string]> = {
  'a tab': [/^ +/, '\t'],
  'a missing colon': [/:(?= |$)/, ''],
  'a missing dash': [/^( *)- /, '$1  '],
  'an extra dash': [/^( *)(?=\w)/, '$1- '],
  'one space too few': [/^ /, ''],
  'one space too many': [/^/, ' '],
  'two spaces too few': [/^ {2}/, ''],
  'two spaces too many': [/^/, '  '],
  'an unclosed quote': [/"(?=\]?$)/, ''],
  'an unclosed bracket': [/\]$/, ''],
}

/** Returns one text for each line in which the mistake can be made. */
function plant(text: string, [pattern, replacement]: [RegExp, string]): string[] {
  const lines = text.split('\n')
  return lines.flatMap((line, index) =>
    /^\s*[^\s#]/.test(line) && pattern.test(line)
      ? lines.with(index, line.replace(pattern, replacement)).join('\n')
      : [],
  )
}

const listErrors = (text: string) => check([{ uri, text }]).filter(({ severity }) => severity === 'error')

/** Returns the text after the repair of each error that has one. */
function applyRepairs(text: string): string[] {
  const [place] = parseStream(text).documents
  assert.ok(place)
  return listErrors(text)
    .flatMap(error => runSync(findRepair(error, place, {})) ?? [])
    .flatMap(repair => applyFixes(new Map([[uri, text]]), [{ ...repair, safe: false }]).texts.get(uri) ?? [])
}

for (const [name, mistake] of Object.entries(MISTAKES))
  test(`${name} in an example usually gets a repair, and each repair restores the object`, () => {
    const trials = DOCUMENTS.flatMap(valid =>
      plant(valid, mistake)
        .filter(broken => listErrors(broken).length > 0)
        .map(broken => ({ valid, broken, results: applyRepairs(broken) })),
    )
    for (const { valid, broken, results } of trials)
      for (const result of results) assert.deepEqual(parse(result), parse(valid), `${broken}\nbecame\n${result}`)
    const repaired = trials.filter(({ results }) => results.length > 0)
    assert.ok(repaired.length > trials.length / 2, `${repaired.length} of ${trials.length} got a repair`)
  })

test('the search pauses often, so that the server can cancel it', () => {
  const text = DOCUMENTS[0]?.replace('level:', 'level') ?? ''
  const [error] = listErrors(text)
  const [place] = parseStream(text).documents
  assert.ok(error && place)
  assert.ok([...findRepair(error, place, {})].length > 20)
})

test('each edit within a line does what its example shows', () => {
  for (const [name, { pattern, replacement, example }] of Object.entries(LINE_REPLACEMENTS))
    assert.equal(example[0].replace(pattern, replacement), example[1], name)
})
