import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import type { Connection, ConnectionOutcome, Explanation } from '../../../server/src/index.ts'
import { openWorkspace } from '../../../server/src/index.ts'

/** Test cases that consist of manifests and the expected connections between their pods. */
/** The tables were computed with kubectl's default namespace. Some have host bits in a CIDR, which later versions reject. */
export const TABLE_OPTIONS = { namespace: 'default', kubernetesVersion: '1.32' }

export interface CaseSet {
  id: string
  title?: string
  /** Below the table's folder. */
  manifestFiles: string[]
  cases: ConnectionCase[]
}

export interface ConnectionCase extends Required<Connection> {
  expect: Omit<Partial<ConnectionOutcome>, 'allowed'> & { allowed: boolean }
  /** Why plugins may differ. */
  undefined?: string[]
  note?: string
}

export type Answer = Extract<Explanation, { kind: 'network-policy' }>

/** Reads the manifests of a set once. */
export function answererOf({ manifestFiles }: CaseSet, folder: URL): (connection: Connection) => Answer {
  const texts = manifestFiles.map(uri => ({ uri, text: readFileSync(new URL(uri, folder), 'utf8') }))
  const { explain } = openWorkspace(texts, TABLE_OPTIONS)
  return ({ from, to, protocol, port }) => {
    const answers = explain({ from, to, protocol, port })
    const [answer] = answers
    assert(answer?.kind === 'network-policy' && answers.length === 1, 'one engine answers')
    return answer
  }
}

/**
 * Every key of the table that is given; of byPolicies the entries that it names, on a denied side all of them.
 * With `dependsOn`, the verdict is uncertain, and `allowed` is that of the assumed case.
 */
export function assertOutcome(outcome: ConnectionOutcome, expect: ConnectionCase['expect'], about: string): void {
  const { allowed, egress, ingress, byPolicies, defaultAllow } = expect
  assert.equal(outcome.allowed, expect.dependsOn ? 'depends' : allowed, about)
  if (expect.dependsOn) {
    assert.deepEqual(outcome.dependsOn, expect.dependsOn, about)
    assert.equal(outcome.egress === 'allowed' && outcome.ingress === 'allowed', allowed, about)
  }
  if (egress !== undefined) assert.equal(outcome.egress, egress, about)
  if (ingress !== undefined) assert.equal(outcome.ingress, ingress, about)
  if (defaultAllow) assert.deepEqual([...outcome.defaultAllow].sort(), [...defaultAllow].sort(), about)
  for (const wanted of byPolicies ?? [])
    assert(
      outcome.byPolicies.some(found => isLike(found, wanted)),
      about,
    )
  for (const side of ['egress', 'ingress'] as const) {
    if (outcome[side] !== 'denied' || expect[side] === undefined || !byPolicies) continue
    const named = (list: ConnectionOutcome['byPolicies']) =>
      list.flatMap(({ direction, policy }) => (direction === side ? [policy] : [])).sort()
    assert.deepEqual(named(outcome.byPolicies), named(byPolicies), about)
  }
}

const isLike = (found: object, wanted: object): boolean =>
  Object.entries(wanted).every(([key, value]) => Object.entries(found).some(([k, v]) => k === key && v === value))
