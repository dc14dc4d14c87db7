/**
 * Gets a tag or commit of a repository with the installed Git. Nothing is checked out, so Git runs no filter, creates no
 * link and follows no submodule.
 */
import { join } from 'node:path'
import type { RemoteRepository } from '../../api/download.ts'
import { type Isolation, RenderError, runToolIsolated } from '../targets/run-tool.ts'
import { createGitEnvironment } from './git-environment.ts'
import { parseTreeListing, selectFilesForBuilds, selectLinks, type TreeFile } from './repository-files.ts'
import { resolveLinks } from './repository-links.ts'
import { isCommit } from './source.ts'
import type { EntryFiles } from './store.ts'
import { toSafeUrl, validateRevision } from './validate.ts'

/** Returns the files of a revision that a build can read. */
export async function downloadRepository(repository: RemoteRepository, isolation: Isolation): Promise<EntryFiles> {
  const url = toSafeUrl(repository.url)
  validateRevision(repository.revision)
  const git = createGit(isolation)
  await git(['init', '--quiet', '--bare', '--template='])
  await fetchRevision(git, url, repository.revision)
  const listing = await git(['ls-tree', '-r', '-t', '-z', '--long', 'FETCH_HEAD^{commit}'])
  const entries = parseTreeListing(listing.toString())
  const linkContents = await readTreeFiles(git, selectLinks(entries))
  const linkTargets = new Map(Array.from(linkContents, ([path, content]) => [path, content.toString()]))
  const { files, brokenLinks } = resolveLinks(entries, linkTargets)
  return readTreeFiles(git, selectFilesForBuilds(files, brokenLinks))
}

type Git = (args: readonly string[], input?: string) => Promise<Buffer>

/** These take precedence over the user's configuration, which still provides logins, proxies and certificates. */
const SETTINGS = [
  'core.hooksPath=/dev/null',
  'core.fsmonitor=',
  'fetch.bundleURI=',
  'gc.auto=0',
  'maintenance.auto=false',
]

/** Returns a function that runs Git on a temporary repository. */
function createGit(isolation: Isolation): Git {
  const env = { ...createGitEnvironment(), GIT_DIR: join(isolation.cwd, 'repository.git'), GIT_DEFAULT_HASH: 'sha1' }
  const options = SETTINGS.flatMap(setting => ['-c', setting])
  return (args, input) => runToolIsolated('git', [...options, ...args], { ...isolation, env, input })
}

/** Fetches one commit without its history, as FETCH_HEAD. */
async function fetchRevision(git: Git, url: string, revision: string): Promise<void> {
  const ref = isCommit(revision) ? revision : `refs/tags/${revision}`
  try {
    await git(['fetch', '--quiet', '--depth=1', '--no-tags', '--no-recurse-submodules', '--', url, ref])
  } catch (error) {
    const details = error instanceof RenderError ? error.details : ''
    if (details.includes('not our ref')) throw new Error(`The repository has no commit ${revision}.`)
    if (!/couldn't find remote ref/i.test(details)) throw error
    if (await isBranch(git, url, revision))
      throw new Error(`"${revision}" is a branch. Only tags and commits are downloaded, because a branch moves.`)
    throw new Error(`The repository has no tag "${revision}".`)
  }
}

async function isBranch(git: Git, url: string, name: string): Promise<boolean> {
  if (name === 'HEAD') return true
  const matchingRefs = await git(['ls-remote', '--heads', '--', url, `refs/heads/${name}`])
  return matchingRefs.length > 0
}

/** Reads all files with one run of Git. It prints "ID blob SIZE", the content and a line break for each. */
async function readTreeFiles(git: Git, files: readonly TreeFile[]): Promise<Map<string, Buffer>> {
  if (files.length === 0) return new Map()
  const output = await git(['cat-file', '--batch'], files.map(({ id }) => `${id}\n`).join(''))
  const contentByPath = new Map<string, Buffer>()
  let offset = 0
  for (const { path, id, size } of files) {
    const header = `${id} blob ${size}\n`
    const start = offset + header.length
    if (output.toString('latin1', offset, start) !== header) throw new Error('The repository is damaged.')
    contentByPath.set(path, output.subarray(start, start + size))
    offset = start + size + 1
  }
  return contentByPath
}
