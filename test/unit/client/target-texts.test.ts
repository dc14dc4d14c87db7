import assert from 'node:assert/strict'
import { test } from 'vitest'
import { isWorthShowing } from '../../../client/src/target/texts.ts'
import type { CurrentTarget } from '../../../server/src/lsp/protocol.ts'

const PLAIN_FILES: CurrentTarget = { names: [], gaps: [], assumptions: [], isSelected: false, configuration: '' }

test.for<[Partial<CurrentTarget>, boolean]>([
  [{}, false],
  [{ names: ['overlays/prod'] }, true],
  [{ gaps: ['dump.yaml'] }, true],
  [{ isSelected: true }, true],
])('The status item for %j is shown: %s', ([current, isShown]) => {
  assert.equal(isWorthShowing({ ...PLAIN_FILES, ...current }), isShown)
})
