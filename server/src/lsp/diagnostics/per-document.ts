import type { CheckOptions } from '../../api/problem.ts'
import type { Range } from '../../api/text.ts'
import { onceTask, runSync, type Task } from '../../base/task.ts'
import type { FindOld } from '../../workspace/baseline.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../../yaml/document.ts'
import type { Converter } from '../connection/convert.ts'

/** A document that is treated as if it were the whole file. Positions count from its own first line. */
export interface StandaloneDocument<Context, T = unknown> {
  uri: string
  streamDocument: StreamDocument
  stream: YamlStream
  fileContext: Context
  /** Converts a range to the client's characters. */
  toClient(range: Range): Range
  /** The last result for the document, also if it was computed in another context. */
  previousResult?: T | undefined
}

/** Computes a value once for each document, wherever it moves and however often the rest of the file changes. */
export interface PerDocument<T, Context = CheckOptions> {
  get(uri: string, streamDocument: StreamDocument, fileContext: Context): T
}

export interface DocumentCache<T, Context> extends PerDocument<T, Context> {
  /** Returns the cached result if it is still valid, and computes nothing. */
  getIfValid(document: YamlDocument, fileContext: Context): T | undefined
  /** Like `get`, but with pauses. Callers that ask for the same result meanwhile share the work. */
  getTask(uri: string, streamDocument: StreamDocument, fileContext: Context): Task<T>
}

/** The parts of a context that all results depend on. They are compared by identity. */
interface CacheKey {
  options: CheckOptions
  old?: FindOld | undefined
  layout?: unknown
}

const isSameKey = (a: CacheKey | undefined, b: CacheKey): boolean =>
  a?.options === b.options && a.old === b.old && a.layout === b.layout

/** A result can keep this function. Made inside the cache, it would also keep the previous result and its snapshot. */
function createRangeConverter(converter: Converter, stream: YamlStream): (range: Range) => Range {
  return range => converter.toClient(stream, range)
}

/**
 * Creates a cache with one result of `compute` for each YAML document. A result is reused while the `CacheKey` is the
 * same and `isValid` accepts it.
 */
export function cachePerDocument<T, Context extends CacheKey>(
  converter: Converter,
  compute: (standalone: StandaloneDocument<Context, T>) => Task<T>,
  /** Whether everything else that the value depends on is still the same. */
  isValid: (value: T, fileContext: Context, document: YamlDocument) => boolean = () => true,
): DocumentCache<T, Context> {
  const results = new WeakMap<YamlDocument, CacheKey & { value: T }>()
  // The reference is weak, because canceled work that no caller resumes would keep its snapshot.
  const runningWork = new WeakMap<YamlDocument, WeakRef<{ fileContext: Context; steps: () => Task<T> }>>()

  function getIfValid(document: YamlDocument, fileContext: Context): T | undefined {
    const result = results.get(document)
    const value = isSameKey(result, fileContext) ? result?.value : undefined
    return value !== undefined && isValid(value, fileContext, document) ? value : undefined
  }

  function joinOrStartWork(uri: string, { document, index }: StreamDocument, fileContext: Context) {
    const existingWork = runningWork.get(document)?.deref()
    if (existingWork && isSameKey(existingWork.fileContext, fileContext)) return existingWork
    const previousResult = results.get(document)?.value
    const streamDocument = { document, index, offset: 0, line: 0 }
    const stream = { documents: [streamDocument] }
    const toClient = createRangeConverter(converter, stream)
    const steps = onceTask(() => compute({ uri, streamDocument, stream, fileContext, previousResult, toClient }))
    const work = { fileContext, steps }
    runningWork.set(document, new WeakRef(work))
    return work
  }

  function* getTask(uri: string, streamDocument: StreamDocument, fileContext: Context): Task<T> {
    const { document } = streamDocument
    for (;;) {
      const cached = getIfValid(document, fileContext)
      if (cached !== undefined) return cached
      const work = joinOrStartWork(uri, streamDocument, fileContext)
      // A caller finishes its work even if a caller with another context starts. Otherwise they would restart each
      // other forever. Only the work that started last is cached.
      const value = yield* work.steps()
      if (runningWork.get(document)?.deref() === work) {
        runningWork.delete(document)
        const { options, old, layout } = work.fileContext
        results.set(document, { options, old, layout, value })
      }
      // The work of another caller may have seen older related files, so the next round validates its result.
      if (work.fileContext === fileContext) return value
    }
  }

  return { getIfValid, getTask, get: (...args) => runSync(getTask(...args)) }
}

/** Caches results that only depend on the document and the settings, and not on other files. */
export function cachePerDocumentSettings<T>(
  converter: Converter,
  compute: (standalone: StandaloneDocument<CheckOptions>) => T,
): PerDocument<T> {
  const cache = cachePerDocument<T, CacheKey>(converter, function* (standalone) {
    yield
    return compute({ ...standalone, fileContext: standalone.fileContext.options })
  })
  return { get: (uri, streamDocument, options) => cache.get(uri, streamDocument, { options }) }
}
