/** Work that can pause after each step, so that the language server can answer other requests or cancel it. */
export type Task<T> = Generator<undefined, T, void>

/** Runs all steps without pausing. */
export function runSync<T>(steps: Task<T>): T {
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
  }
}

/** For a value that is known already. */
export function* taskOf<T>(value: T): Task<T> {
  yield
  return value
}

/** `flatMap`, a step for each item. */
export function* flatMapTask<T, U>(items: Iterable<T>, work: (item: T) => readonly U[]): Task<U[]> {
  const found: U[] = []
  for (const item of items) {
    for (const one of work(item)) found.push(one)
    yield
  }
  return found
}

/** `map` for work that has steps of its own. */
export function* mapTask<T, U>(items: Iterable<T>, work: (item: T) => Task<U>): Task<U[]> {
  const found: U[] = []
  for (const item of items) {
    found.push(yield* work(item))
    yield
  }
  return found
}

/** Does the work once for all callers. If one is canceled, the next one continues where it stopped. */
export function onceTask<T>(start: () => Task<T>): () => Task<T> {
  let steps: Task<T> | undefined
  let last: ReturnType<Task<T>['next']> | undefined
  return function* () {
    while (!last?.done) {
      // After an exception, the next caller starts again.
      const running = steps ?? start()
      steps = undefined
      last = running.next()
      steps = running
      yield
    }
    return last.value
  }
}
