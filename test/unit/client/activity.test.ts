import { expect, test, vi } from 'vitest'
import { watchServerActivity } from '../../../client/src/server/activity.ts'

const fired = vi.hoisted((): unknown[] => [])

vi.mock('vscode', () => ({
  EventEmitter: class {
    fire = (text: unknown) => fired.push(text)
  },
}))

test('the activity is the latest message of the work that has not ended', () => {
  const next = vi.fn()
  const { handleWorkDoneProgress: handle } = watchServerActivity().middleware
  handle?.('read', { kind: 'begin', title: 'Whichrule', message: 'Reading files' }, next)
  handle?.('explain', { kind: 'begin', title: 'Whichrule', message: 'Explaining' }, next)
  handle?.('read', { kind: 'report', message: 'Reading files: 2 of 9' }, next)
  handle?.('read', { kind: 'end' }, next)
  handle?.('explain', { kind: 'end' }, next)
  expect(fired).toEqual(['Reading files', 'Explaining', 'Reading files: 2 of 9', 'Explaining', undefined])
  expect(next).toHaveBeenCalledTimes(5)
})
