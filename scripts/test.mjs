/**
 * Sets everything up, then checks types and style and runs all tests. The last line is "N passed, N failed". With --quick or
 * --watch, only runs tests that need no build. test/run.ts describes the arguments.
 */
import { spawnSync } from 'node:child_process'
import { install, root, run } from './setup.mjs'

const args = process.argv.slice(2)
install()
if (!args.includes('--quick') && !args.includes('--watch')) {
  run(process.execPath, ['esbuild.mjs'])
  run(process.execPath, ['node_modules/typescript/bin/tsc', '--noEmit'])
  run(process.execPath, ['node_modules/typescript/bin/tsc', '-p', 'site'])
  run(process.execPath, ['node_modules/@biomejs/biome/bin/biome', 'check', '--error-on-warnings', '.'])
}
const { status } = spawnSync(process.execPath, ['--import', 'tsx', 'test/run.ts', ...args], {
  cwd: root,
  stdio: 'inherit',
})
process.exit(status ?? 1)
