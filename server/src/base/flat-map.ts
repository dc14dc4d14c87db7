/** `Array.prototype.flatMap` for work after each key on all files or objects. V8's takes several times as long as a loop. */
export function flatMap<T, U>(items: Iterable<T>, work: (item: T) => readonly U[]): U[] {
  const results: U[] = []
  for (const item of items) for (const result of work(item)) results.push(result)
  return results
}
