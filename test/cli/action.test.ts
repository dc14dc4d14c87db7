/** The steps of action.yml, also on a hostile pull request. installed.test.ts runs the step that installs the package. */
import assert from 'node:assert/strict'
import { lstatSync, readdirSync, symlinkSync } from 'node:fs'
import { test } from 'vitest'
import { COMMAND_STEPS, createRunner, RUNNER_TEMP, type Runner, SUMMARY } from './action-runner.ts'
import { FIXED, POLICY } from './workspace.ts'

const PROGRAM = `${RUNNER_TEMP}/whichrule/node_modules/.bin/whichrule`

/** It is not a link to the built command, which an action that follows links would destroy. */
const LAUNCHER = '#!/bin/sh\nexec "$NODE" "$CLI" "$@"\n'

function prepareRunner(program = LAUNCHER): Runner {
  const runner = createRunner()
  runner.write(PROGRAM, program, 0o755)
  runner.write('policy.yaml', POLICY)
  return runner
}

const countResults = (sarif: string): number => JSON.parse(sarif).runs[0].results.length

/** The lines that GitHub's runner could read as a command. */
const commandsIn = (log: string): string[] => log.split(/[\r\n]/).filter(line => /^\s*::|##\[/.test(line))

test('The action writes annotations and SARIF, and fails only for errors', () => {
  const runner = prepareRunner()
  const inputs = { args: '--kubernetes-version 1.35\n.', sarif: 'reports/whichrule.sarif' }
  const { statuses, log } = runner.run(COMMAND_STEPS, inputs)
  assert.deepEqual(statuses, [1, 0])
  assert.match(log, /^::error file=policy.yaml/)
  assert.equal(countResults(runner.read(inputs.sarif)), 1)
  runner.write('policy.yaml', FIXED)
  assert.deepEqual(runner.run(COMMAND_STEPS, inputs).statuses, [0, 0])
  assert.equal(countResults(runner.read(inputs.sarif)), 0)
})

test('The action writes the diff to the job summary, and only fails for an error or with --fail-on', () => {
  const runner = prepareRunner()
  const policy = (level: string) => `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: ${level} }]\n`
  runner.write('old.yaml', policy('Metadata'))
  runner.write('policy.yaml', policy('None'))
  const statuses = ['old.yaml', 'old.yaml\n--fail-on opened', 'missing.yaml'].map(baseline =>
    runner.run(COMMAND_STEPS, { diff: `policy.yaml --baseline ${baseline}` }).statuses.at(-1),
  )
  assert.deepEqual(statuses, [0, 1, 2])
  assert.match(runner.read(SUMMARY), /^### What this change[\s\S]*policy.yaml:3/)
})

test('The action replaces a link at the SARIF path, and does not write through it', () => {
  for (const target of [PROGRAM, RUNNER_TEMP, `${RUNNER_TEMP}/missing`]) {
    const runner = prepareRunner()
    symlinkSync(target, runner.path('whichrule.sarif'))
    assert.deepEqual(runner.run(COMMAND_STEPS, { sarif: 'whichrule.sarif' }).statuses, [1, 0])
    assert(lstatSync(runner.path('whichrule.sarif')).isFile())
    assert.equal(runner.read(PROGRAM), LAUNCHER)
    assert.deepEqual(readdirSync(runner.path(RUNNER_TEMP)), ['whichrule'])
  }
})

test('The action does not write through a linked folder of the SARIF path, and fails', () => {
  const runner = prepareRunner()
  runner.write('policy.yaml', FIXED)
  runner.write('../outside/whichrule.sarif', 'unchanged')
  symlinkSync('../outside', runner.path('out'))
  const paths = ['out/whichrule.sarif', 'out/new/a.sarif', 'out/../outside/a.sarif', runner.path('out/a.sarif')]
  for (const sarif of paths) {
    const { statuses, log } = runner.run(COMMAND_STEPS, { sarif })
    assert.deepEqual(statuses, [0, 2], sarif)
    assert.match(log, /^::error::.*out is a link\.$/m)
  }
  assert.deepEqual(readdirSync(runner.path('../outside')), ['whichrule.sarif'])
  assert.equal(runner.read('../outside/whichrule.sarif'), 'unchanged')
})

test('The action checks a file before the SARIF report replaces it', () => {
  const { statuses, log } = prepareRunner().run(COMMAND_STEPS, { sarif: 'policy.yaml' })
  assert.deepEqual(statuses, [1, 0])
  assert.match(log, /^::error file=policy.yaml,line=5,/)
})

test('The action does not hide a failure of its own', () => {
  const failures = { 'echo report; exit 2': 2, 'kill -KILL $$': 137, 'exit 1': 1 }
  for (const [script, status] of Object.entries(failures)) {
    const runner = prepareRunner(`#!/bin/sh\n${script}\n`)
    const { statuses } = runner.run(COMMAND_STEPS.slice(1), { diff: '.', sarif: 'whichrule.sarif' })
    assert.deepEqual(statuses, [status, status], script)
  }
})

test('No name or text in a repository becomes a workflow command', () => {
  const runner = prepareRunner()
  const names = ['::error::a', ' ::add-mask::b', '##[error]c', 'd\n::error::e', 'f\r::error::g']
  for (const name of names) {
    runner.write(`${name}.yaml`, POLICY)
    runner.write(`${name}/Chart.yaml`, 'apiVersion: v2\nname: chart\nversion: 1.0.0\n')
    runner.write(`${name}/templates/role.yaml`, 'kind: Role\n{{ fail "##[error]forged\\n::error::forged" }}\n')
  }
  runner.write('../baseline/policy.yaml', FIXED)
  // A workflow can also run the command itself. In its text, a line starts with the name of a file.
  const textLog = runner.run([{ env: {}, run: `${PROGRAM} check .` }], {}).log
  assert.match(textLog, /error::a\.yaml:5:12/)
  assert.deepEqual(commandsIn(textLog), [])

  const { log } = runner.run(COMMAND_STEPS, { diff: '--baseline ../baseline .', sarif: 'whichrule.sarif' })
  assert.match(log, /forged/)
  const isAnnotation = (line: string) => /^::error file=[^:]*,line=5,[^:]*::/.test(line) && !line.includes('##[')
  assert.equal(commandsIn(log).filter(isAnnotation).length, names.length + 1)
  assert.deepEqual(
    commandsIn(log).filter(line => !isAnnotation(line)),
    [],
  )
  assert.deepEqual(commandsIn(runner.read(SUMMARY)), [])
})
