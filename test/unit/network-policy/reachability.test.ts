import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { answererOf, assertOutcome } from './connection-cases.ts'
import { REACHABILITY, reachabilitySets } from './reach/sets.ts'

describe('connections between the pods of manifests', () => {
  const sets = reachabilitySets()

  for (const set of sets)
    it(`${set.id}: ${set.cases.length} connections`, () => {
      const answer = answererOf(set, REACHABILITY)
      for (const one of set.cases) assertOutcome(answer(one).outcome, one.expect, JSON.stringify(one))
    })

  it('are 69 sets', () => assert.equal(sets.length, 69))
})
