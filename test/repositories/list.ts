/** Reads list.yaml, which also describes the fields of a repository. */
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import type { Row } from '../cluster/differences.ts'

export interface Repository {
  readonly url: string
  readonly commit: string
  /** The expected verdict of each request, such as "Allowed" or "Denied by these files". */
  readonly requests?: Readonly<Record<string, string>>
  readonly connections?: string
  readonly knownDifferences?: readonly Row[]
}

/** Returns the last two parts of the address, such as "coredns/helm". */
export const nameOf = ({ url }: Repository): string => url.split('/').slice(-2).join('/')

/** Lists the repositories whose name contains one of the words, or all repositories if there are no words. */
export function selectRepositories(words: readonly string[]): Repository[] {
  // Every scalar is a string, also a commit that only has digits.
  const all: Repository[] = parse(readFileSync(new URL('list.yaml', import.meta.url), 'utf8'), { schema: 'failsafe' })
  const unmatched = words.find(word => !all.some(repository => nameOf(repository).includes(word)))
  if (unmatched !== undefined) throw new Error(`No repository in list.yaml has "${unmatched}" in its name.`)
  return all.filter(repository => words.length === 0 || words.some(word => nameOf(repository).includes(word)))
}
