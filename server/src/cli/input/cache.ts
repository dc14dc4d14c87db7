import type { FindDownload } from '../../api/download.ts'
import { memoize } from '../../base/memoize.ts'
import { downloadCacheFolder, openDownloadCache } from '../../node/download/cache.ts'

const openOnce = memoize((folder: string) => openDownloadCache(folder))

/**
 * Opens the download cache. The result is memoized, because snapshots only share parsed charts if they have the same
 * lookup function.
 */
export const openUserCache = (): FindDownload => openOnce(downloadCacheFolder())
