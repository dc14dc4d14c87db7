import { test } from 'vitest'
import { hasLinks, listCases, runCase } from '../../cli/run-case.ts'
import { IS_WINDOWS, POSIX_ADVICE } from '../../setup/posix-tests.ts'
import { runIn } from './in-process.ts'

for (const id of listCases())
  test(id, ({ skip }) => {
    skip(IS_WINDOWS && hasLinks(id), POSIX_ADVICE)
    return runCase(id, runIn)
  })
