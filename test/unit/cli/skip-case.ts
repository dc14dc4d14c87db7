import type { TestContext } from 'vitest'
import { IS_WINDOWS, POSIX_ADVICE } from '../../setup/posix-tests.ts'
import { readCase } from '../../support/cli/case-file.ts'
import { hasShellCommand } from '../../support/cli/run-case.ts'

/** The characters that a file name cannot have on Windows. */
const INVALID_ON_WINDOWS = /[<>:"|?*]/

/** Skips a case that cannot run on this system. */
export function skipIfUnsupported(id: string, { skip }: TestContext): void {
  if (!IS_WINDOWS) return
  const { steps, files } = readCase(id)
  skip(steps.some(hasShellCommand) || [...files.keys()].some(path => INVALID_ON_WINDOWS.test(path)), POSIX_ADVICE)
}
