/** Caches the results of a function, because the same strings appear many times in policies with thousands of rules. */
export function memoize<Question, Answer>(ask: (question: Question) => Answer): (question: Question) => Answer {
  const answers = new Map<Question, Answer>()
  return question => {
    const known = answers.get(question)
    if (known !== undefined || answers.has(question)) return known as Answer
    const answer = ask(question)
    answers.set(question, answer)
    return answer
  }
}

/** The same for any number of different questions: only the last results are kept. Most requests name up to three namespaces. */
export function memoizeLast<Answer>(ask: (question: string) => Answer, kept = 4): (question: string) => Answer {
  const answers = new Map<string, Answer>()
  return question => {
    const answer = answers.get(question) ?? ask(question)
    answers.delete(question)
    answers.set(question, answer)
    if (answers.size > kept) answers.delete(answers.keys().next().value as string)
    return answer
  }
}

/** The same for objects, whose results are forgotten together with them. */
export function memoizeByObject<Question extends object, Answer>(
  ask: (question: Question) => Answer,
): (question: Question) => Answer {
  const answers = new WeakMap<Question, { answer: Answer }>()
  return question => {
    const known = answers.get(question)
    if (known) return known.answer
    const answer = ask(question)
    answers.set(question, { answer })
    return answer
  }
}

/** The result of `make`, computed on first use. */
export function once<T>(make: () => T): () => T {
  let made: { value: T } | undefined
  return () => {
    made ??= { value: make() }
    return made.value
  }
}

/** Computes each value from a subject once. The functions must not depend on anything else. */
export function createMemo<Subject extends unknown[]>(...subject: Subject): <T>(work: (...subject: Subject) => T) => T {
  let known: Map<unknown, unknown> | undefined
  return <T>(work: (...subject: Subject) => T): T => {
    known ??= new Map()
    if (!known.has(work)) known.set(work, work(...subject))
    return known.get(work) as T
  }
}
