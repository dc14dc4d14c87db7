/** Watches the download cache, which this server, another server or the command line can fill. */
import type { FindDownload } from '../../api/download.ts'
import { DOWNLOAD_SCHEME } from '../protocol.ts'
import type { Downloads } from './environment.ts'

export interface DownloadCache {
  /**
   * Returns the same function until the cache changes, because the engine keeps parsed charts for each function.
   * Returns undefined in a browser.
   */
  findDownload(): FindDownload | undefined
  /** Whether a file is in the cache, and therefore not a file of the user. */
  contains(uri: string): boolean
  onChanged(listener: () => void): void
  /** Queues a download. Listeners are notified once, when it ends. */
  fill<T>(download: () => Promise<T>): Promise<T>
}

/** The folder may not exist yet and is outside of the workspace, so no watcher of an editor reports it. */
const CACHE_POLL_MS = 1_000

/**
 * Opens the download cache and polls it for changes, because other processes can also fill it. Without `downloads`, as
 * in a browser, nothing is polled.
 */
export function watchDownloadCache(downloads: Downloads | undefined): DownloadCache {
  const listeners: (() => void)[] = []
  let openedStamp = downloads?.readStamp()
  let polledStamp = openedStamp
  let findDownload = downloads?.open()
  let isFilling = false
  let lastFill: Promise<unknown> = Promise.resolve()

  function reopenIfChanged(): void {
    const stamp = downloads?.readStamp()
    if (stamp === openedStamp) return
    openedStamp = stamp
    findDownload = downloads?.open()
    for (const listener of listeners) listener()
  }

  /**
   * Reopens the cache if it has changed. Each change builds all targets again. So while another process downloads,
   * this waits until two polls see the same state.
   */
  function poll(): void {
    const previousStamp = polledStamp
    polledStamp = downloads?.readStamp()
    if (polledStamp === previousStamp && !isFilling) reopenIfChanged()
  }

  async function fillNow<T>(download: () => Promise<T>): Promise<T> {
    isFilling = true
    try {
      return await download()
    } finally {
      isFilling = false
      reopenIfChanged()
    }
  }

  if (downloads) setInterval(poll, CACHE_POLL_MS).unref()
  return {
    findDownload: () => findDownload,
    contains: uri => uri.startsWith(`${DOWNLOAD_SCHEME}:`) || downloads?.contains(uri) === true,
    onChanged: listener => void listeners.push(listener),
    fill(download) {
      const result = lastFill.then(() => fillNow(download))
      lastFill = result.catch(() => undefined)
      return result
    },
  }
}
