/** Runs the commands of the documentation that are about examples/. UPDATE=1 writes their output into the pages. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { ENVIRONMENT } from '../support/cli/shell.ts'

const SHOWN = /^\$ (whichrule .*examples\/.*)\n[\s\S]*?(?=^\$ |^```$)/gm

const outputOf = (command: string): string =>
  spawnSync('bash', ['-c', `whichrule() { "$NODE" "$CLI" "$@" 2>&1; }\n${command}`], {
    cwd: root,
    env: ENVIRONMENT,
    encoding: 'utf8',
  }).stdout

const pages = ['README.md', ...readdirSync(`${root}/docs`).map(name => `docs/${name}`)].filter(name =>
  name.endsWith('.md'),
)

for (const page of pages) {
  const text = readFileSync(`${root}/${page}`, 'utf8')
  if (!text.match(SHOWN)) continue
  test(`${page} shows what its commands print`, () => {
    const current = text.replace(SHOWN, (_, command) => `$ ${command}\n${outputOf(command)}`)
    if (process.env.UPDATE === '1') writeFileSync(`${root}/${page}`, current)
    else assert.equal(text, current)
  })
}

const reference = readFileSync(`${root}/docs/cli.md`, 'utf8')

for (const [option, printed] of Object.entries({ '--log': /^Audit log: [1-9]/m, '--sql': /FROM audit_log/ })) {
  test(`The example of ${option} in docs/cli.md works`, () => {
    const [shown = ''] = reference.match(new RegExp(`^whichrule coverage .* ${option} \\S+`, 'm')) ?? []
    const command = shown.replace('/var/log/kubernetes', '../../test/editor/audit-logs')
    assert.match(outputOf(`cd examples/bookstore && ${command}`), printed)
  })
}
