import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { test } from 'vitest'
import { IS_WINDOWS, POSIX_ADVICE } from '../../setup/posix-tests.ts'
import { type RunCommands, runScenario } from './run-scenario.ts'
import { formatScenario, parseScenario, type Scenario } from './scenario.ts'

const FOLDER = new URL('../../cli/scenarios/', import.meta.url)

/** The characters that a file name cannot have on Windows. */
const INVALID_ON_WINDOWS = /[<>:"|?*]/

/** Updates the scenarios with the current output. Review the differences. */
const IS_UPDATE = process.env.UPDATE_SCENARIOS === '1'

/** Defines a test for each file in test/cli/scenarios that `isSuited` accepts. */
export function testScenarios(isSuited: (scenario: Scenario) => boolean, runCommands: RunCommands): void {
  for (const name of readdirSync(FOLDER).sort()) {
    const file = new URL(name, FOLDER)
    const scenario = parseScenario(readFileSync(file, 'utf8'))
    if (!isSuited(scenario)) continue
    test(name.replace(/\.scenario$/, '').replaceAll('-', ' '), async ({ skip }) => {
      skip(IS_WINDOWS && [...scenario.files.keys()].some(path => INVALID_ON_WINDOWS.test(path)), POSIX_ADVICE)
      const actual = await runScenario(scenario, runCommands)
      if (IS_UPDATE) writeFileSync(file, formatScenario({ ...scenario, ...actual }))
      else assert.deepEqual(actual, { expected: scenario.expected, after: scenario.after })
    })
  }
}
