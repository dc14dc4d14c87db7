/**
 * Decides by text which archives an installer may name. The hosts read no others, because a repository can have
 * thousands of them, and an archive need not be a chart.
 */

import { fileNameOfPath, isArchive } from './file-names.ts'

const EXTENSION = /\.(?:tgz|tar\.gz)/
const URL = /\b[a-z]{2,9}:\/\/\S*/g

/** A variable, a template action or a wildcard. */
const COMPUTED = /\$?\{\{[^{}]{0,200}\}\}|\$\{[^{}]{0,200}\}|\$\([^()]{0,200}\)|\$\w+|%\w+%?|[?*]/g

/** Returns the chart's name in "packages/shop-1.2.0.tgz", or in "shop-*.tgz". It is "" if the name is computed. */
export const chartNameOfArchive = (path: string): string =>
  fileNameOfPath(path).replace(/-?[*\ue000\ue010].*|-v?\d+\.\d.*|\.(?:tgz|tar\.gz)$/s, '')

/** A command substitution that names an archive, as $(ls *.tgz) does, keeps its words. */
const maskComputed = (part: string): string =>
  EXTENSION.test(part) ? ` ${part.slice(2).replace(COMPUTED, '*')} ` : '*'

/** Lists the paths of the archives in a text, with "*" for each computed part. */
export const listArchivePatterns = (text: string): string[] =>
  text
    .split('\n')
    .filter(line => EXTENSION.test(line))
    .flatMap(
      line =>
        line
          .replace(URL, '')
          .replace(COMPUTED, maskComputed)
          .match(/[\w.+*/-]+/g) ?? [],
    )
    .filter(isArchive)

/** A chart repository's index lists all of its archives, and installs none. */
const isRepositoryIndex = (text: string): boolean => /^entries:/m.test(text) && /^[ -]+urls:/m.test(text)

/** Lists how the names of the archives in a text start. They have no version, so that a diff has the earlier one too. */
export function listArchivePrefixes(text: string): string[] {
  if (!EXTENSION.test(text) || isRepositoryIndex(text)) return []
  const prefixes = listArchivePatterns(text).map(word => chartNameOfArchive(word).replace(/-v?[\d.]*$/, ''))
  const mayInstall = /helm|chart/i.test(text)
  return [...new Set(prefixes)].filter(prefix => prefix !== '' || mayInstall)
}

export const hasArchivePrefix = (path: string, prefixes: readonly string[]): boolean =>
  prefixes.some(prefix => fileNameOfPath(path).startsWith(prefix))
