import { capitalize } from '../../base/wording.ts'

/** The message placeholders that name where objects were searched: in files or in a live cluster. */
export type SourceWords = {
  /** "these files", "the cluster" */
  source: string
  /** The same, at the start of a sentence. */
  Source: string
  /** The verb that agrees with it. */
  has: 'has' | 'have'
}

export const FILES_WORDS: SourceWords = { source: 'these files', Source: 'These files', has: 'have' }

/** `source`: "the cluster", or a part of it. */
export const createClusterWords = (source: string): SourceWords => ({ source, Source: capitalize(source), has: 'has' })
