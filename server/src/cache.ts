/** The public API of 'whichrule/cache'. Unlike the rest of the library, it reads from disk and requires Node. */
export { downloadCacheFolder as cacheFolder, openDownloadCache as openCache } from './node/download/cache.ts'
