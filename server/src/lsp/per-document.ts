import type { CheckOptions } from '../api/problem.ts'
import type { Range } from '../api/text.ts'
import { onceTask, runSync, type Task } from '../base/task.ts'
import type { FindOld } from '../workspace/baseline.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../yaml/document.ts'
import type { Converter } from './convert.ts'

/** A document that is checked as if it were the whole file. Positions count from its own first line. */
export interface StandaloneDocument<Look, T = unknown> {
  uri: string
  at: StreamDocument
  stream: YamlStream
  fileContext: Look
  /** A range in the client's characters. */
  toClient(range: Range): Range
  /** The last result for the document, whatever its context. */
  before?: T | undefined
}

/** Computes a value once for each document, wherever it moves and however often the rest of the file changes. */
export interface PerDocument<T, Look = CheckOptions> {
  of(uri: string, at: StreamDocument, fileContext: Look): T
}

export interface Results<T, Look> extends PerDocument<T, Look> {
  /** The earlier result, if it is still valid. */
  known(document: YamlDocument, fileContext: Look): T | undefined
  /** `of`, with pauses. Others that ask for the same result meanwhile continue the same work. */
  asTask(uri: string, at: StreamDocument, fileContext: Look): Task<T>
  /** The earlier result, even if other documents have changed since. */
  lately(document: YamlDocument, fileContext: Look): T | undefined
}

/** The parts of a context that all results depend on. The same objects, or equal values, have the same result. */
export interface DependsOn {
  options: CheckOptions
  old?: FindOld | undefined
  layout?: unknown
}

export function cachePerDocument<T, Look extends DependsOn>(
  converter: Converter,
  workOut: (alone: StandaloneDocument<Look, T>) => Task<T>,
  /** Whether everything else that the value depends on is still the same. */
  isValid: (value: T, fileContext: Look, document: YamlDocument) => boolean = () => true,
): Results<T, Look> {
  const results = new WeakMap<YamlDocument, DependsOn & { value: T }>()
  const begun = new WeakMap<YamlDocument, { fileContext: Look; steps: () => Task<T> }>()
  const isSame = (a: DependsOn | undefined, b: DependsOn) =>
    a?.options === b.options && a.old === b.old && a.layout === b.layout
  const lately = (document: YamlDocument, fileContext: Look) => {
    const result = results.get(document)
    return isSame(result, fileContext) ? result?.value : undefined
  }
  const known = (document: YamlDocument, fileContext: Look) => {
    const value = lately(document, fileContext)
    return value !== undefined && isValid(value, fileContext, document) ? value : undefined
  }
  function begin(uri: string, { document, index }: StreamDocument, fileContext: Look) {
    const before = results.get(document)?.value
    const at = { document, index, offset: 0, line: 0 }
    const stream = { documents: [at] }
    const toClient = (range: Range) => converter.toClient(stream, range)
    return { fileContext, steps: onceTask(() => workOut({ uri, at, stream, fileContext, before, toClient })) }
  }
  function* asTask(uri: string, at: StreamDocument, fileContext: Look): Task<T> {
    const { document } = at
    for (;;) {
      const fresh = known(document, fileContext)
      if (fresh !== undefined) return fresh
      const earlier = begun.get(document)
      const work = earlier && isSame(earlier.fileContext, fileContext) ? earlier : begin(uri, at, fileContext)
      begun.set(document, work)
      // A caller keeps its work if one with another context begins. Otherwise they would restart each other forever.
      const value = yield* work.steps()
      if (begun.get(document) === work) {
        begun.delete(document)
        const { options, old, layout } = work.fileContext
        results.set(document, { options, old, layout, value })
      }
      if (work.fileContext === fileContext) return value
    }
  }
  return { known, lately, asTask, of: (...asked) => runSync(asTask(...asked)) }
}

/** For results that only depend on the document and the settings. */
export function cachePerDocumentSettings<T>(
  converter: Converter,
  workOut: (alone: StandaloneDocument<CheckOptions>) => T,
): PerDocument<T> {
  const results = cachePerDocument<T, DependsOn>(converter, function* (alone) {
    yield
    return workOut({ ...alone, fileContext: alone.fileContext.options })
  })
  return { of: (uri, at, options) => results.of(uri, at, { options }) }
}
