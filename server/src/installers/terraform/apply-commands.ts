/** Finds out whether scripts and pipelines only apply a root module with a named tfvars file. */

import { fileNameOfPath, isScriptFileName, toTypedPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { blankCommentLines, splitLogicalLines } from '../unevaluated-text.ts'
import type { Module } from './modules.ts'
import { canScriptBeFor } from './outside-variables.ts'

/** A command that reads variables: plan, or apply without a saved plan. */
export interface ApplyCommand {
  /** The last step of -chdir, if that is a literal name. */
  folderName: string | undefined
  /** The arguments of -var-file. */
  variablesPaths: readonly string[]
}

/** The program can be a variable, such as $(TERRAFORM). */
const COMMAND =
  /(?:\b(?:terraform|tofu|terragrunt)|\$[({]?(?:terraform|tofu|tf)\w{0,20}[)}]?)["']? +(?:-chdir=(\S{1,500}) +)?(?:run(?:-all)? +)?(plan|apply)(?![\w-])([^;&|]*)/gi

/** A flag that directly follows other text is optional, as in ${ENV:+-var-file=…}. */
const VAR_FILE = /\s["']?--?var-file[= ]+["']?([^\s"']+)/g

const isSavedPlan = (word: string): boolean => /^[^=-][^=]*$/.test(word) && /plan/i.test(word)

const STEP_TITLE = /^[ \t-]*(?:name|displayName|description):.*/gm

const readCommands = memoizeByObject((file: ChartFile): ApplyCommand[] => {
  const isScript = isScriptFileName(toTypedPath(file)) || /\.ya?ml$|(?:^|\/)package\.json$/.test(file.path)
  if (!isScript || !/terraform|terragrunt|tofu/i.test(file.text())) return []
  const lines = splitLogicalLines(blankCommentLines(file.text()).replace(STEP_TITLE, ''))
  const matches = lines.flatMap(line => [...line.matchAll(COMMAND)])
  return matches
    .filter(([, , verb, rest = '']) => verb === 'plan' || !rest.split(/\s+/).some(isSavedPlan))
    .map(([, folder = '', , rest = '']) => ({
      folderName: /(?:^|\/)["']?(\w[\w.-]*)\/?["']?$/.exec(folder)?.[1],
      variablesPaths: Array.from(rest.matchAll(VAR_FILE), ([, path = '']) => path),
    }))
})

/** Returns a function that lists the commands which can be for a root module. */
export function findApplyCommands(files: readonly ChartFile[], root: string): (module: Module) => ApplyCommand[] {
  const scripts = files.filter(file => readCommands(file).length > 0)
  return module =>
    scripts
      .filter(file => canScriptBeFor(file, module, root))
      .flatMap(readCommands)
      .filter(({ folderName }) => folderName === undefined || folderName === fileNameOfPath(module.folder))
}

/** A command that only passes other files is for another module, or leaves these variables at their defaults. */
export const passesOneOf = ({ variablesPaths }: ApplyCommand, files: readonly ChartFile[]): boolean =>
  variablesPaths.some(
    written => /[$%{]/.test(written) || files.some(({ path }) => fileNameOfPath(path) === fileNameOfPath(written)),
  )
