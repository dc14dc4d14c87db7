/**
 * Sets everything up and runs vitest with the given arguments, which ends with the line "N passed, N failed". With --check as
 * the first argument, it checks types and style before, and stops if they are wrong.
 */
import { install, run, runNpm } from './setup.mjs'

const args = process.argv.slice(2)
install()
if (args[0] === '--check') {
  args.shift()
  run(process.execPath, ['--import', 'tsx', 'scripts/compile-schemas.ts'])
  runNpm('run --silent check')
}
run(process.execPath, ['node_modules/vitest/vitest.mjs', ...args])
