import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, it } from 'vitest'
import { sampleOf } from '../../support/amount.ts'
import { findOutsideData } from '../../support/outside-data.ts'
import { outcomeOf } from './policy-texts.ts'

type Allowed = boolean | 'depends'

interface CaseSet {
  id: string
  yaml: string
  /** If `allowed` is a list, each of its values is right. */
  questions: { from: string; to: string; protocol: string; port: number; allowed: Allowed | Allowed[] }[]
}

const own = new URL('../../cases/network-policy/', import.meta.url)

function runs(title: string, file: URL, count: number, select = (sets: CaseSet[]) => sets): void {
  const bytes = readFileSync(file)
  const table = JSON.parse(String(file.pathname.endsWith('.gz') ? gunzipSync(bytes) : bytes))
  const sets: CaseSet[] = table.cases ?? table
  describe(title, () => {
    it(`has ${count} connections`, () => assert.equal(sets.flatMap(({ questions }) => questions).length, count))
    for (const { id, yaml, questions } of select(sets)) {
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
}

runs('what the API for administrators leaves open', new URL('admin/admin-written.json', own), 72)

const OUTSIDE_TABLES = [
  ['published cases of policies for administrators', 'admin/admin-cases.json.gz', 1451],
  ['what the tests and pages of Cilium state', 'cilium/stated.json', 394],
  ['what the engine of Cilium computes', 'cilium/computed.json', 416],
] as const

for (const [title, path, count] of OUTSIDE_TABLES) {
  const table = findOutsideData(`cases/network-policy/${path}`, title)
  if (table) runs(title, table, count, sampleOf)
}
