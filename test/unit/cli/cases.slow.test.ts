/** The cases that take several seconds, or run the built program in a shell. */
import { test } from 'vitest'
import { isHostileCase, isSlowCase, listCases } from '../../support/cli/case-file.ts'
import { runCase } from '../../support/cli/run-case.ts'
import { skipIfUnsupported } from './skip-case.ts'

for (const id of listCases().filter(id => isSlowCase(id) && !isHostileCase(id)))
  test(id, context => {
    skipIfUnsupported(id, context)
    return runCase(id)
  })
