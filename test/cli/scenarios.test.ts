import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { test } from 'vitest'
import { sampleOf } from '../amount.ts'
import { runScenario } from './run-scenario.ts'
import { formatScenario, parseScenario } from './scenario.ts'

const folder = new URL('scenarios/', import.meta.url)
/** Updates the scenarios with the current output. Review the differences. */
const update = process.env.UPDATE_SCENARIOS === '1'
const names = readdirSync(folder).sort()

for (const name of update ? names : sampleOf(names, 6)) {
  test(name.replace(/\.scenario$/, '').replaceAll('-', ' '), async () => {
    const file = new URL(name, folder)
    const scenario = parseScenario(readFileSync(file, 'utf8'))
    const actual = await runScenario(scenario)
    if (update) writeFileSync(file, formatScenario({ ...scenario, ...actual }))
    else assert.deepEqual(actual, { expected: scenario.expected, after: scenario.after })
  })
}
