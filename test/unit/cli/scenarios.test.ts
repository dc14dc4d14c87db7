import assert from 'node:assert/strict'
import { runIn } from '../../support/cli/in-process.ts'
import { needsShell, type Outcome, type Scenario, splitArguments } from '../../support/cli/scenario.ts'
import { testScenarios } from '../../support/cli/scenario-tests.ts'

testScenarios(scenario => !needsShell(scenario), runInProcess)

async function runInProcess({ commands, stdin }: Scenario, cwd: string): Promise<Outcome> {
  for (const command of commands.slice(0, -1)) assert.equal((await runIn(cwd, splitArguments(command))).status, 0)
  const { stdout, stderr, status } = await runIn(cwd, splitArguments(commands.at(-1) ?? ''), { stdin })
  return { stdout, stderr, exit: status }
}
