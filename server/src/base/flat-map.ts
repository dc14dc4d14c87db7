/**
 * A faster `Array.prototype.flatMap` for code that visits all files or objects on each keystroke. V8's is several times
 * slower than a loop.
 */
export function flatMap<T, U>(items: Iterable<T>, work: (item: T) => readonly U[]): U[] {
  const results: U[] = []
  for (const item of items) for (const result of work(item)) results.push(result)
  return results
}
