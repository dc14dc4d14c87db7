import { AssertionError } from 'node:assert/strict'
import { CHECKS } from './checks.ts'
import type { Input } from './input.ts'

export interface Failure {
  check: string
  /** A key for deduplicating failures that probably have the same cause. */
  reason: string
  message: string
}

/** Runs a check on an input, and returns its failure, or undefined if it passes. */
export async function failureOf(check: string, input: Input): Promise<Failure | undefined> {
  try {
    await CHECKS[check]?.(input)
    return undefined
  } catch (error) {
    const { message, stack = '' } = error instanceof Error ? error : new Error(String(error))
    const [firstLine = ''] = message.split('\n')
    const place = error instanceof AssertionError ? '' : (/server\/src\/\S+:\d+/.exec(stack)?.[0] ?? '')
    return {
      check,
      reason: `${check}: ${firstLine.replace(/"[^"]*"/g, '"…"').replace(/\d+/g, 'N')} ${place}`.trim(),
      message,
    }
  }
}

/** Tries every check; `took` is called with the milliseconds of each. */
export async function failuresOf(
  input: Input,
  took: (check: string, ms: number) => void = () => {},
): Promise<Failure[]> {
  const failures: Failure[] = []
  for (const check of Object.keys(CHECKS)) {
    const begun = performance.now()
    const failure = await failureOf(check, input)
    took(check, performance.now() - begun)
    if (failure) failures.push(failure)
  }
  return failures
}
