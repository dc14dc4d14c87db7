/** A value like the example that represents all those that no rule lists, even if a rule lists the example. */
export function unlisted(example: string, listed: readonly string[]): string {
  const taken = new Set(listed)
  let value = example
  for (let number = 2; taken.has(value); number++) value = `${example}${number}`
  return value
}
