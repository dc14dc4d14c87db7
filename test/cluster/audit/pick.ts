import assert from 'node:assert/strict'
import type { Random } from '../../support/random.ts'

export function pick<T>(random: Random, items: readonly T[]): T {
  const item = items[random(items.length)]
  assert(item !== undefined, 'There is nothing to pick from.')
  return item
}
