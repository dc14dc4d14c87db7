import assert from 'node:assert/strict'
import { test } from 'vitest'
import { runListedCommand } from '../../../client/src/page/buttons.ts'

test.for<[unknown, unknown[]]>([
  [{ command: 'listed' }, [['listed']]],
  [{ command: 'listed', parameters: [1] }, [['listed', 1]]],
  [{ command: 'workbench.action.terminal.new' }, []],
  [{ command: 'listed', parameters: 1 }, []],
  [null, []],
])('The message %j of a page runs %j', ([message, expected]) => {
  const calls: unknown[] = []
  runListedCommand(message, ['listed'], (...call) => calls.push(call))
  assert.deepEqual(calls, expected)
})
