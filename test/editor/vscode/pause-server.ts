import assert from 'node:assert/strict'
import { readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs'

/** Stops the language server of a window while `work` runs, as if the server were busy. It needs Linux. */
export const whileServerIsPaused = (folder: string, work: () => Promise<void>): Promise<void> =>
  whilePaused(findServer(folder), work)

/** Stops the extension host of a window, which is the parent of its language server. */
export function whileExtensionHostIsPaused(folder: string, work: () => Promise<void>): Promise<void> {
  const status = readFileSync(`/proc/${findServer(folder)}/status`, 'utf8')
  return whilePaused(Number(/^PPid:\s*(\d+)/m.exec(status)?.[1]), work)
}

function findServer(folder: string): number {
  const pid = Number(readdirSync('/proc').find(entry => isServerOf(realpathSync(folder), entry)))
  assert.ok(pid > 0, 'The language server is not running.')
  return pid
}

async function whilePaused(pid: number, work: () => Promise<void>): Promise<void> {
  process.kill(pid, 'SIGSTOP')
  try {
    await work()
  } finally {
    process.kill(pid, 'SIGCONT')
  }
}

/** Each window has its own copy of the folder, which is the working directory of its server. */
function isServerOf(folder: string, pid: string): boolean {
  try {
    if (readlinkSync(`/proc/${pid}/cwd`) !== folder) return false
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('whichrule-language-server')
  } catch {
    // The entry is not a process, or the process has ended.
    return false
  }
}
