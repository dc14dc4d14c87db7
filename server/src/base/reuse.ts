/**
 * Returns the cached value for a key if that value was computed from the same inputs. Inputs are compared by identity.
 */
export type Reuse = <T>(key: string, inputs: readonly unknown[], make: () => T) => T

/** Creates a cache whose values survive an edit as long as their inputs are unchanged. */
export function createReuse(): Reuse {
  const entryByKey = new Map<string, { inputs: readonly unknown[]; value: unknown }>()
  return <T>(key: string, inputs: readonly unknown[], make: () => T): T => {
    const cachedEntry = entryByKey.get(key)
    const isSame =
      cachedEntry?.inputs.length === inputs.length && cachedEntry.inputs.every((input, i) => input === inputs[i])
    if (isSame) return cachedEntry.value as T
    const value = make()
    entryByKey.set(key, { inputs, value })
    return value
  }
}
