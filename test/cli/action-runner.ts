/** Runs the steps of action.yml like GitHub's runner, and in its layout of folders. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { onTestFinished } from 'vitest'
import { parse } from 'yaml'
import { root } from '../../scripts/paths.ts'
import { ENVIRONMENT } from '../support/cli/shell.ts'

interface Step {
  if?: string
  env: Record<string, string>
  run: string
}

interface Action {
  inputs: Record<string, { default: string }>
  runs: { steps: [Step, ...Step[]] }
}

type Inputs = Record<string, string>

/** The event of a pull request. */
export interface PullRequest {
  base: string
  head: string
  /** GITHUB_SHA, which is GitHub's merge of the head into the base. */
  merge?: string
  action?: string
  label?: string
  senderType?: string
}

export interface Job {
  /** The exit status of each step that was not skipped. */
  statuses: (number | null)[]
  /** Standard output and standard error of all steps. */
  log: string
}

/** Paths start at the checkout. */
export interface Runner {
  path(name: string): string
  read(name: string): string
  write(name: string, text: string, mode?: number): void
  run(steps: Step[], inputs: Inputs, pullRequest?: PullRequest): Job
}

const ACTION: Action = parse(readFileSync(`${root}/action.yml`, 'utf8'))
export const [INSTALL_STEP, ...COMMAND_STEPS] = ACTION.runs.steps

export const RUNNER_TEMP = '../../_temp'
export const SUMMARY = `${RUNNER_TEMP}/summary.md`

/** An empty checkout, which is deleted after the test. */
export function createRunner(): Runner {
  const work = mkdtempSync(join(tmpdir(), 'whichrule-runner-'))
  onTestFinished(() => rmSync(work, { recursive: true }))
  const checkout = join(work, 'project', 'project')
  const path = (name: string): string => resolve(checkout, name)
  for (const folder of ['.', RUNNER_TEMP]) mkdirSync(path(folder), { recursive: true })
  return {
    path,
    read: name => readFileSync(path(name), 'utf8'),
    write(name, text, mode) {
      mkdirSync(dirname(path(name)), { recursive: true })
      writeFileSync(path(name), text, { mode })
    },
    run: (steps, inputs, pullRequest) => runSteps(steps, inputs, checkout, pullRequest),
  }
}

function runSteps(steps: Step[], inputs: Inputs, checkout: string, pullRequest?: PullRequest): Job {
  const job: Job = { statuses: [], log: '' }
  for (const step of steps) {
    if (isSkipped(step, inputs, job)) continue
    const { status, stdout, stderr } = spawnSync('bash', ['--noprofile', '--norc', '-eo', 'pipefail', '-c', step.run], {
      cwd: checkout,
      env: environmentOf(step, inputs, checkout, pullRequest),
      encoding: 'utf8',
      timeout: 120_000,
    })
    job.statuses.push(status)
    job.log += stdout + stderr
  }
  return job
}

function isSkipped(step: Step, inputs: Inputs, job: Job): boolean {
  const hasFailed = job.statuses.some(status => status !== 0)
  if (step.if === undefined) return hasFailed
  if (hasFailed && !step.if.includes('!cancelled()')) return true
  const value = readInput(step.if, /^\$\{\{ (?:!cancelled\(\) && )?inputs\.(\w+) != '\w*' \}\}$/, inputs)
  return step.if.endsWith(` != '${value}' }}`)
}

const EVENT_FIELDS: Record<string, keyof PullRequest> = {
  'pull_request.base.sha': 'base',
  'pull_request.head.sha': 'head',
  action: 'action',
  'label.name': 'label',
  'sender.type': 'senderType',
}

function evaluate(expression: string, inputs: Inputs, pullRequest: PullRequest | undefined): string {
  const field = EVENT_FIELDS[/^\$\{\{ github\.event\.(\S+) /.exec(expression)?.[1] ?? '']
  if (field) return pullRequest?.[field] ?? ''
  return readInput(expression, /^\$\{\{ inputs\.([\w-]+) \}\}$/, inputs)
}

function environmentOf(step: Step, inputs: Inputs, checkout: string, pullRequest?: PullRequest): NodeJS.ProcessEnv {
  const variables = Object.entries(step.env).map(([name, expression]) => [
    name,
    evaluate(expression, inputs, pullRequest),
  ])
  return {
    // npm needs the settings of the user who runs the tests, such as a registry or a proxy.
    ...process.env,
    ...ENVIRONMENT,
    FORCE_COLOR: '0',
    GITHUB_SHA: pullRequest?.merge ?? '',
    GITHUB_WORKSPACE: checkout,
    GITHUB_STEP_SUMMARY: resolve(checkout, SUMMARY),
    RUNNER_TEMP: resolve(checkout, RUNNER_TEMP),
    ...Object.fromEntries(variables),
  }
}

/** The value of the input that the group of `form` names. An expression of another form fails the test. */
function readInput(expression: string, form: RegExp, inputs: Inputs): string {
  const name = form.exec(expression)?.[1] ?? ''
  const input = ACTION.inputs[name]
  assert(input, `The test cannot evaluate ${expression}`)
  return inputs[name] ?? input.default
}
