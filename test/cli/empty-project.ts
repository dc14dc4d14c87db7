import { spawnSync } from 'node:child_process'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { POLICY } from './workspace.ts'

/** npm puts the command of this clone on PATH, and passes its own options on to scripts. */
const ENVIRONMENT = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_(?!config_(?:registry|.*proxy|cache)$)/.test(name)),
  ),
  PATH: process.env.PATH?.split(':')
    .filter(path => !path.includes('node_modules'))
    .join(':'),
}

/** Creates a folder with one broken policy, in which commands run as in a user's shell. */
export function openEmptyProject(parent: string) {
  const cwd = mkdtempSync(join(parent, 'project-'))
  writeFileSync(join(cwd, 'policy.yaml'), POLICY)
  const run = (script: string, env = {}) =>
    spawnSync('bash', ['-eo', 'pipefail', '-c', script], { cwd, env: { ...ENVIRONMENT, ...env }, encoding: 'utf8' })
  return { cwd, run }
}
