import assert from 'node:assert/strict'
import { test } from 'vitest'
import { seed } from '../support/amount.ts'
import { kubernetesVersion, minor } from './control-plane/programs.ts'
import { type Difference, findSurprises, knownDifferences } from './differences.ts'

export interface Comparison {
  /** How many cases were compared. */
  readonly cases: number
  readonly differences: readonly Difference[]
}

/** Defines a test that passes if the differences are exactly those under its title in known-differences.yaml. */
export function compare(title: string, run: () => Promise<Comparison>): void {
  test(title, async ({ annotate }) => {
    const rows = knownDifferences[title]
    assert(rows, `known-differences.yaml has no key "${title}".`)
    const { cases, differences } = await run()
    assert(cases > 0, 'No case was compared.')
    const summary = `Kubernetes ${kubernetesVersion}, seed ${seed}: ${differences.length} differences in ${cases} cases`
    await annotate(summary)
    const surprises = findSurprises(differences, rows, minor)
    if (surprises.length > 0) assert.fail([summary, ...surprises].join('\n\n'))
  })
}
