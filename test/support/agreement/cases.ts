/** The inputs of test/cases/commands, for properties that must hold for any files. The commands of a case are not run. */
import { type Case, isHostileCase, listCases, readCase, type Step } from '../cli/case-file.ts'
import { unpackCase } from '../cli/case-folder.ts'
import { folderWith } from '../cli/in-process.ts'
import type { Versions } from './changes.ts'

/** Cases with very large or hostile input are left out. */
const listOrdinaryCases = (isWanted: (testCase: Case) => boolean): string[] =>
  listCases().filter(id => {
    if (isHostileCase(id)) return false
    const testCase = readCase(id)
    return testCase.setup.expanded.length === 0 && isWanted(testCase)
  })

/** Lists the cases in which a file matches `pattern`. */
export const listCasesWith = (pattern: RegExp): string[] =>
  listOrdinaryCases(({ files, changedFiles }) =>
    [...files.values(), ...changedFiles.values()].some(content => pattern.test(content.toString())),
  )

/** Lists the cases with changed files, unless their recording already shows that a `diff` of all files reports something. */
export const listCasesWithChanges = (): string[] =>
  listOrdinaryCases(
    ({ setup, changedFiles, steps }) => changedFiles.size + setup.deleted.length > 0 && !reportsChange(steps[0]),
  )

const reportsChange = (step: Step | undefined): boolean =>
  step !== undefined &&
  /^whichrule diff( --fail-on \S+| --verbose)*$/.test(step.command) &&
  !/^No change/m.test(step.recordedStdout)

/** Writes the files that the first command of a case sees, without a commit. The folder is deleted after the test. */
export const unpackInput = (id: string): string => unpackCase({ ...readCase(id), steps: [] }, folderWith({}))

/** Writes the files of a case before and after its changes. */
export function unpackVersions(id: string): Versions {
  const { setup, ...rest } = readCase(id)
  const unchanged = { ...rest, setup: { ...setup, deleted: [] }, changedFiles: new Map(), steps: [] }
  return { before: unpackCase(unchanged, folderWith({})), after: unpackInput(id) }
}
