/** Normalized paths, by which kustomizations, charts and applications refer to files. They always use "/". */

import { folderOfPath } from '../../base/file-names.ts'

/** Shortens a path to its last two segments for messages: "overlays/prod". */
export const formatFolderTitle = (path: string): string => path.split('/').slice(-2).join('/') || 'the current folder'

/**
 * Decodes a URI into a normalized path, and resolves `relative` against it: "overlays/prod" and "../../base" give
 * "base".
 */
export function resolvePath(uri: string, relative = ''): string {
  // Fast path. This runs several times per file, and most paths are already normalized.
  if (!NEEDS_RESOLVING.test(uri)) {
    if (relative === '') return uri
    if (relative === '..' && uri !== '') return folderOfPath(uri)
  }
  const path: string[] = []
  for (const step of [...decodeUri(uri).split(/[/\\]/), ...relative.split('/').filter(segment => segment !== '')]) {
    if (step === '..' && path.length > 0 && path.at(-1) !== '..') path.pop()
    else if (step !== '.') path.push(step)
  }
  // Normalize Unicode, because macOS can list file names with decomposed accents.
  return path.join('/').normalize()
}

/** Matches a percent sign, a backslash, a character outside of ASCII, or a step "." or "..". */
const NEEDS_RESOLVING = /[^ -$&-[\]-~]|(?:^|\/)\.\.?(?:\/|$)/

/** Like `resolvePath`, but removes a folder's trailing slash. The file system root becomes "file://". */
export const folderPath = (uri: string): string => resolvePath(uri.replace(/(?<!:\/)\/$/, ''))

/**
 * Checks whether a string is a URI, and thus percent-encoded. In a plain path, "%20" is literal. A single letter is a
 * Windows drive, not a scheme.
 */
const hasScheme = (uri: string): boolean => /^[a-z][a-z\d+.-]+:\//i.test(uri)

/** Encodes a name for a canonical URI. As in VS Code, the only marks that stay are "-", ".", "_" and "~". */
export const encodeUriSegment = (name: string): string =>
  encodeURIComponent(name).replaceAll(/[!'()*]/g, mark => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`)

function decodeUri(uri: string): string {
  if (!hasScheme(uri)) return uri
  try {
    return decodeURIComponent(uri)
  } catch {
    return uri
  }
}

/** Turns "a/b" into ["a", "a/b"]. */
export function listPathPrefixes(path: string): string[] {
  const folders: string[] = []
  for (let end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) folders.push(path.slice(0, end))
  folders.push(path)
  return folders
}

/** The direct children of each folder. */
export function listFolders(files: Iterable<string>): Map<string, string[]> {
  const folders = new Map<string, string[]>()
  for (let path of files) {
    for (let isNew = true; isNew && path !== '';) {
      const folder = folderOfPath(path)
      isNew = !folders.has(folder)
      if (isNew) folders.set(folder, [])
      folders.get(folder)?.push(path)
      path = folder
    }
  }
  return folders
}

/** Returns the prefix shared by all paths in a folder. */
export const toFolderPrefix = (folder: string): string => (folder === '' ? '' : `${folder}/`)

/** Returns `path` relative to `folder`. Both must be absolute paths or URIs. */
export function relativePath(folder: string, path: string): string {
  const from = folder.split('/')
  const to = path.split('/')
  const shared = [...from, undefined].findIndex((step, i) => step === undefined || step !== to[i])
  return [...from.slice(shared).map(() => '..'), ...to.slice(shared)].join('/') || '.'
}

/** Resolves `path` against `root`. `root` comes from `resolvePath`, so it is escaped to prevent a second decoding. */
export const joinPath = (root: string, path: string): string =>
  resolvePath(hasScheme(root) ? root.replaceAll('%', '%25') : root || '.', path)

export const isInsideFolder = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(toFolderPrefix(folder))

/** Lists the ancestor folders of a path, nearest first. */
export const listAncestorFolders = (path: string): string[] =>
  [...new Set(['', ...listPathPrefixes(path).slice(0, -1)])].reverse()

/** "prod-mail" and "env/mail.yaml" have the name "mail", and "gmail" does not. */
export const hasNameAsWords = (text: string, name: string): boolean =>
  `-${text}-`.replaceAll(/[/._]/g, '-').includes(`-${name.replaceAll(/[._]/g, '-')}-`)
