import type { Reporter, TestModule, TestRunEndReason } from 'vitest/node'
import { POSIX_ADVICE, UNSUPPORTED_TESTS } from './posix-tests.ts'

/**
 * Prints the tests that cannot run on this machine, the seed if it varies, "N skipped", and "N passed, N failed" as the last line. A file or hook that fails, and an error outside of a test,
 * count as failed.
 */
export default class Summary implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[], reason: TestRunEndReason): void {
    const count = (state: 'passed' | 'failed' | 'skipped') =>
      modules.flatMap(({ children }) => [...children.allTests(state)]).length
    const suites = modules.flatMap(module => [module, ...module.children.allSuites()])
    const failed = count('failed') + suites.filter(suite => suite.errors().length > 0).length + errors.length
    // A misspelled name after -t skips all tests, which must not look like success.
    if (count('passed') === 0) process.exitCode = 1
    const thorough = modules.map(({ project }) => project.getProvidedContext()).find(({ isThorough }) => isThorough)
    if (thorough) process.stdout.write(`To repeat the random inputs, set WHICHRULE_TEST_SEED=${thorough.seed}\n`)
    for (const line of describeNotRun(modules)) process.stdout.write(`Not run: ${line}\n`)
    process.stdout.write(`${count('skipped')} skipped\n`)
    process.stdout.write(`${count('passed')} passed, ${Math.max(failed, reason === 'passed' ? 0 : 1)} failed\n`)
  }
}

/** Names the tests that were skipped with a note, and the files that this system cannot run. */
function describeNotRun(modules: readonly TestModule[]): string[] {
  const tests = modules.flatMap(({ children }) => [...children.allTests('skipped')])
  const skipped = tests.flatMap(test => {
    const result = test.result()
    if (result.state !== 'skipped' || !result.note) return []
    return `${test.module.relativeModuleId}: ${test.fullName}\n  ${result.note}`
  })
  return UNSUPPORTED_TESTS.length > 0 ? [...skipped, [...UNSUPPORTED_TESTS, POSIX_ADVICE].join('\n  ')] : skipped
}
