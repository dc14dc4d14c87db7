/** Resolves the symbolic links of a Git tree in memory. A link becomes a copy of its target, so the cache has no links. */
import { folderOfPath } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount } from '../../base/wording.ts'
import type { TreeEntry, TreeFile } from './repository-files.ts'

interface ResolvedTree {
  /** The regular files, and their copies at the paths of links. */
  files: TreeFile[]
  /** The paths of the links whose target is missing, or that form a loop. */
  brokenLinks: string[]
}

/** The most links that Linux follows for one path. */
const MAX_CHAIN = 40

const ROOT: TreeEntry = { type: 'folder', path: '', id: '', size: 0 }

/**
 * Replaces each link with a copy of its target. `linkTargets` maps link paths to their content. Throws if a link leaves
 * the repository.
 */
export function resolveLinks(entries: readonly TreeEntry[], linkTargets: ReadonlyMap<string, string>): ResolvedTree {
  const resolve = createLinkResolver(entries, linkTargets)
  const childrenByFolder = Map.groupBy(entries, ({ path }) => folderOfPath(path))
  const tree: ResolvedTree = { files: entries.filter(({ type }) => type === 'file'), brokenLinks: [] }
  let linkedEntries = 0

  function copy(entry: TreeEntry, path: string, followedLinks: readonly TreeEntry[]): void {
    if (++linkedEntries > INPUT_LIMITS.download.files)
      throw new Error(`The repository's links lead to more than ${formatCount(INPUT_LIMITS.download.files)} files.`)
    if (entry.type === 'file') tree.files.push({ ...entry, path })
    else if (entry.type === 'link') follow(entry, path, followedLinks)
    else
      for (const child of childrenByFolder.get(entry.path) ?? [])
        copy(child, `${path}/${child.path.split('/').at(-1)}`, followedLinks)
  }

  function follow(link: TreeEntry, path: string, followedLinks: readonly TreeEntry[]): void {
    // A link to a folder that contains the link is followed once. More rounds would only repeat the same files.
    if (followedLinks.includes(link)) return
    validateChain(link, followedLinks.length)
    const linkTarget = resolve(link)
    if (linkTarget) copy(linkTarget, path, [...followedLinks, link])
    else tree.brokenLinks.push(path)
  }

  for (const entry of entries) if (entry.type === 'link') follow(entry, entry.path, [])
  return tree
}

/** Returns a function that finds the file or folder at the end of a link. As on a disk, ".." applies after links. */
function createLinkResolver(entries: readonly TreeEntry[], linkTargets: ReadonlyMap<string, string>) {
  const entriesByPath = new Map([ROOT, ...entries].map(entry => [entry.path, entry]))
  const results = new Map<TreeEntry, TreeEntry | undefined>()

  function step(folder: TreeEntry, name: string, link: TreeEntry): TreeEntry | undefined {
    if (name === '' || name === '.') return folder
    if (name === '..' && folder === ROOT) throw createOutsideError(link)
    if (name === '..') return entriesByPath.get(folderOfPath(folder.path))
    const child = entriesByPath.get(folder === ROOT ? name : `${folder.path}/${name}`)
    if (child?.type === 'submodule') throw createOutsideError(link)
    return child
  }

  return function resolve(link: TreeEntry, depth = 0): TreeEntry | undefined {
    if (results.has(link)) return results.get(link)
    validateChain(link, depth)
    // A loop comes back to this link, and then finds no target.
    results.set(link, undefined)
    const linkTarget = linkTargets.get(link.path) ?? ''
    if (linkTarget.startsWith('/')) throw createOutsideError(link)
    let current = entriesByPath.get(folderOfPath(link.path))
    for (const name of linkTarget.split('/')) {
      const next = current?.type === 'folder' ? step(current, name, link) : undefined
      current = next?.type === 'link' ? resolve(next, depth + 1) : next
    }
    results.set(link, current)
    return current
  }
}

const createOutsideError = ({ path }: TreeEntry): Error =>
  new Error(`The link ${path} cannot be read, because it leads out of the repository.`)

function validateChain({ path }: TreeEntry, length: number): void {
  if (length >= MAX_CHAIN) throw new Error(`The link ${path} is in a chain of more than ${MAX_CHAIN} links.`)
}
