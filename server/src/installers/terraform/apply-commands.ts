/** Finds the commands with which scripts and pipelines apply a root module. */

import { fileNameOfPath, folderOfPath, isTerraformFile } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { canBecomeText } from '../../yaml/placeholder.ts'
import { childAt, listItems, listJobEntries, parseJobFile, scalarTextOf } from '../commands/job-yaml.ts'
import { createPaths, type Paths, rootOf, toAbsolute } from '../commands/paths.ts'
import { createRun } from '../commands/programs.ts'
import { listEvaluatedFiles, listPrograms, openProgram, type Program } from '../commands/read-commands.ts'
import { Budget, ROOT, START, Symbols, splitWords, toPlaceholders } from '../commands/symbols.ts'
import type { InstallerFiles } from '../plan.ts'
import { blankCommentLines, splitLogicalLines } from '../unevaluated-text.ts'
import { type ApplyArguments, readApplyArguments } from './apply-arguments.ts'
import type { Module } from './modules.ts'
import { canRunTerraform, canScriptBeFor } from './outside-variables.ts'

/** A command that reads variables: plan, or apply without a saved plan. */
export interface ApplyCommand {
  script: ChartFile
  paths: Paths
  variablesPaths: readonly string[]
  /** The module's folder, if the script decides it. */
  folder?: string | undefined
  canBeFor(module: Module): boolean
}

type Script = Pick<ApplyCommand, 'script' | 'paths'> & { symbols: Symbols }

const PRINTS = /^(?:echo|printf|write-host|write-output)$/i
const STEP_TITLE = /^[ \t-]*(?:name|displayName|description):.*/gm
const VARIABLE = /\$?\{\{[^{}]{0,200}\}\}|\$\{[^{}]{0,200}\}|\$\([^()]{0,200}\)|\$\w+|%\w+%/g

const namesTerraform = memoizeByObject((file: ChartFile) => /terraform|terragrunt|tofu/i.test(file.text()))

const namesVariablesFile = memoizeByObject((file: ChartFile) => /-var-file|\.tfvars/.test(file.text()))

const listModuleFolders = memoizeByObject(
  ({ files }: InstallerFiles) =>
    new Set(files.flatMap(({ path }) => (isTerraformFile(path) ? folderOfPath(path) : []))),
)

const createSymbols = (files: readonly ChartFile[]): Symbols =>
  new Symbols({}, new Budget(files.reduce((sum, file) => sum + file.text().length, 0)))

/** A command in a module's folder is only for that module. Otherwise, the last step of its folder has to fit. */
function placeCommand(given: ApplyArguments, workingFolder: string, { symbols, ...script }: Script): ApplyCommand[] {
  const { paths } = script
  const absolute = symbols.withDefaults(toAbsolute(workingFolder, given.folder))
  const moduleFolder = paths.starts
    .flatMap(start => paths.resolve(absolute, start) ?? [])
    .find(folder => listModuleFolders(paths.files).has(folder))
  const name = absolute.split('/').findLast(step => step !== '' && step !== '.') ?? ''
  const isAnywhere = given.isTerragrunt || !/\w/.test(toPlaceholders(name))
  const fits = (folder: string): boolean => isAnywhere || canBecomeText(toPlaceholders(name), fileNameOfPath(folder))
  // A script that stays in its folder can belong to a module without Kubernetes objects, whose files are not loaded.
  const [home = ''] = paths.starts
  const passesOwnFile = given.pathLists.flat().some(path => !symbols.withDefaults(path).includes('/'))
  const needsHome = `/${name}` === START && passesOwnFile && home !== rootOf(paths.files)
  const canBeFor = ({ folder }: Module): boolean => {
    if (needsHome && !`${folder}/`.startsWith(`${home}/`)) return false
    return moduleFolder === undefined ? fits(folder) : moduleFolder === folder
  }
  // A caller can replace the default of a variable in a path.
  return given.pathLists
    .flatMap(list => [list.map(path => symbols.withDefaults(path)), list])
    .map(variablesPaths => ({ ...script, variablesPaths, folder: moduleFolder, canBeFor }))
}

/** Reads text that is not evaluated, such as a line of a Jenkinsfile or the argument of "sh -c". */
function readLine(line: string, start: string, script: Script): ApplyCommand[] {
  const { symbols } = script
  if (!/plan|apply/.test(line)) return []
  const code = line.replace(/\s#.*/g, '').replace(VARIABLE, title => symbols.create({ key: title, title }))
  let folder = start
  return code.split(/[;&|]/).flatMap(command => {
    const words = splitWords(command.replace(/(?<==)["']|\d?>\s*\S+/g, '').replace(/["'`\\()[\]{},]/g, ' '))
    if (words.some(word => PRINTS.test(word))) return []
    if (words.at(-2) === 'cd') folder = toAbsolute(folder, words.at(-1) ?? '')
    const given = readApplyArguments(words, symbols)
    return given ? placeCommand(given, folder, script) : []
  })
}

function readUnevaluatedFile(file: ChartFile, files: InstallerFiles): ApplyCommand[] {
  const paths = createPaths(files, file, [folderOfPath(file.path), rootOf(files)])
  // Any other line can change the folder, so only a folder in the command's own line is certain.
  const isMoved = /\b(?:cd|pushd|dir|cwd|working[-_]?dir\w*)\b/i.test(file.text())
  return splitLogicalLines(blankCommentLines(file.text()).replace(STEP_TITLE, ''))
    .flatMap(line => {
      const symbols = createSymbols([file])
      return readLine(line, isMoved ? symbols.variable('PWD') : START, { script: file, paths, symbols })
    })
    .map(command => ({
      ...command,
      canBeFor: module => command.canBeFor(module) && canScriptBeFor(file, module, files.root),
    }))
}

/** An action or a workflow of another repository that applies Terraform. Its inputs can name the folder and the files. */
function readActions(script: Script): ApplyCommand[] {
  const { script: file, paths, symbols } = script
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
      return placeCommand({ folder, pathLists: [variablesPaths], isTerragrunt: false }, ROOT, script)
    })
}

function readProgram(program: Program, files: InstallerFiles): ApplyCommand[] {
  const { jobs, paths } = openProgram(program, files)
  const symbols = createSymbols(program.parts)
  const script = { script: program.file, paths, symbols }
  const commands = readActions(script)
  const onCommand = (words: readonly string[], folder: string): void => {
    if (PRINTS.test(words[0] ?? '')) return
    const given = readApplyArguments(words, symbols)
    if (given) commands.push(...placeCommand(given, folder, script))
    else for (const word of words) commands.push(...readLine(word, folder, script))
  }
  for (const job of jobs) job.evaluate({ ...createRun(symbols, paths), onCommand })
  return commands
}

/** A file that is too complex can apply any module with its defaults. */
function withinBudget(script: ChartFile, files: InstallerFiles, read: () => ApplyCommand[]): ApplyCommand[] {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    return [{ script, paths: createPaths(files, script, []), variablesPaths: [], canBeFor: () => true }]
  }
}

/** Commands only matter if one of them can pass a file. */
export function listTerraformCommands(usedFiles: readonly ChartFile[], files: InstallerFiles): ApplyCommand[] {
  const scripts = usedFiles.filter(file => canRunTerraform(file) || fileNameOfPath(file.path) === 'package.json')
  if (!scripts.some(namesVariablesFile)) return []
  const used = new Set(usedFiles)
  const programs = listPrograms(files).filter(({ file, parts }) => used.has(file) && parts.some(namesTerraform))
  const others = scripts.filter(file => !listEvaluatedFiles(files).has(file) && namesTerraform(file))
  return [
    ...programs.flatMap(program => withinBudget(program.file, files, () => readProgram(program, files))),
    ...others.flatMap(file => withinBudget(file, files, () => readUnevaluatedFile(file, files))),
  ]
}
