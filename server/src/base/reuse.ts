/** Returns the last value with this key if it was made from the same inputs, which are compared by identity. */
export type Reuse = <T>(key: string, inputs: readonly unknown[], make: () => T) => T

/** Creates a cache whose values survive an edit as long as their inputs are unchanged. */
export function createReuse(): Reuse {
  const last = new Map<string, { inputs: readonly unknown[]; value: unknown }>()
  return <T>(key: string, inputs: readonly unknown[], make: () => T): T => {
    const known = last.get(key)
    const isSame = known?.inputs.length === inputs.length && known.inputs.every((input, i) => input === inputs[i])
    if (isSame) return known.value as T
    const value = make()
    last.set(key, { inputs, value })
    return value
  }
}
