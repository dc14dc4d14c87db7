import assert from 'node:assert/strict'
import { check } from '../../server/src/index.ts'

/** Like the library's `check`, but throws if a rule does. `check` only reports that as a problem, which a test could overlook. */
export const checkOrThrow: typeof check = (...input) => {
  const problems = check(...input)
  for (const { stack } of problems) assert.equal(stack, undefined)
  return problems
}
