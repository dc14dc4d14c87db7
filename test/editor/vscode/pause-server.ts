import assert from 'node:assert/strict'
import { readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs'

/** Stops the language server of a window while `work` runs, as if the server were busy. It needs Linux. */
export async function whileServerIsPaused(folder: string, work: () => Promise<void>): Promise<void> {
  const pid = Number(readdirSync('/proc').find(entry => isServerOf(realpathSync(folder), entry)))
  assert.ok(pid > 0, 'The language server is not running.')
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
