/** What `import … from 'whichrule/cache'` gives. Unlike the rest of the library, it reads files, and so needs Node. */
export { downloadCacheFolder as cacheFolder, openDownloadCache as openCache } from './node/download/cache.ts'
