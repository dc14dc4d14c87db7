import { expect, test, vi } from 'vitest'
import type { CancellationToken, CompletionContext, Position, TextDocument } from 'vscode'
import { createCompletionMiddleware } from '../../../client/src/editing/suggestions.ts'

vi.mock('vscode', () => ({
  CompletionItem: class {},
  Range: class {},
  CompletionList: class {
    items: unknown[]
    isIncomplete: boolean
    constructor(items: unknown[], isIncomplete = false) {
      this.items = items
      this.isIncomplete = isIncomplete
    }
  },
}))

/** What VS Code gets for an empty reply on a new line, if a text is typed before the reply arrives. */
function listAfter(typed: string) {
  let line = '    '
  const position = { line: 1, character: 4, translate: () => position } as unknown as Position
  return createCompletionMiddleware(() => true).provideCompletionItem?.(
    { getText: () => line } as TextDocument,
    position,
    {} as CompletionContext,
    {} as CancellationToken,
    async () => {
      line += typed
      return []
    },
  )
}

test('A late empty reply makes VS Code ask again, which needs an incomplete list with an item', async () => {
  expect(await listAfter('ver')).toMatchObject({ isIncomplete: true, items: [{ filterText: '\0' }] })
})

test('An empty reply in time opens no list', async () => {
  expect(await listAfter('')).toMatchObject({ items: [] })
})
