/** Runs the cases with hostile files in a separate process, so that time and memory limits can be enforced. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'vitest'
import { isHostileCase, listCases, type Step } from '../support/cli/case-file.ts'
import { runCase } from '../support/cli/run-case.ts'
import { CLI, type CommandResult, ENVIRONMENT, removeProgress, splitArguments } from '../support/cli/shell.ts'

const TIME_LIMIT_SECONDS = 60
const HEAP_MEGABYTES = 512
const STACK_FRAME = /^\s+at .*:\d+:\d+\)?$/m

for (const id of listCases().filter(isHostileCase)) test(id, () => runCase(id, runWithLimits))

async function runWithLimits(cwd: string, { command }: Step): Promise<CommandResult> {
  const args = splitArguments(command)
  const { stdout, stderr, status, signal, error } = spawnSync(process.execPath, [CLI, ...args], {
    cwd,
    env: { ...ENVIRONMENT, NODE_OPTIONS: `--max-old-space-size=${HEAP_MEGABYTES}` },
    encoding: 'utf8',
    timeout: TIME_LIMIT_SECONDS * 1000,
    killSignal: 'SIGKILL',
    maxBuffer: Number.POSITIVE_INFINITY,
  })
  assert.doesNotMatch(stderr, /heap out of memory|ERR_WORKER_OUT_OF_MEMORY/, `It needs more than ${HEAP_MEGABYTES} MB.`)
  assert.equal(error, undefined, `It does not end within ${TIME_LIMIT_SECONDS} s.`)
  assert.ok(status !== null, `It ends with ${signal}.`)
  // The command line ends with status 2 after an exception, and a case can accept that status for another reason.
  assert.doesNotMatch(stderr, STACK_FRAME)
  return { stdout, stderr: removeProgress(stderr), status }
}
