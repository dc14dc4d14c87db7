import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, it } from 'vitest'
import { sampleOf } from '../../amount.ts'
import { outcomeOf } from './policy-texts.ts'

type Allowed = boolean | 'depends'

interface CaseSet {
  id: string
  yaml: string
  /** If `allowed` is a list, each of its values is right. */
  questions: { from: string; to: string; protocol: string; port: number; allowed: Allowed | Allowed[] }[]
}

/** The tables that are derived from other projects stay outside of this one. */
const shared = new URL('../../../../shared/cases/network-policy/', import.meta.url)
const own = new URL('../../cases/network-policy/', import.meta.url)

function runs(title: string, file: URL, count: number, nth = 10): void {
  const bytes = readFileSync(file)
  const table = JSON.parse(String(file.pathname.endsWith('.gz') ? gunzipSync(bytes) : bytes))
  const sets: CaseSet[] = table.cases ?? table
  describe(title, () => {
    it(`has ${count} connections`, () => assert.equal(sets.flatMap(({ questions }) => questions).length, count))
    for (const { id, yaml, questions } of sampleOf(sets, nth)) {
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

runs('what the API for administrators leaves open', new URL('admin/admin-written.json', own), 72, 1)

if (existsSync(shared)) {
  runs('published cases of policies for administrators', new URL('admin/admin-cases.json.gz', shared), 1451)
  runs('what the tests and pages of Cilium state', new URL('cilium/stated.json', shared), 394)
  runs('what the engine of Cilium computes', new URL('cilium/computed.json', shared), 416)
} else {
  console.log('The published cases of ../shared/cases are not here: those for administrators and Cilium are not run.')
}
