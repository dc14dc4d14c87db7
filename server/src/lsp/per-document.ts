import type { CheckOptions } from '../api/problem.ts'
import type { Range } from '../api/text.ts'
import { finish, onceInSteps, type Steps } from '../base/task.ts'
import type { FindOld } from '../workspace/baseline.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../yaml/document.ts'
import type { Converter } from './convert.ts'

/** A document that is checked as if it were the whole file. Positions count from its own first line. */
export interface StandaloneDocument<Look, T = unknown> {
  uri: string
  at: StreamDocument
  stream: YamlStream
  look: Look
  /** A range in the client's characters. */
  toClient(range: Range): Range
  /** The last result for the document, whatever its context. */
  before?: T | undefined
}

/** Computes a value once for each document, wherever it moves and however often the rest of the file changes. */
export interface PerDocument<T, Look = CheckOptions> {
  of(uri: string, at: StreamDocument, look: Look): T
}

export interface Results<T, Look> extends PerDocument<T, Look> {
  /** The earlier result, if it is still valid. */
  known(document: YamlDocument, look: Look): T | undefined
  /** `of`, with pauses. Others that ask for the same result meanwhile continue the same work. */
  inSteps(uri: string, at: StreamDocument, look: Look): Steps<T>
  /** The earlier result, even if other documents have changed since. */
  lately(document: YamlDocument, look: Look): T | undefined
}

/** The parts of a context that all results depend on. The same objects, or equal values, have the same result. */
export interface DependsOn {
  options: CheckOptions
  old?: FindOld | undefined
  use?: string | undefined
}

export function perDocument<T, Look extends DependsOn>(
  converter: Converter,
  workOut: (alone: StandaloneDocument<Look, T>) => Steps<T>,
  /** Whether everything else that the value depends on is still the same. */
  isValid: (value: T, look: Look, document: YamlDocument) => boolean = () => true,
): Results<T, Look> {
  const results = new WeakMap<YamlDocument, DependsOn & { value: T }>()
  const begun = new WeakMap<YamlDocument, { look: Look; steps: () => Steps<T> }>()
  const isSame = (a: DependsOn | undefined, b: DependsOn) =>
    a?.options === b.options && a.old === b.old && a.use === b.use
  const lately = (document: YamlDocument, look: Look) => {
    const result = results.get(document)
    return isSame(result, look) ? result?.value : undefined
  }
  const known = (document: YamlDocument, look: Look) => {
    const value = lately(document, look)
    return value !== undefined && isValid(value, look, document) ? value : undefined
  }
  function begin(uri: string, { document, index }: StreamDocument, look: Look) {
    const before = results.get(document)?.value
    const at = { document, index, offset: 0, line: 0 }
    const stream = { documents: [at] }
    const toClient = (range: Range) => converter.toClient(stream, range)
    return { look, steps: onceInSteps(() => workOut({ uri, at, stream, look, before, toClient })) }
  }
  function* inSteps(uri: string, at: StreamDocument, look: Look): Steps<T> {
    const { document } = at
    for (;;) {
      const fresh = known(document, look)
      if (fresh !== undefined) return fresh
      const earlier = begun.get(document)
      const work = earlier && isSame(earlier.look, look) ? earlier : begin(uri, at, look)
      begun.set(document, work)
      // A caller keeps its work if one with another context begins. Otherwise they would restart each other forever.
      const value = yield* work.steps()
      if (begun.get(document) === work) {
        begun.delete(document)
        const { options, old, use } = work.look
        results.set(document, { options, old, use, value })
      }
      if (work.look === look) return value
    }
  }
  return { known, lately, inSteps, of: (...asked) => finish(inSteps(...asked)) }
}

/** For results that only depend on the document and the settings. */
export function perSettings<T>(
  converter: Converter,
  workOut: (alone: StandaloneDocument<CheckOptions>) => T,
): PerDocument<T> {
  const results = perDocument<T, DependsOn>(converter, function* (alone) {
    yield
    return workOut({ ...alone, look: alone.look.options })
  })
  return { of: (uri, at, options) => results.of(uri, at, { options }) }
}
