/**
 * Sets everything up and runs vitest with the given arguments, which ends with the line "N passed, N failed". With
 * --check as the last argument, it checks types and style before, and stops if they are wrong. So `npm test -- FILE`
 * only runs tests.
 */
import { install, run, runNpm } from './setup.mjs'

const args = process.argv.slice(2)
install()
if (args.at(-1) === '--check') {
  run(process.execPath, ['--import', 'tsx', 'scripts/compile-schemas.ts'])
  runNpm('run --silent check')
}
run(process.execPath, ['node_modules/vitest/vitest.mjs', ...args.filter(arg => arg !== '--check')])
