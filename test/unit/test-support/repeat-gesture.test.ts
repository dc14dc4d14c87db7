import { expect, onTestFinished, test, vi } from 'vitest'
import { repeatGesture } from '../../editor/vscode/gestures/repeat.ts'
import { isSuiteLine } from '../../editor/vscode/suite/lines.ts'

test('a gesture is only printed if it was repeated, in a line that the extension host passes on', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  onTestFinished(() => log.mockRestore())
  await repeatGesture('hover', async () => undefined)
  await repeatGesture('click', vi.fn(async () => undefined).mockRejectedValueOnce(new Error('no menu')))
  const line = '  ↻ Repeated: click (2 attempts). First failure: Error: no menu'
  expect(log.mock.calls).toEqual([[line]])
  expect(isSuiteLine(line)).toBe(true)
})
