import { copyFileSync, mkdtempSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterAll, vi } from 'vitest'
import { IS_WINDOWS } from '../setup/posix-tests.ts'
import { packChart } from './chart-archive.ts'

/** Does what the script bin/helm of the fixture does. Node runs it before it would look for a script named "pull". */
const PRELOADED_SCRIPT = `const { copyFileSync, existsSync, writeSync } = require('node:fs')
const name = process.argv.at(-1)
const archive = __dirname + '/' + name + '.tgz'
const destination = process.argv.find(word => word.startsWith('--destination=')).slice('--destination='.length)
while (name === 'slow' && existsSync(__filename)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100)
if (existsSync(archive)) copyFileSync(archive, destination + '/' + name + '.tgz')
else writeSync(2, 'Error: chart "' + name + '" not found')
process.exit(existsSync(archive) ? 0 : 1)
`

/**
 * Returns a function that puts a stand-in for Helm on PATH for one test. It can pull one chart of the fixture. On Windows, only
 * helm.exe is accepted, so a copy of Node replaces the fixture's shell script.
 */
export function useFakeHelm(fixture: string, chart: string): () => void {
  if (!IS_WINDOWS) return () => prependToPath(join(fixture, 'bin'))
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-helm-'))
  afterAll(async () => {
    // Windows cannot delete a running program. Without its script, a stand-in that still waits ends.
    await rm(join(folder, 'helm.cjs'))
    await rm(folder, { recursive: true, maxRetries: 10 })
  })
  copyFileSync(process.execPath, join(folder, 'helm.exe'))
  writeFileSync(join(folder, 'helm.cjs'), PRELOADED_SCRIPT)
  writeFileSync(join(folder, `${chart}.tgz`), packChart(fixture, chart))
  return () => {
    prependToPath(folder)
    vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(join(folder, 'helm.cjs'))}`)
  }
}

const prependToPath = (folder: string): void => void vi.stubEnv('PATH', folder + delimiter + process.env.PATH)
