import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import type { Problem } from '../../../server/src/index.ts'
import { assertFixes, problemsOf } from '../../fuzz/fixes.ts'
import { withoutDrawings } from '../../support/fixture.ts'
import { withEdits } from '../../support/ranges.ts'

const root = new URL('../../fixtures/', import.meta.url)

const rejections = (problems: readonly Problem[]) => problems.filter(({ apiServer }) => apiServer?.fatal)

for (const folder of readdirSync(root)) {
  const files = readdirSync(new URL(`${folder}/`, root)).filter(name => !name.includes('.fixed.'))
  for (const file of files) {
    const text = withoutDrawings(readFileSync(new URL(`${folder}/${file}`, root), 'utf8'))
    const problems = problemsOf(text)
    const offers = problems.flatMap(problem => problem.fixes.map(fix => ({ problem, fix })))
    if (offers.length === 0) continue

    describe(`each fix offered for ${folder}/${file}`, () => {
      it('removes its problem and does not make the file invalid', () => {
        for (const { problem, fix } of offers) {
          assertFixes(text, problems, problem, fix)
          const after = problemsOf(withEdits(text, fix.edits))
          assert.ok(rejections(after).length <= rejections(problems).length, `${fix.title}: the text is refused`)
        }
      })

      it('writes the same with Windows line ends', () => {
        const windows = text.replaceAll('\n', '\r\n')
        const there = problemsOf(windows).flatMap(problem => problem.fixes.map(fix => ({ problem, fix })))
        assert.deepEqual(
          there.map(({ fix }) => withEdits(windows, fix.edits)),
          offers.map(({ fix }) => withEdits(text, fix.edits).replaceAll('\n', '\r\n')),
        )
      })
    })
  }
}
