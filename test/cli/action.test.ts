/** The steps of action.yml, also on a hostile pull request. installed.test.ts runs the step that installs the package. */
import assert from 'node:assert/strict'
import { lstatSync, readdirSync, rmSync, symlinkSync } from 'node:fs'
import { test } from 'vitest'
import { COMMAND_STEPS, createRunner, type PullRequest, RUNNER_TEMP, type Runner, SUMMARY } from './action-runner.ts'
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

test('The action passes fail-on to check', () => {
  const { statuses, log } = prepareRunner().run(COMMAND_STEPS, { 'fail-on': 'never' })
  assert.deepEqual(statuses, [0])
  assert.match(log, /^::error file=policy.yaml/)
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

/** The branch logs less in its first commit. Meanwhile, main removes a policy that the branch still has. */
const HISTORY = `git init -q -b main ../origin; cd ../origin
policy() { echo "{ apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{ level: $2 }] }" > $1.yaml; }
commit() { git add -A; git commit -q --allow-empty -m change; }
policy changed Metadata; policy removed Metadata; commit
git checkout -qb branch; policy changed None; commit; commit
git checkout -q main; rm removed.yaml; commit
git checkout -qb merge; git merge -q --no-edit branch
git rev-parse main branch`

/** Like actions/checkout. */
function checkOut(runner: Runner, branch: string, fetchOptions: string): PullRequest {
  const run = `(${HISTORY})
git init -q; git remote add origin "file://$PWD/../origin"; git fetch -q ${fetchOptions} origin ${branch}; git checkout -q FETCH_HEAD`
  const { statuses, log } = runner.run([{ env: {}, run }], {})
  assert.deepEqual(statuses, [0], log)
  const [base = '', head = ''] = log.match(/^\w{40}$/gm) ?? []
  return { base, head }
}

const ONLY_DIFF = { check: 'false', diff: '--fail-on opened' }

test.each([
  ['merge', '--depth=1'],
  ['merge', ''],
  ['branch', '--depth=1'],
  ['branch', ''],
])('The action finds the base of a pull request: %s %s', (branch, fetchOptions) => {
  const runner = prepareRunner()
  rmSync(runner.path('policy.yaml'))
  const { statuses, log } = runner.run(COMMAND_STEPS, ONLY_DIFF, checkOut(runner, branch, fetchOptions))
  assert.deepEqual(statuses, [0, 1], log)
  assert.match(runner.read(SUMMARY), /changed\.yaml/)
  assert.doesNotMatch(runner.read(SUMMARY), /removed\.yaml/)
})

test('The action fails if the checkout is not the pull request, and runs nothing that the event names', () => {
  const runner = prepareRunner()
  const pullRequest = checkOut(runner, 'main', '--depth=1')
  const { statuses, log } = runner.run(COMMAND_STEPS, ONLY_DIFF, pullRequest)
  assert.deepEqual(statuses, [2, 1])
  assert.match(log, /^::error::.*does not contain the pull request/m)
  const hostile = runner.run(COMMAND_STEPS, ONLY_DIFF, { ...pullRequest, base: '--upload-pack=$(echo run)' })
  assert.match(hostile.log, /^::error::.*does not name its commits/m)
})

test('The action downloads for both versions first, and skips the diff without a pull request', () => {
  const runner = prepareRunner('#!/bin/sh\necho "$@" >&2\n')
  const pullRequest = checkOut(runner, 'merge', '')
  const inputs = { download: 'deploy', diff: 'deploy' }
  const baseline = `--baseline=git:${pullRequest.base}`
  assert.equal(
    runner.run(COMMAND_STEPS, inputs, pullRequest).log,
    `download ${baseline} deploy\ncheck . --format github\ndiff ${baseline} deploy --format markdown\n`,
  )
  assert.match(runner.run(COMMAND_STEPS, inputs).log, /^download deploy\ncheck .*\n::notice::.*skips the diff.*\n$/)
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
    const { statuses } = runner.run(COMMAND_STEPS, {
      check: 'false',
      diff: '--baseline old .',
      sarif: 'whichrule.sarif',
    })
    assert.deepEqual(statuses, [0, status, status], script)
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
