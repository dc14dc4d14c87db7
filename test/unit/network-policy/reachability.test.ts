import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { findOutsideData } from '../../support/outside-data.ts'
import { answererOf, assertOutcome, type CaseSet } from './connection-cases.ts'

/**
 * Cases adapted from other projects' tests, or written for this project. The public manifests are kept outside of the
 * repository.
 */
const own = new URL('../../cases/network-policy/reachability/', import.meta.url)

const setsIn = (folder: URL): CaseSet[] =>
  readdirSync(new URL('cases/', folder)).map(file => JSON.parse(readFileSync(new URL(`cases/${file}`, folder), 'utf8')))

const isPublic = ({ id }: CaseSet): boolean => /^(?:npguard|recipe)-/.test(id)

function runs(set: CaseSet, folder: URL): void {
  it(`${set.id}: ${set.cases.length} connections`, () => {
    const answer = answererOf(set, folder)
    for (const one of set.cases) assertOutcome(answer(one).outcome, one.expect, JSON.stringify(one))
  })
}

describe('connections between the pods of manifests', () => {
  for (const set of setsIn(own)) runs(set, own)

  it('are 69 sets', () => assert.equal(setsIn(own).length, 69))
})

const shared = findOutsideData('cases/network-policy/reachability/', 'connections between the pods of public manifests')
if (shared) {
  describe('connections between the pods of public manifests', () => {
    for (const set of setsIn(shared).filter(isPublic)) runs(set, shared)
  })

  describe('connections of pods in the network of their node', () => {
    const sets: CaseSet[] = JSON.parse(readFileSync(new URL('undefined-hostnetwork.json', shared), 'utf8'))
    for (const set of sets) {
      it(`${set.id} depends on the plugin`, () => {
        const answer = answererOf(set, shared)
        for (const one of set.cases) assert.equal(answer(one).outcome.allowed, 'depends', JSON.stringify(one))
      })
    }
  })
}
