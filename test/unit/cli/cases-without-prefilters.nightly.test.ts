/** Each case has its recorded output also if the prefilters are disabled. */
import { test } from 'vitest'
import { loadCliWithoutPrefilters } from '../../setup/without-prefilters.ts'
import { isHostileCase, listCases, readCase } from '../../support/cli/case-file.ts'
import { compareCase, hasShellCommand, runStep } from '../../support/cli/run-case.ts'
import { skipIfUnsupported } from './skip-case.ts'

const cliWithoutPrefilters = await loadCliWithoutPrefilters()

for (const id of listCases().filter(id => !isHostileCase(id) && !readCase(id).steps.some(hasShellCommand)))
  test(id, context => {
    skipIfUnsupported(id, context)
    return compareCase(id, (repository, step) => runStep(repository, step, cliWithoutPrefilters))
  })
