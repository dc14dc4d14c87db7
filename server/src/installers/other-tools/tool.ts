import type { Span } from '../../yaml/tree.ts'

/** A tool whose values are not evaluated. Whichrule only finds the charts that it installs, and the keys that it sets. */
export interface UnevaluatedTool {
  name: string
  /** The files that can be of this tool. The name is tested first, so that other files are never read. */
  fileName: Pick<RegExp, 'test'>
  words: RegExp
  /** Where its relative paths start: in the folder of its file, or in the repository's root. The first match counts. */
  bases: readonly ('folder' | 'root')[]
  listReleases(text: string): WrittenRelease[]
}

/** A release as its file writes it. A text has `PLACEHOLDER` for each part that is computed. */
export interface WrittenRelease {
  span: Span
  /** The text of its settings. */
  text: string
  chart: string
  name: string | undefined
  namespace: string | undefined
  valuesFiles: readonly string[]
  /** The keys that it sets apart from these files. One with a placeholder can be any key. */
  keys: readonly string[]
}
