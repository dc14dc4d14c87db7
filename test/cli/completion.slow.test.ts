/** Loads the completion scripts into the real shells. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'vitest'
import { folderWith, runWith } from '../support/cli/in-process.ts'

/** Each driver prints the completions of $LINE. */
const DRIVERS = {
  bash: `source ./script
    read -ra COMP_WORDS <<<"$LINE"; COMP_CWORD=$((\${#COMP_WORDS[@]} - 1))
    _whichrule; echo "\${COMPREPLY[@]}"`,
  // Zsh only completes in its line editor, which needs a terminal.
  zsh: `zmodload zsh/zpty; zpty shell zsh -f -i
    zpty -w shell 'autoload compinit; compinit -u -D; source ./script; echo READY$?'
    zpty -r shell output '*READY[0-9]*'
    zpty -w shell "$LINE"$'\\t\\C-aecho RESULT$? '
    zpty -r shell output '*RESULT[0-9]*'$'\\n'; echo \${output##*RESULT}; zpty -d shell`,
  fish: 'source ./script; complete -C "$LINE"',
}

const COMPLETIONS = {
  'whichrule expl': 'explain',
  'whichrule explain --subr': '--subresource',
  'whichrule check -o sa': 'sarif',
  'whichrule diff --fail-on da': 'danger',
  'whichrule help perm': 'permissions',
  'whichrule rules audit/unreachable-r': 'audit/unreachable-rule',
}

/** For Bash, readline completes paths. */
const PATHS = { 'whichrule check -f rol': 'roles.yaml', 'whichrule check rol': 'roles.yaml' }

for (const [shell, driver] of Object.entries(DRIVERS)) {
  test(`${shell} completes commands, options and values`, async ({ skip }) => {
    skip(spawnSync(shell, ['-c', 'true']).status !== 0, `${shell} is not installed`)
    const cwd = folderWith({ script: (await runWith({}, `completion ${shell}`)).stdout, 'roles.yaml': '' })
    for (const [line, word] of Object.entries({ ...COMPLETIONS, ...(shell !== 'bash' && PATHS) })) {
      const env = { PATH: process.env.PATH, HOME: cwd, TERM: 'xterm', LINE: line }
      const { stdout, stderr } = spawnSync(shell, ['-c', driver], { cwd, env, encoding: 'utf8', timeout: 60_000 })
      assert.ok(stdout.split(/\s/).includes(word), `${line}: ${stdout}${stderr}`)
    }
  })
}
