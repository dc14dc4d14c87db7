import type { CheckOptions } from '../api/problem.ts'
import { acceptedBaseline, type FindOld } from '../workspace/baseline.ts'

/** The versions of files before the current changes, such as in the last commit, if the client sends them. */
export interface Baselines {
  /** undefined: the file has no earlier version, or it is unknown. */
  put(uri: string, text: string | undefined): void
  textOf(uri: string): string | undefined
  /** The same object while the file and the options stay the same. */
  find(uri: string, options: CheckOptions): FindOld | undefined
}

interface Before {
  text: string
  opened?: { options: CheckOptions; find: FindOld }
}

export function createBaselines(): Baselines {
  const known = new Map<string, Before>()
  return {
    put(uri, text) {
      if (text === undefined) known.delete(uri)
      else if (known.get(uri)?.text !== text) known.set(uri, { text })
    },
    textOf: uri => known.get(uri)?.text,
    find(uri, options) {
      const before = known.get(uri)
      if (!before) return undefined
      if (before.opened?.options !== options) {
        before.opened = { options, find: acceptedBaseline([{ uri, text: before.text }], options) }
      }
      return before.opened.find
    },
  }
}
