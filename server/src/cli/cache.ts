import type { FindDownload } from '../api/download.ts'
import { memoize } from '../base/memoize.ts'
import { downloadCacheFolder, openDownloadCache } from '../node/download/cache.ts'

const openOnce = memoize((folder: string) => openDownloadCache(folder))

/** Always the same function, because only snapshots with the same one share their parsed charts. */
export const openUserCache = (): FindDownload => openOnce(downloadCacheFolder())
