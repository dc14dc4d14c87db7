import { eventually } from '../../../support/eventually.ts'
import { repeatedLine } from '../suite/lines.ts'

/**
 * Repeats a gesture until the check of its effect passes, and prints that it did, because a lost gesture can be a fault
 * of the extension. Use `eventually` for a check that only reads. It also works in the extension host.
 */
export const repeatGesture = <T>(name: string, attempt: () => Promise<T>): Promise<T> =>
  reportRepeats(name, attempt, eventually)

/** Lets `retry` call `attempt`. After more than one call, prints their number and the reason for the first failure. */
export async function reportRepeats<T>(
  name: string,
  attempt: () => Promise<T>,
  retry: (attempt: () => Promise<T>) => Promise<T>,
): Promise<T> {
  let attempts = 0
  let firstError: unknown
  try {
    return await retry(() => {
      attempts++
      return attempt().catch(error => {
        firstError ??= error
        throw error
      })
    })
  } finally {
    if (attempts > 1) console.log(repeatedLine(name, attempts, firstError))
  }
}
