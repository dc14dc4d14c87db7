import { realpathSync } from 'node:fs'
import { basename, dirname, join, relative, sep } from 'node:path'
import type { SourceText } from '../api/text.ts'
import { decodeText } from '../node/files/decode.ts'
import { CommandError } from './command.ts'
import { GitError, git } from './git.ts'
import type { TextFile } from './text-file.ts'

/** The files as they are in a revision of the Git repository around `cwd`, without those that the revision does not have. */
export function readRevision(revision: string, files: readonly TextFile[], cwd: string): SourceText[] {
  const failure = (reason: string, details?: string) =>
    new CommandError(`--baseline git:${revision}: ${reason}`, details)
  const run = (args: string[], reason: string, input?: string): Buffer => {
    try {
      return git(args, cwd, input)
    } catch (error) {
      throw error instanceof GitError ? failure(reason, error.message) : error
    }
  }
  const place = run(['rev-parse', '--is-shallow-repository', '--show-toplevel'], NO_WORK_TREE).toString('utf8')
  const [, isShallow, top = ''] = /^(?:(true)|false)\r?\n(.*?)\r?\n$/s.exec(place) ?? []
  const name = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${revision}^{commit}`]
  const commit = run(name, isShallow ? NOT_IN_SHALLOW_CLONE : UNKNOWN)
    .toString('utf8')
    .trim()
  const blobs = parseTree(run(['ls-tree', '-r', '-z', '--full-tree', commit], notFetched(revision)))
  const wanted = files.flatMap(({ uri, path }) => {
    const blob = path === undefined ? undefined : blobs.get(nameInTree(path, top))
    return blob === undefined ? [] : [{ uri, blob }]
  })
  const ids = wanted.map(({ blob }) => `${blob}\n`).join('')
  const contents = readBatch(run(['cat-file', '--batch'], notFetched(revision), ids))
  return wanted.map(({ uri }, i) => {
    const content = contents[i]
    if (content === undefined) throw failure(notFetched(revision))
    return { uri, text: decodeText(content).text }
  })
}

const NO_WORK_TREE = 'this folder is not in a work tree that Git can read.'
const UNKNOWN = 'Git does not know this revision.'
const NOT_IN_SHALLOW_CLONE = `${UNKNOWN} The clone is shallow: "git fetch --unshallow" gets the rest of its history.`

/** A partial clone has the files of the current commit, and gets others when a command asks for them. */
const notFetched = (revision: string): string =>
  `the clone does not have all files of this revision. To fetch them, run "git diff ${revision}".`

const nameInTree = (path: string, top: string): string =>
  relative(top, join(realpathSync(dirname(path)), basename(path)))
    .split(sep)
    .join('/')

/**
 * The ids of regular files by name. An entry is "MODE blob ID\tNAME", and the modes of regular files start with 100.
 */
function parseTree(output: Buffer): ReadonlyMap<string, string> {
  const entries = output.toString('utf8').split('\0')
  return new Map(
    entries.flatMap(entry => {
      const [, id, name] = /^100\d+ blob ([0-9a-f]+)\t(.+)$/s.exec(entry) ?? []
      return id !== undefined && name !== undefined ? [[name, id]] : []
    }),
  )
}

/** The output of `git cat-file --batch`: "ID blob SIZE", the content and a line break, or "ID missing". */
function readBatch(output: Buffer): (Buffer | undefined)[] {
  const blobs: (Buffer | undefined)[] = []
  for (let at = 0; at < output.length; ) {
    const start = output.indexOf('\n', at) + 1
    const size = / blob (\d+)\n$/.exec(output.toString('utf8', at, start))?.[1]
    const end = start + Number(size ?? 0)
    blobs.push(size === undefined ? undefined : output.subarray(start, end))
    at = size === undefined ? end : end + 1
  }
  return blobs
}
