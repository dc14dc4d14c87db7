/**
 * Decides by text which archives an installer may name. The hosts read no others, because a repository can have
 * thousands of them, and an archive need not be a chart.
 */

import { fileNameOfPath } from './file-names.ts'

/** A chart repository's index lists its archives like this, or by their URLs. */
const INDEX_ITEM = /^\s*- [\w.+/-]+\.tgz\s*$/
const URL = /\b[a-z]{2,9}:\/\/\S*/g

/** A variable, a template action or a wildcard. */
const COMPUTED = /\$?\{\{[^{}]{0,200}\}\}|\$\{[^{}]{0,200}\}|\$\([^()]{0,200}\)|\$\w+|%\w+%?|[?*]/g

/** Returns the chart's name in "packages/shop-1.2.0.tgz", or in "shop-*.tgz". It is "" if the name is computed. */
export const chartNameOfArchive = (path: string): string =>
  fileNameOfPath(path).replace(/-?[*\ue000\ue010].*|-v?\d+\.\d.*|\.tgz$/s, '')

/** Lists how the names of the archives in a text start. They have no version, so that a diff has the earlier one too. */
export function listArchivePrefixes(text: string): string[] {
  if (!text.includes('.tgz')) return []
  const prefixes = text
    .split('\n')
    .filter(line => line.includes('.tgz') && !INDEX_ITEM.test(line))
    .flatMap(
      line =>
        line
          .replace(URL, '')
          .replace(COMPUTED, '*')
          .match(/[\w.+*-]+/g) ?? [],
    )
    .filter(word => word.endsWith('.tgz'))
    .map(word => chartNameOfArchive(word).replace(/-v?[\d.]*$/, ''))
  const mayInstall = /helm|chart/i.test(text)
  return [...new Set(prefixes)].filter(prefix => prefix !== '' || mayInstall)
}

export const hasArchivePrefix = (path: string, prefixes: readonly string[]): boolean =>
  prefixes.some(prefix => fileNameOfPath(path).startsWith(prefix))
