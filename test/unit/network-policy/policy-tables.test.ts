import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { outcomeOf } from './policy-texts.ts'

type Allowed = boolean | 'depends'

interface CaseSet {
  id: string
  yaml: string
  /** If `allowed` is a list, each of its values is right. */
  questions: { from: string; to: string; protocol: string; port: number; allowed: Allowed | Allowed[] }[]
}

const TABLE = new URL('../../cases/network-policy/admin/admin-written.json', import.meta.url)
const sets: CaseSet[] = JSON.parse(readFileSync(TABLE, 'utf8')).cases

describe('what the API for administrators leaves open', () => {
  it('has 72 connections', () => assert.equal(sets.flatMap(({ questions }) => questions).length, 72))

  for (const { id, yaml, questions } of sets) {
    it(id, () => {
      const wrong = questions.flatMap(({ from, to, protocol, port, allowed }) => {
        const request = `${from} -> ${to} ${protocol} ${port}`
        const outcome = outcomeOf(yaml, request)
        const isRight = [allowed].flat().includes(outcome.allowed)
        const hasReason = outcome.dependsOn.length > 0 === (outcome.allowed === 'depends')
        return isRight && hasReason ? [] : `${request}: ${outcome.allowed} (${outcome.dependsOn}), not ${allowed}`
      })
      assert.deepEqual(wrong, [])
    })
  }
})
