/** Each case, also a giant one, meets its expectations, and has the same result without prefilters. */
import { expect, test } from 'vitest'
import { IS_WINDOWS, POSIX_ADVICE } from '../../setup/posix-tests.ts'
import { loadCliWithoutPrefilters } from '../../setup/without-prefilters.ts'
import { type CaseFolder, readTexts, restoreTexts } from '../../support/cli/case-folder.ts'
import { runIn } from '../../support/cli/in-process.ts'
import { type CommandResult, hasLinks, listCases, runCase } from '../../support/cli/run-case.ts'

const cliWithoutPrefilters = await loadCliWithoutPrefilters()

/** Runs a command without and with prefilters on the same files, and compares the results. The second run's edits stay. */
async function runBothWays(folder: CaseFolder, args: string[]): Promise<CommandResult> {
  const textsBefore = readTexts(folder)
  const exhaustive = await runIn(folder.repository, args, { run: cliWithoutPrefilters })
  const exhaustiveTexts = readTexts(folder)
  restoreTexts(folder, textsBefore, exhaustiveTexts)
  const result = await runIn(folder.repository, args)
  expect(
    { ...result, files: readTexts(folder) },
    `a prefilter changes the result of whichrule ${args.join(' ')}`,
  ).toEqual({ ...exhaustive, files: exhaustiveTexts })
  return result
}

for (const id of listCases())
  test(id, ({ skip }) => {
    skip(IS_WINDOWS && hasLinks(id), POSIX_ADVICE)
    return runCase(id, runBothWays)
  })
