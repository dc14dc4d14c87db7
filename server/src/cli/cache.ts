import type { FindDownload } from '../api/download.ts'
import { memoize } from '../base/memoize.ts'
import { cacheFolder, openCache } from '../node/download/cache.ts'

const openOnce = memoize((folder: string) => openCache(folder))

/** Always the same function, because only snapshots with the same one share their parsed charts. */
export const userCache = (): FindDownload => openOnce(cacheFolder())
