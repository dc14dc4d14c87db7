import type { PhaseProgress } from './progress.ts'

/**
 * Work that can pause after each step, so that the language server can answer other requests or cancel it. A step can
 * report its progress.
 */
export type Task<T> = Generator<PhaseProgress | undefined, T, void>

/** Runs all steps without pausing. */
export function runSync<T>(steps: Task<T>): T {
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
  }
}

/** Wraps a known value as a task, like `Promise.resolve`. */
export function* completedTask<T>(value: T): Task<T> {
  yield
  return value
}

/** `flatMap`, a step for each item. */
export function* flatMapTask<T, U>(items: Iterable<T>, work: (item: T) => readonly U[]): Task<U[]> {
  const results: U[] = []
  for (const item of items) {
    for (const result of work(item)) results.push(result)
    yield
  }
  return results
}

/** `map` for work that has steps of its own. */
export function* mapTask<T, U>(items: Iterable<T>, work: (item: T) => Task<U>): Task<U[]> {
  const results: U[] = []
  for (const item of items) {
    results.push(yield* work(item))
    yield
  }
  return results
}

/** Like `mapTask`, for work that returns lists. */
export function* concatTask<T, U>(items: Iterable<T>, work: (item: T) => Task<readonly U[]>): Task<U[]> {
  return (yield* mapTask(items, work)).flat()
}

/** `mapTask` that reports its progress. The last report has `done === total`, and ends the phase. */
export function* mapPhase<T, U>(phase: string, items: readonly T[], work: (item: T) => Task<U>): Task<U[]> {
  const results: U[] = []
  const total = items.length
  for (const [done, item] of items.entries()) {
    yield { phase, done, total }
    results.push(yield* work(item))
  }
  yield { phase, done: total, total }
  return results
}

/**
 * Memoizes a task for all callers. If a caller is canceled, the next caller resumes the work. As in `once`, only the
 * result is kept.
 */
export function onceTask<T>(start: () => Task<T>): () => Task<T> {
  let state: { start(): Task<T>; suspendedTask?: Task<T> | undefined } | { value: T } = { start }
  return function* () {
    while ('start' in state) {
      const work = state
      // After an exception, the next caller starts again.
      const runningTask = work.suspendedTask ?? work.start()
      work.suspendedTask = undefined
      const step = runningTask.next()
      if (step.done) state = { value: step.value }
      else work.suspendedTask = runningTask
      yield step.done ? undefined : step.value
    }
    return state.value
  }
}
