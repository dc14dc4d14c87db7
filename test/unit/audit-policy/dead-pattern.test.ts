import assert from 'node:assert/strict'
import { it } from 'vitest'
import { diagnoseDeadPattern } from '../../../server/src/analyzers/access-lists/dead-pattern.ts'
import { LIVE_PATTERN } from '../../../server/src/analyzers/audit-policy/evaluate/conditions.ts'

for (const pattern of ['*', 'pods', 'pods/log', 'pods/*', '*/status', 'a-b.c', 'Pods', '*/x']) {
  it(`"${pattern}" can match`, () => {
    assert.equal(diagnoseDeadPattern(pattern, LIVE_PATTERN), undefined)
  })
}

/** Each row has a pattern, the reason that it matches nothing, and the suggested replacements. */
const dead: [string, string, string[]][] = [
  ['', 'empty', []],
  ['  ', 'empty', []],
  [' pods', 'blank', ['pods']],
  ['pods, services', 'several', ['pods', 'services']],
  ['pods services/*', 'several', ['pods', 'services/*']],
  ['pods, */*', 'several', []],
  ['*/*', 'everything', ['*']],
  ['**', 'everything', ['*']],
  ['*/', 'everything', ['*']],
  ['/', 'everything', []],
  ['pods/', 'slash', ['pods']],
  ['/pods', 'slash', ['pods']],
  ['/log', 'slash', ['*/log']],
  ['pods//log', 'slash', ['pods/log']],
  ['pods/log/x', 'depth', ['pods/log']],
  ['pods*', 'star', ['pods/*']],
  ['*pods', 'star', ['pods']],
  ['po*', 'star', []],
  ['pods*/log', 'star', ['pods/log']],
  ['pods/l*', 'star', ['pods/*']],
  ['pods/*/log', 'star', ['pods/log']],
  ['**/log', 'star', ['*/log']],
  ['*/l*', 'star', []],
  ['pods:log', 'characters', []],
]

for (const [pattern, why, instead] of dead) {
  it(`"${pattern}" matches nothing (${why})`, () => {
    assert.deepEqual(diagnoseDeadPattern(pattern, LIVE_PATTERN), { why, instead })
  })
}
