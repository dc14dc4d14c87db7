import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { Readable } from 'node:stream'
import { onTestFinished } from 'vitest'
import { runCli } from '../../../server/src/cli/run.ts'
import { DISK } from '../../../server/src/node/files/tree.ts'

/** Runs the command line in this process. */
export async function runIn(cwd: string, args: string[], progress: (text: string) => void = () => {}) {
  const result = { stdout: '', stderr: '', hasFailed: false }
  const err = (line: string, details = '') => {
    result.stderr += `${line}\n${details}`
  }
  const status = await runCli(args, {
    cwd,
    tree: DISK,
    color: false,
    async out(text) {
      result.stdout += text
    },
    err,
    fail(line, details) {
      result.hasFailed = true
      err(`whichrule: ${line}`, details)
    },
    hasFailed: () => result.hasFailed,
    isClosed: () => false,
    progress,
    stdin: Readable.from([]),
  })
  return { stdout: result.stdout, stderr: result.stderr, status }
}

export type Files = Record<string, string | Uint8Array>

/** A folder with these files, which is deleted after the test. */
export function folderWith(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}

/** No argument of the line has a space. */
export const runWith = (files: Files, line: string) => runIn(folderWith(files), line.split(' '))
