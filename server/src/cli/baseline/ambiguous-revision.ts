/**
 * Rejects a revision whose name has several meanings. Git takes the first and only warns, so a tag named origin/main at the
 * tip of a branch would make that branch's diff empty.
 */

import { distinctBy } from '../../base/distinct-by.ts'
import { quoteForShell } from '../../base/shell.ts'
import { listAnd } from '../../base/wording.ts'
import { CommandError } from '../arguments/command.ts'
import { formatTypedCommand } from '../arguments/near-misses.ts'

type RunGit = (args: string[], input?: string) => string

interface Meaning {
  /** A name that has only this meaning. */
  fullName: string
  /** "a tag" */
  kind: string
}

/** Git's rules for a short name (gitrevisions). The remote branch comes first, because a check usually means it. */
const listPossibleRefs = (name: string): Meaning[] => [
  { fullName: `refs/remotes/${name}`, kind: 'a remote branch' },
  { fullName: `refs/remotes/${name}/HEAD`, kind: 'a remote' },
  { fullName: `refs/heads/${name}`, kind: 'a local branch' },
  { fullName: `refs/tags/${name}`, kind: 'a tag' },
  { fullName: `refs/${name}`, kind: 'a ref' },
]

/** Git reads HEAD and a whole commit ID before any tag or branch, and only a branch has an upstream. */
const HAS_ONE_MEANING = /^(?:HEAD|@|[\da-f]{40}|[\da-f]{64})(?:$|[~^@]|\.\.)|@\{(?:u|upstream|push)\}/

export class AmbiguousRevisionError extends CommandError {
  readonly revision: string
  /** The revision with each meaning spelled out. */
  readonly replacements: readonly string[]

  constructor(revision: string, reason: string, replacements: readonly string[]) {
    super(`the revision ${revision} is ambiguous: ${reason}`)
    this.revision = revision
    this.replacements = replacements
  }

  /** Returns the error with one command for each meaning. `words` are the arguments after the program's name. */
  withCommands(words: readonly string[]): CommandError {
    const { revision } = this
    const isOption = (word: string) => word === `git:${revision}` || word === `--baseline=git:${revision}`
    const spellings = ['', '..', '..HEAD', 'HEAD'].map(end => revision + end)
    const index = words.some(isOption)
      ? words.findIndex(isOption)
      : words.findIndex((word, i) => i > 0 && spellings.includes(word))
    const commands = this.replacements.map(replacement => {
      const toWord = (word: string) => (isOption(word) ? word.slice(0, -revision.length) : '') + replacement
      return formatTypedCommand(words.map((word, i) => (i === index ? toWord(word) : word)))
    })
    return new CommandError(this.message, commands.map(command => `  ${command}`).join('\n'))
  }
}

/** Throws if the name that a revision starts with, such as "main" in "main~2...", can mean different commits. */
export function rejectAmbiguousRevision(revision: string, runGit: RunGit): void {
  const [, name, suffix] = /^([^\s~^:]+?)((?:[~^]|@\{|\.\.\.$).*)?$/.exec(revision) ?? []
  if (name === undefined || HAS_ONE_MEANING.test(revision)) return
  const meanings = findMeanings(name, runGit)
  if (meanings.some(({ fullName }) => fullName === name)) return
  const fail = (reason: string, choices: readonly Meaning[]) =>
    new AmbiguousRevisionError(
      revision,
      reason,
      choices.map(({ fullName }) => fullName + (suffix ?? '')),
    )
  const kinds = listAnd(meanings.map(({ kind }) => kind))
  if (distinctBy(meanings, ({ commit }) => commit).length > 1)
    throw fail(`${name} is ${kinds}, with different commits. Run one of these commands:`, meanings)
  const branch = /^(?:refs\/remotes\/)?origin\/(.+)/.exec(name)?.[1]
  const remoteRef = `refs/remotes/origin/${branch}`
  if (branch === undefined || meanings.length === 0 || meanings.some(({ fullName }) => fullName === remoteRef)) return
  // A single-branch clone lacks the remote branch, so Git does not even warn.
  const fetch = `git fetch origin ${quoteForShell(`refs/heads/${branch}:${remoteRef}`)}`
  const reason = `${name} is ${kinds}, and the clone has no such remote branch. To get that branch, run "${fetch}". Otherwise, run:`
  throw fail(reason, meanings)
}

/** Lists the refs, and the abbreviated commit IDs, that exist under a name. */
function findMeanings(name: string, runGit: RunGit): (Meaning & { commit: string })[] {
  const toLines = (output: string) => output.split(/\r?\n/).filter(Boolean)
  const refs = name.startsWith('refs/')
    ? [{ fullName: name, kind: 'a ref' }, ...listPossibleRefs(name)]
    : listPossibleRefs(name)
  // Only for-each-ref takes a name literally. Other commands would find refs/tags/refs/heads/main for refs/heads/main.
  const existing = toLines(runGit(['for-each-ref', '--format=%(refname)', ...refs.map(({ fullName }) => fullName)]))
  const existingRefs = refs.filter(({ fullName }) => existing.includes(fullName))
  const ids =
    existingRefs.length > 0 && /^[\da-f]{4,}$/.test(name)
      ? toLines(runGit(['rev-parse', `--disambiguate=${name}`]))
      : []
  const candidates = [...existingRefs, ...ids.map(fullName => ({ fullName, kind: 'the start of a commit ID' }))]
  // Usually there is one meaning, and its commit does not matter.
  if (candidates.length < 2) return candidates.map(meaning => ({ ...meaning, commit: '' }))
  const input = candidates.map(({ fullName }) => `${fullName}^{commit}\n`).join('')
  const answers = toLines(runGit(['cat-file', '--batch-check'], input))
  return candidates.flatMap((meaning, i) => {
    const commit = /^(\w+) commit /.exec(answers[i] ?? '')?.[1]
    return commit === undefined ? [] : { ...meaning, commit }
  })
}
