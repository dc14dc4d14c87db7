import assert from 'node:assert/strict'
import { test } from 'vitest'
import { isWorthShowing } from '../../../client/src/deployment/texts.ts'
import type { CurrentDeployment } from '../../../server/src/lsp/protocol.ts'

const PLAIN_FILES: CurrentDeployment = { names: [], gaps: [], assumptions: [], isSelected: false, configuration: '' }

test.for<[Partial<CurrentDeployment>, boolean]>([
  [{}, false],
  [{ names: ['overlays/prod'] }, true],
  [{ gaps: ['dump.yaml'] }, true],
  [{ isSelected: true }, true],
])('The status item for %j is shown: %s', ([current, isShown]) => {
  assert.equal(isWorthShowing({ ...PLAIN_FILES, ...current }), isShown)
})
