/**
 * Installs the packages if they are missing or older than the lock file. Uses only Node, because nothing is installed
 * yet.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, statSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

export const root = fileURLToPath(new URL('..', import.meta.url))

/** Runs a command in the project's root. If it fails, exits with its status. */
export function run(command, args, options = {}) {
  const { status, error } = spawnSync(command, args, { cwd: root, stdio: 'inherit', ...options })
  if (error) {
    console.error(`${command}: ${error.message}`)
    process.exit(1)
  }
  if (status !== 0) process.exit(status ?? 1)
}

/** On Windows, npm is a batch file, which only a shell can start. */
export const runNpm = (args, options) => run(`npm ${args}`, [], { shell: true, ...options })

export function install() {
  const marker = `${root}/node_modules/.package-lock.json`
  const fresh = existsSync(marker) && statSync(marker).mtimeMs >= statSync(`${root}/package-lock.json`).mtimeMs
  if (fresh) return
  console.error('Installing packages...')
  // The script "prepare" would build too early. It is also a caller, and then inherits the options of another npm command.
  runNpm(
    'ci --ignore-scripts --include=dev --global=false --location=project --dry-run=false --no-audit --no-fund --loglevel=error',
    { stdio: ['ignore', 'ignore', 'inherit'] },
  )
}
