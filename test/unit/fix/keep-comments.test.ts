import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'vitest'
import { applyFixes } from '../../../server/src/features/fix/apply-fixes.ts'
import { check } from '../../../server/src/index.ts'
import { rulePages } from '../../../server/src/rules/index.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { withoutDrawings } from '../../support/fixture.ts'

const root = new URL('../../fixtures/', import.meta.url)
const uri = 'file:///policy.yaml'

const fixtures = readdirSync(root).flatMap(folder =>
  readdirSync(new URL(`${folder}/`, root))
    .filter(file => file.endsWith('.yaml') && !file.includes('.fixed.'))
    .map(file => ({
      name: `${folder}/${file}`,
      text: withoutDrawings(readFileSync(new URL(`${folder}/${file}`, root), 'utf8')),
    })),
)
/** Rules that report comments, so their fixes are allowed to change comments. */
const aboutComments = /^(suppression|expect)\//
const examples = rulePages.flatMap(({ id, docs }) =>
  docs.bad === undefined || aboutComments.test(id) ? [] : [{ name: `the example of ${id}`, text: docs.bad }],
)

const commentsOf = (text: string): Set<string> =>
  new Set(
    parseStream(text).documents.flatMap(({ document }) =>
      document.comments.map(({ start, end }) => document.text.slice(start, end)),
    ),
  )

/** A comment of its own at the end of each line that can have one: in the text of a string it would be text. */
function commented(text: string): string {
  const lines = text.split('\n')
  const mark = (line: string, i: number) => (/^\s*$|#|^---/.test(line) ? line : `${line}   # line ${i}.`)
  const known = commentsOf(lines.map(mark).join('\n'))
  return lines.map((line, i) => (known.has(`# line ${i}.`) ? mark(line, i) : line)).join('\n')
}

const syntaxProblems = (text: string): number =>
  parseStream(text).documents.reduce((sum, { document }) => sum + document.problems.length, 0)

for (const { name, text } of [...fixtures, ...examples]) {
  const before = commented(text)
  const fixes = check([{ uri, text: before }]).flatMap(problem => problem.fixes)
  if (fixes.length === 0) continue
  test(`fixes keep the comments of ${name}, unless they say that they remove something`, () => {
    for (const fix of fixes) {
      const after = applyFixes(new Map([[uri, before]]), [fix]).texts.get(uri) ?? ''
      const left = commentsOf(after)
      const lost = [...commentsOf(before)].filter(comment => !left.has(comment))
      if (!/\bremove\b/i.test(fix.title)) assert.deepEqual(lost, [], fix.title)
      assert.ok(syntaxProblems(after) <= syntaxProblems(before), fix.title)
    }
  })
}
