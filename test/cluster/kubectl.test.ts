/** Runs the command lines of kubectl/commands.yaml with the real kubectl. Nothing here is random. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { COMMANDS, SILENT } from '../../server/src/request/kubectl/commands.ts'
import { compare } from './comparison.ts'
import { minor } from './control-plane/programs.ts'
import { commands, formatCommand } from './kubectl/commands.ts'
import { compareAnswer, planRuns } from './kubectl/needed-permissions.ts'
import { runCommands } from './kubectl/run-command.ts'
import { compareRequests } from './kubectl/sent-requests.ts'

const available = commands.filter(({ since = minor }) => since <= minor)

test('the table has every kubectl command that Whichrule knows', () => {
  const isInTable = (name: string) => commands.some(({ line }) => `${line} `.startsWith(`${name} `))
  const missing = Object.keys({ ...COMMANDS, ...SILENT }).filter(name => !isInTable(name))
  assert.deepEqual(missing, [])
})

compare('kubectl sends the requests that Whichrule names', async () => {
  const outcomes = await runCommands(available.map(command => ({ command })))
  const broken = outcomes
    .filter(({ command, hasWorked, stderr }) => !(command.isNotFound ? stderr.includes('NotFound') : hasWorked))
    .map(({ command, stderr }) => `${formatCommand(command)}: ${stderr}`)
  assert.deepEqual(broken, [], 'These lines do not do what the table says, even for an administrator.')
  assert(outcomes.flatMap(({ events }) => events).length > outcomes.length, 'The audit log has too few requests.')
  return { cases: outcomes.length, differences: outcomes.flatMap(compareRequests) }
})

compare('kubectl works with the permissions that Whichrule names', async () => {
  const outcomes = await runCommands(available.flatMap(planRuns))
  const share = outcomes.filter(({ hasWorked }) => hasWorked).length / outcomes.length
  assert(share > 0.25 && share < 0.75, `Both outcomes have to be common, but the share that works is ${share}.`)
  return { cases: outcomes.length, differences: outcomes.flatMap(compareAnswer) }
})
