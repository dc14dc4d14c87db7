/** Runs the commands of the skill for coding agents, in its order, in a repository with two of the examples. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished, test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { ENVIRONMENT } from '../support/cli/shell.ts'

const skill = readFileSync(join(root, 'skills/whichrule/SKILL.md'), 'utf8')

/** What each command prints. */
const OUTPUTS = [
  /Denied +list configmaps.*access\.yaml:\d/s,
  /Denied +bookstore\/reports/,
  /get.* configmaps/,
  /developers/,
  /^\+ +verbs: \[get, list, watch\]/m,
  /access\.yaml/,
  /\+2 permissions for shop\/web/,
  /No problems/,
]

function createRepository() {
  const cwd = mkdtempSync(join(tmpdir(), 'whichrule-skill-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  for (const path of ['forbidden/access.yaml', 'bookstore/access.yaml', 'bookstore/network.yaml'])
    cpSync(join(root, 'examples', path), join(cwd, path))
  const run = (command: string) =>
    spawnSync('bash', ['-c', `whichrule() { "$NODE" "$CLI" "$@" 2>&1; }\n${command}`], {
      cwd,
      env: ENVIRONMENT,
      encoding: 'utf8',
    })
  run('git init && git add . && git commit -m Start')
  return run
}

test('each command of the skill does what the skill says', () => {
  const run = createRepository()
  const commands = skill.match(/^whichrule .*/gm) ?? []
  assert.equal(commands.length, OUTPUTS.length)
  for (const [index, output] of OUTPUTS.entries()) {
    const { status, stdout } = run(commands[index] ?? '')
    assert.match(stdout, output)
    assert.equal(status, 0, stdout)
  }
})

test('the options that the text of the skill names exist', () => {
  const help = createRepository()('whichrule allow --help; whichrule permissions --help; whichrule diff --help').stdout
  for (const option of new Set(skill.match(/--[a-z][a-z-]+/g))) assert.match(help, new RegExp(`${option}[ ,]`))
})

test('the skill has the name of its folder and a description, without which agents do not load it', () =>
  assert.match(skill, /^---\nname: whichrule\ndescription: [^:\n]{1,1024}\n---\n/))
