import assert from 'node:assert/strict'
import { test } from 'vitest'
import { formatOtherEditsComment } from '../../../server/src/output/edit-comments.ts'

const commentFor = (...titles: string[]) => formatOtherEditsComment(titles.map(title => ({ title })))

test('the other edits take at most three lines, and the last one counts the rest', () => {
  assert.equal(commentFor(), '')
  assert.equal(commentFor('A', 'B', 'C'), '# Other edits:\n#   --pick 2: A\n#   --pick 3: B\n#   --pick 4: C\n')
  assert.equal(
    commentFor('A', 'B', 'C', 'D'),
    '# Other edits:\n#   --pick 2: A\n#   --pick 3: B\n#   2 more (--format json lists them)\n',
  )
})
