import { fileURLToPath } from 'node:url'

/** The project's folder, without a slash at the end. */
export const root = fileURLToPath(new URL('..', import.meta.url)).replace(/[\\/]$/, '')

/** Can be deleted at any time. Its contents are downloaded or built again. */
export const cache = `${root}/.cache`
