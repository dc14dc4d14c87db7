import { type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { chmodSync, chownSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { CLI } from '../support/cli/shell.ts'

/** Root ignores file permissions, so if root runs the tests, their commands run as another user. */
const USER = process.getuid?.() === 0 ? 65534 : undefined

/** An audit policy with one error that --fix corrects, and the text after that. */
export const POLICY =
  'apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules:\n  - level: metadata\n'
export const FIXED = POLICY.replace('metadata', 'Metadata')

export interface Workspace {
  path(name: string): string
  write(name: string, content?: string | Buffer, mode?: number): string
  /** Runs a script in the folder, in which `whichrule` is the built command. A command that hangs has status null. */
  run(script: string): SpawnSyncReturns<string>
}

/** A folder that belongs to the user of the commands, and is deleted after the test. */
export function watchWorkspace(): Workspace {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-'))
  if (USER !== undefined) chownSync(folder, USER, USER)
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = (name: string) => join(folder, name)
  return {
    path,
    write(name, content = POLICY, mode = 0o644) {
      writeFileSync(path(name), content)
      chmodSync(path(name), mode)
      if (USER !== undefined) chownSync(path(name), USER, USER)
      return path(name)
    },
    run: script =>
      spawnSync('bash', ['-c', `whichrule() { "$NODE" "$CLI" "$@"; }\n${script}`], {
        cwd: folder,
        env: { PATH: process.env.PATH, NODE: process.execPath, CLI },
        encoding: 'utf8',
        timeout: 60_000,
        ...(USER !== undefined && { uid: USER, gid: USER }),
      }),
  }
}
