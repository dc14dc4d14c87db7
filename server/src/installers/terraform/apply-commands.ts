/** Finds out whether scripts and pipelines only apply a root module with a named tfvars file. */

import { fileNameOfPath, folderOfPath, isScriptFileName, isTerraformFile, toTypedPath } from '../../base/file-names.ts'
import { memoizeByObject, once } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { canBecomeText } from '../../yaml/placeholder.ts'
import { childAt, listItems, listJobEntries, parseJobFile, scalarTextOf } from '../commands/job-yaml.ts'
import { createPaths, type Paths, rootOf, toAbsolute } from '../commands/paths.ts'
import { createRun } from '../commands/programs.ts'
import { listEvaluatedFiles, listPrograms, openProgram, type Program } from '../commands/read-commands.ts'
import { Budget, isKnown, ROOT, START, Symbols, splitWords, toPlaceholders } from '../commands/symbols.ts'
import type { InstallerFiles } from '../plan.ts'
import { blankCommentLines, splitLogicalLines } from '../unevaluated-text.ts'
import { type ApplyArguments, readApplyArguments } from './apply-arguments.ts'
import type { Module } from './modules.ts'
import { canScriptBeFor } from './outside-variables.ts'

/** A command that reads variables: plan, or apply without a saved plan. */
export interface ApplyCommand {
  variablesPaths: readonly string[]
  canBeFor(module: Module): boolean
}

const PRINTS = /^(?:echo|printf|write-host|write-output)$/i
const STEP_TITLE = /^[ \t-]*(?:name|displayName|description):.*/gm
const VARIABLE = /\$?\{\{[^{}]{0,200}\}\}|\$\{[^{}]{0,200}\}|\$\([^()]{0,200}\)|\$\w+|%\w+%/g

const namesTerraform = memoizeByObject((file: ChartFile) => /terraform|terragrunt|tofu/i.test(file.text()))

const listModuleFolders = memoizeByObject(
  ({ files }: InstallerFiles) =>
    new Set(files.flatMap(({ path }) => (isTerraformFile(path) ? folderOfPath(path) : []))),
)

const createSymbols = (files: readonly ChartFile[]): Symbols =>
  new Symbols({}, new Budget(files.reduce((sum, file) => sum + file.text().length, 0)))

/** A command in a module's folder is only for that module. Otherwise, the last step of its folder has to fit. */
function placeCommand(given: ApplyArguments, workingFolder: string, paths: Paths, symbols: Symbols): ApplyCommand {
  const absolute = symbols.withDefaults(toAbsolute(workingFolder, given.folder))
  const moduleFolder = paths.starts
    .flatMap(start => paths.resolve(absolute, start) ?? [])
    .find(folder => listModuleFolders(paths.files).has(folder))
  const name = absolute.split('/').findLast(step => step !== '' && step !== '.') ?? ''
  const isAnywhere = given.isTerragrunt || !/\w/.test(toPlaceholders(name))
  const fits = (folder: string): boolean => isAnywhere || canBecomeText(toPlaceholders(name), fileNameOfPath(folder))
  // A script that stays in its folder can belong to a module without Kubernetes objects, whose files are not loaded.
  const [home = ''] = paths.starts
  const passesOwnFile = given.variablesPaths.some(path => !path.includes('/'))
  const needsHome = `/${name}` === START && passesOwnFile && home !== rootOf(paths.files)
  return {
    variablesPaths: given.variablesPaths,
    canBeFor: ({ folder }) => {
      if (needsHome && !`${folder}/`.startsWith(`${home}/`)) return false
      return moduleFolder === undefined ? fits(folder) : moduleFolder === folder
    },
  }
}

/** Reads text that is not evaluated, such as a line of a Jenkinsfile or the argument of "sh -c". */
function readLine(line: string, start: string, paths: Paths, symbols: Symbols): ApplyCommand[] {
  if (!/plan|apply/.test(line)) return []
  const code = line.replace(/\s#.*/g, '').replace(VARIABLE, title => symbols.create({ key: title, title }))
  let folder = start
  return code.split(/[;&|]/).flatMap(command => {
    const words = splitWords(command.replace(/(?<==)["']|\d?>\s*\S+/g, '').replace(/["'`\\()[\]{},]/g, ' '))
    if (words.some(word => PRINTS.test(word))) return []
    if (words.at(-2) === 'cd') folder = toAbsolute(folder, words.at(-1) ?? '')
    const given = readApplyArguments(words, symbols)
    return given ? placeCommand(given, folder, paths, symbols) : []
  })
}

function readUnevaluatedFile(file: ChartFile, files: InstallerFiles): ApplyCommand[] {
  const paths = createPaths(files, file, [folderOfPath(file.path), rootOf(files)])
  // Any other line can change the folder, so only a folder in the command's own line is certain.
  const isMoved = /\b(?:cd|pushd|dir|cwd|working[-_]?dir\w*)\b/i.test(file.text())
  return splitLogicalLines(blankCommentLines(file.text()).replace(STEP_TITLE, ''))
    .flatMap(line => {
      const symbols = createSymbols([file])
      return readLine(line, isMoved ? symbols.variable('PWD') : START, paths, symbols)
    })
    .map(command => ({
      ...command,
      canBeFor: module => command.canBeFor(module) && canScriptBeFor(file, module, files.root),
    }))
}

/** An action or a workflow of another repository that applies Terraform. Its inputs can name the folder and the files. */
function readActions(file: ChartFile, paths: Paths, symbols: Symbols): ApplyCommand[] {
  if (!/\.ya?ml$/.test(file.path)) return []
  const jobs = listJobEntries(childAt(parseJobFile(file).root, 'jobs'))
  return jobs
    .flatMap(([, job]) => [job, ...listItems(childAt(job, 'steps'))])
    .flatMap(step => {
      const name = scalarTextOf(childAt(step, 'uses')) ?? ''
      const inputs = listJobEntries(childAt(step, 'with')).map(([, value]) => scalarTextOf(value) ?? '')
      const words = splitWords(inputs.join(' ').replace(VARIABLE, title => symbols.variable(title)))
      const applies = /apply/i.test(name) || words.includes('apply')
      if (!applies || !/^(?!\.\/).*(?:terraform|terragrunt|tofu|\btf\b)/i.test(name)) return []
      const isModule = (word: string) =>
        listModuleFolders(paths.files).has(paths.resolve(`${ROOT}/${word}`, '') ?? word)
      const folder = inputs.find(input => input !== '' && isModule(input)) ?? symbols.variable('PWD')
      const variablesPaths = words.flatMap(word => /[^=]*\.tfvars(?:\.json)?$/.exec(word) ?? [])
      return placeCommand({ folder, variablesPaths, isTerragrunt: false }, ROOT, paths, symbols)
    })
}

function readProgram(program: Program, files: InstallerFiles): ApplyCommand[] {
  const { jobs, paths } = openProgram(program, files)
  const symbols = createSymbols(program.parts)
  const commands = readActions(program.file, paths, symbols)
  const onCommand = (words: readonly string[], folder: string): void => {
    if (PRINTS.test(words[0] ?? '')) return
    const given = readApplyArguments(words, symbols)
    if (given) commands.push(placeCommand(given, folder, paths, symbols))
    else for (const word of words) commands.push(...readLine(word, folder, paths, symbols))
  }
  for (const job of jobs) job.evaluate({ ...createRun(symbols, paths), onCommand })
  return commands
}

/** A file that is too complex can apply any module with its defaults. */
function withinBudget(read: () => ApplyCommand[]): ApplyCommand[] {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    return [{ variablesPaths: [], canBeFor: () => true }]
  }
}

/** Returns a function that lists the commands which can be for a root module. */
export function findApplyCommands(
  usedFiles: readonly ChartFile[],
  files: InstallerFiles,
): (module: Module) => ApplyCommand[] {
  const listAll = once(() => {
    const used = new Set(usedFiles)
    const programs = listPrograms(files).filter(({ file, parts }) => used.has(file) && parts.some(namesTerraform))
    const others = usedFiles
      .filter(file => isScriptFileName(toTypedPath(file)) || /\.ya?ml$/.test(file.path))
      .filter(file => !listEvaluatedFiles(files).has(file) && namesTerraform(file))
    return [
      ...programs.flatMap(program => withinBudget(() => readProgram(program, files))),
      ...others.flatMap(file => withinBudget(() => readUnevaluatedFile(file, files))),
    ]
  })
  return module => listAll().filter(command => command.canBeFor(module))
}

/** A command that only passes other files is for another module, or leaves these variables at their defaults. */
export const passesOneOf = ({ variablesPaths }: ApplyCommand, files: readonly ChartFile[]): boolean =>
  variablesPaths.some(
    written => !isKnown(written) || files.some(({ path }) => fileNameOfPath(path) === fileNameOfPath(written)),
  )
