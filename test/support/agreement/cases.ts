/** The inputs of test/cases/commands, for properties that must hold for any files. The commands of a case are not run. */
import { isHostileCase, listCases, readCase } from '../cli/case-file.ts'
import { unpackCase } from '../cli/case-folder.ts'
import { folderWith } from '../cli/in-process.ts'

/** Lists the cases in which a file matches `pattern`. Cases with very large or hostile input are left out. */
export function listCasesWith(pattern: RegExp): string[] {
  return listCases().filter(id => {
    if (isHostileCase(id)) return false
    const { setup, files, changedFiles } = readCase(id)
    const contents = [...files.values(), ...changedFiles.values()]
    return setup.expanded.length === 0 && contents.some(content => pattern.test(content.toString()))
  })
}

/** Writes the files that the first command of a case sees, without a commit. The folder is deleted after the test. */
export const unpackInput = (id: string): string => unpackCase({ ...readCase(id), steps: [] }, folderWith({}))
