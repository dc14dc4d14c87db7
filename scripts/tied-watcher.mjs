/**
 * Waits for the end of standard input, then kills a process with its descendants and deletes a folder:
 * `node tied-watcher.mjs PID [FOLDER]`. Started by spawn-tied.ts.
 */
import { spawnSync } from 'node:child_process'
import { rmSync } from 'node:fs'

const [pid, scratch] = process.argv.slice(2)

process.stdin.resume().once('close', () => {
  killTree()
  if (scratch) rmSync(scratch, { recursive: true, force: true, maxRetries: 5 })
})

function killTree() {
  try {
    if (process.platform === 'win32') spawnSync('taskkill', ['/pid', pid, '/t', '/f'], { windowsHide: true })
    else process.kill(-pid, 'SIGKILL')
  } catch (error) {
    // The group has already ended. macOS reports EPERM if only zombies are left.
    if (error.code !== 'ESRCH' && error.code !== 'EPERM') throw error
  }
}
