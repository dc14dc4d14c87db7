/** Runs printed commands in the real shells, where `whichrule` only prints its arguments. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { formatCommandLine } from '../../server/src/base/shell.ts'
import { formatDownloadCommand } from '../../server/src/output/diff/plan.ts'
import { type Files, folderWith, runIn } from '../support/cli/in-process.ts'

const NAME = "a$(echo b)\\';echo c;#"

const EXPANSIONS = ['~', '~root', 'a=~', 'a=b:~', '=ls', '%self', '*', '?', '{a,b}', '[a]', '$HOME', '`id`', '(id)']
const SEPARATORS = ['', ' ', 'a\nb', 'a\tb', '#a', 'a&', 'a|b', '>a', '"', "'", "''", '\\', '\\\\', 'a\\', '!!', '^a']

const POLICY = '{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: a }, spec: {} }\n'
const UNSUPPORTED_PATCH = `resources: [policy.yaml]
patches: [{ target: { kind: NetworkPolicy }, patch: '{ $patch: replace, kind: NetworkPolicy, metadata: { name: a } }' }]
`
const MISSING_DEPENDENCY = '{ apiVersion: v2, name: a, version: 1.0.0, dependencies: [{ name: b, version: 1.0.0 }] }\n'

/** Returns the arguments that the shell passes to `whichrule`, followed by the output of any other command. */
function paste(shell: string, line: string): string[] {
  const cwd = folderWith({ whichrule: '#!/bin/sh\nprintf "%s\\0" "$@"\n' })
  chmodSync(join(cwd, 'whichrule'), 0o755)
  const env = { PATH: `${cwd}:${process.env.PATH}`, HOME: cwd }
  const { stdout } = spawnSync(shell, ['-c', line], { cwd, env, encoding: 'utf8', timeout: 60_000 })
  return stdout.replace(/\0$/, '').split('\0')
}

async function findAdvice(files: Files, args: string[], pattern: RegExp): Promise<string> {
  const { stderr } = await runIn(folderWith(files), args)
  return pattern.exec(stderr)?.[0] ?? assert.fail(stderr)
}

for (const shell of ['bash', 'zsh', 'fish']) {
  const shellTest = test.skipIf(spawnSync(shell, ['-c', 'true']).status !== 0)

  shellTest(`${shell} reads each quoted word literally`, () => {
    const words = [NAME, 'HEAD~1', 'é', "a's -> b", ...EXPANSIONS, ...SEPARATORS]
    assert.deepEqual(paste(shell, formatCommandLine(words)), words)
  })

  shellTest(`${shell} runs no name in a suggested command`, async () => {
    const pasteSuggestion = async (...args: string[]) => paste(shell, await findAdvice({}, args, /^ {2}whichrule .*/m))
    assert.deepEqual(await pasteSuggestion('lint', NAME), ['check', NAME])
    assert.deepEqual(await pasteSuggestion('diff', `${NAME}..main`), ['diff', NAME])
    assert.deepEqual(paste(shell, formatDownloadCommand(NAME)), ['download', '--baseline', NAME])
  })

  shellTest(`${shell} runs no folder name in a suggested option`, async () => {
    const folder = "a$(echo b)';echo c;#"
    const pasteOption = async (files: Files, pattern: RegExp) =>
      paste(shell, `whichrule ${await findAdvice(files, ['check', '.'], pattern)}`)
    const overlay = { [`${folder}/kustomization.yaml`]: UNSUPPORTED_PATCH, [`${folder}/policy.yaml`]: POLICY }
    assert.deepEqual(await pasteOption(overlay, /--kustomize .*(?= --external)/), ['--kustomize', folder])
    const chart = { [`${folder}/Chart.yaml`]: MISSING_DEPENDENCY }
    assert.deepEqual(await pasteOption(chart, /--helm .*(?= if it)/), ['--helm', folder])
  })
}
