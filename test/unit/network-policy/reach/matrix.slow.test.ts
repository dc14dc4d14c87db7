import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { reach } from '../../../../server/src/index.ts'
import { type ConnectionCase, TABLE_OPTIONS } from '../connection-cases.ts'
import { allows, policiesOn, rulesOn, verdictOn } from './lookup.ts'
import { type ReadSet, reachabilitySets, scenarioSets } from './sets.ts'

function runs(set: ReadSet): void {
  it(`${set.id} agrees with the table`, () => {
    const found = reach(set.texts, TABLE_OPTIONS)
    for (const one of set.cases) {
      const verdict = verdictOn(found, one)
      if (!verdict) continue
      const about = JSON.stringify(one)
      const isUndefined = (one.undefined ?? []).some(cause => cause === 'hostNetwork')
      // A range stands for its hosts, so it has no doubt about whether a pod has the address.
      const hasDoubt = one.expect.dependsOn?.some(unknown => !unknown.startsWith('whether a pod has '))
      assert.equal(allows(verdict, one), isUndefined || hasDoubt ? 'depends' : one.expect.allowed, about)
      const told = [...rulesOn(found, verdict, one), ...policiesOn(found, verdict)]
      for (const wanted of deciding(one)) assert(told.includes(wanted), `${wanted}: ${about}`)
    }
  })
}

/** Returns the expected deciding rules of an allowed connection, or the isolating policies of a denied connection. */
const deciding = ({ expect }: ConnectionCase): string[] =>
  (expect.byPolicies ?? []).flatMap(({ direction, policy, effect, rule }) => {
    if (effect === 'isolate') return [`${direction} ${policy}`]
    return expect.allowed ? [`${direction} ${policy} ${rule}`] : []
  })

describe('the matrix of manifests', () => {
  for (const set of reachabilitySets()) runs(set)
})

describe('the matrix of scenarios', () => {
  for (const set of scenarioSets()) runs(set)
})

describe('the tables', () => {
  it('are about pods of the manifests, but for four connections each', () => {
    for (const sets of [reachabilitySets(), scenarioSets()]) {
      const unknown = sets.flatMap(({ texts, cases }) => {
        const found = reach(texts)
        return cases.filter(one => !verdictOn(found, one))
      })
      assert.equal(unknown.length, 4)
    }
  })
})
