/** Each case meets its expectations. */
import { test } from 'vitest'
import { IS_WINDOWS, POSIX_ADVICE } from '../../setup/posix-tests.ts'
import { runIn } from '../../support/cli/in-process.ts'
import { hasLinks, listCases, runCase } from '../../support/cli/run-case.ts'

/** Each takes several seconds, so they only run in cases-without-prefilters.test.ts. */
const GIANT_CASES = ['diff/size-limits/huge-rule-with-many-subjects', 'targets/hostile-input/thousands-of-releases']

for (const id of listCases().filter(id => !GIANT_CASES.includes(id)))
  test(id, ({ skip }) => {
    skip(IS_WINDOWS && hasLinks(id), POSIX_ADVICE)
    return runCase(id, ({ repository }, args) => runIn(repository, args))
  })
