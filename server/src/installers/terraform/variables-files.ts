/** Finds and reads the tfvars files of a root module. */

import type { HclParser } from '../../api/hcl.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { fileNameOfPath, folderOfPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { attemptWithBudget, RenderError } from '../../helm/model/failure.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { isKnown } from '../commands/symbols.ts'
import type { ApplyCommand } from './apply-commands.ts'
import { readAttribute } from './blocks.ts'
import { callFunction } from './hcl/functions.ts'
import {
  blameFile,
  deriveUnknown,
  type HclMap,
  type HclValue,
  isHclMap,
  type UnknownValue,
  withTitle,
} from './hcl/values.ts'
import { type Module, parseTerraformFile } from './modules.ts'
import { listScriptPaths, type OutsideVariable } from './outside-variables.ts'
import { listPassedFiles } from './passed-files.ts'
import { createFileScope, type ModuleCall } from './references.ts'
import { findSyntaxError, isJson } from './syntax-errors.ts'

export interface Environment {
  /** "prod", or "" without a named file. */
  name: string
  /** In ascending precedence. */
  files: readonly ChartFile[]
  /** The scripts that name its files literally, or pass a missing one. */
  callers: readonly ChartFile[]
}

/** A tfvars file, with the variables of the module that it sets. */
interface VariablesFile {
  file: ChartFile
  names: readonly string[]
}

/** The texts from each block of a variable to the next one, by its name. An override file can add a second block. */
const findDeclarations = memoizeByObject(({ files }: Module) => {
  const texts = files.map(file => file.text()).flatMap(text => text.split(/^[ \t]*variable\s+"?/m).slice(1))
  return Map.groupBy(texts, text => /^[\w-]*/.exec(text)?.[0] ?? '')
})

const describeVariable = (module: Module, name: string): string =>
  (findDeclarations(module).get(name) ?? []).map(text => text.split('\n}')[0]).join()

const isRead = ({ unreadReason }: ChartFile): boolean => unreadReason === undefined

/** SOPS turns any tfvars file into JSON. */
const readJsonVariables = memoizeByObject((file: ChartFile): { values?: HclMap } => {
  const json = attemptWithBudget({ steps: Infinity }, () => callFunction('jsondecode', [file.text()]))
  return json instanceof RenderError || !isHclMap(json) || json.has('sops') ? {} : { values: json }
})

/** Returns undefined if the file is missing, invalid or encrypted. */
function listSetNames(file: ChartFile, parser: HclParser): string[] | undefined {
  if (!isRead(file)) return undefined
  const values = isJson(file) ? readJsonVariables(file).values : parseTerraformFile(file, parser)?.attributes
  return values && [...values.keys()]
}

/** A file for the backend names its storage. One that only sets sensitive variables is passed together with another. */
function readNamedFile(file: ChartFile, module: Module, parser: HclParser): VariablesFile[] {
  const declarations = findDeclarations(module)
  const written = listSetNames(file, parser)
  const names = written?.filter(name => declarations.has(name)) ?? [...declarations.keys()]
  const isForBackend = written?.some(name => /^(?:bucket|container_name)$/.test(name) && !declarations.has(name))
  const setsNothingPublic = names.every(name => /sensitive\s*=\s*true/.test(describeVariable(module, name)))
  // An empty file is an environment with the defaults.
  return isForBackend || (setsNothingPublic && written?.length !== 0) ? [] : [{ file, names }]
}

const overlaps = (a: VariablesFile, b: VariablesFile): boolean =>
  a !== b && a.names.some(name => b.names.includes(name))

function nameFiles(files: readonly ChartFile[]): string[] {
  const stems = files.map(({ path }) => path.replace(/(?:\.tfvars)?(?:\.json)?$/, '').split('/'))
  // The steps that all paths end with, such as "terraform", tell nothing.
  const isCommon =
    stems.length > 1 ? new Set(stems.map(steps => steps.at(-1))).size === 1 : stems[0]?.at(-1) === 'terraform'
  const nameBy = (count: number) =>
    stems.map(steps =>
      steps
        .slice(0, isCommon ? -1 : undefined)
        .slice(-count)
        .join('/'),
    )
  return [1, 2, 3].map(nameBy).find(names => new Set(names).size === files.length) ?? files.map(({ path }) => path)
}

/** How scripts and pipelines run a root module. */
interface RootUse {
  commands: readonly ApplyCommand[]
  outsideVariables: readonly OutsideVariable[]
}

/** Whether a variable has no default, and only these files set it. */
function needsNamedFile(root: Module, named: readonly VariablesFile[], { outsideVariables }: RootUse): boolean {
  const hasDefault = (name: string) => /\bdefault\s*=/.test(findDeclarations(root).get(name)?.join() ?? '')
  const isSetOutside = (name: string) => outsideVariables.some(variable => (variable.name ?? name) === name)
  return named.some(({ names }) => names.some(name => !hasDefault(name) && !isSetOutside(name)))
}

/**
 * Files that set the same variable are alternatives. One that shares none with another file may be passed together with it,
 * as common.tfvars is, so that combination is an environment too.
 */
function guessLists(named: readonly VariablesFile[]): VariablesFile[][] {
  const alternatives = named.filter(part => named.some(otherPart => overlaps(part, otherPart)))
  const additions = named.filter(part => part.names.length > 0 && !alternatives.includes(part))
  const combinations = alternatives.length > 0 ? alternatives.map(part => [...additions, part]) : [additions]
  return [...named.map(part => [part]), ...combinations.filter(({ length }) => length > 1)]
}

/** Terraform reads these without being told to. */
const listAutomaticFiles = ({ folder }: Module, files: readonly ChartFile[]): ChartFile[] =>
  [/^terraform\.tfvars/, /\.auto\.tfvars/].flatMap(pattern =>
    files.filter(({ path }) => folderOfPath(path) === folder && pattern.test(fileNameOfPath(path))),
  )

/** The files that one command passes are one environment. The use of any other file is a guess. */
export function listTerraformEnvironments(
  root: Module,
  candidates: readonly ChartFile[],
  use: RootUse,
  parser: HclParser,
): Environment[] {
  const calls = use.commands.flatMap(call => listPassedFiles(call, root, candidates).map(list => ({ ...call, list })))
  const files = distinctBy([...candidates, ...calls.flatMap(({ list }) => list)], ({ path }) => path)
  files.sort((a, b) => (a.path < b.path ? -1 : 1))
  const existing = files.filter(file => isRead(file) || candidates.includes(file))
  const automatic = listAutomaticFiles(root, existing)
  const others = files.filter(file => !automatic.includes(file)).flatMap(file => readNamedFile(file, root, parser))
  const named = others.filter(({ file }) => existing.includes(file))
  const names = new Map(nameFiles(others.map(({ file }) => file)).map((name, at) => [others[at]?.file.path, name]))
  const nameList = (list: readonly ChartFile[]) => list.flatMap(({ path }) => names.get(path) ?? []).join('+')
  // Without its missing files, a command also gets a row that is definite.
  const readLists = calls.map(({ list }) => list.filter(isRead))
  const passed = [...readLists, ...calls.map(({ list }) => list)].filter(nameList)
  const layered = new Set(readLists.filter(({ length }) => length > 1).flat())
  const guessed = guessLists(named).filter(parts => !parts.every(({ file }) => layered.has(file)))
  // If a named file overrides terraform.tfvars, that file is an environment by itself.
  const isOverridden = automatic.some(file =>
    named.some(part => overlaps(part, { file, names: listSetNames(file, parser) ?? [] })),
  )
  const passesFile = calls.map(call => nameList(call.list.filter(isRead)) !== '' || !call.variablesPaths.every(isKnown))
  const isAlwaysPassed = named.length > 0 && calls.length > 0 && !passesFile.includes(false)
  // An empty file already stands for the defaults.
  const isRuledOut = isAlwaysPassed || named.some(({ names }) => names.length === 0) || needsNamedFile(root, named, use)
  const lists = [...(isOverridden || !isRuledOut ? [[]] : []), ...guessed.map(parts => parts.map(({ file }) => file))]
  const exact = calls.filter(({ list, variablesPaths }) => variablesPaths.every(isKnown) || !list.every(isRead))
  const callsByName = Map.groupBy(exact, ({ list }) => nameList(list) || undefined)
  return distinctBy([...lists, ...passed], nameList).map(list => ({
    name: nameList(list),
    files: [...automatic, ...list],
    callers: callsByName.get(nameList(list))?.map(({ script }) => script) ?? [],
  }))
}

/** Returns undefined if no file sets a variable. A file that is missing, invalid or encrypted can set any variable. */
function readFromFiles(name: string, files: readonly ChartFile[], call: ModuleCall): HclValue | undefined {
  const { parser } = call.run
  const at = files.findLastIndex(file => listSetNames(file, parser)?.includes(name) ?? true)
  const file = files[at]
  if (!file) return undefined
  if (!listSetNames(file, parser)) {
    const value = overrideValue(name, readFromFiles(name, files.slice(0, at), call), [file.text()], call)
    const error = findSyntaxError(file, parser)
    return error ? blameFile(value, error) : value
  }
  const body = isJson(file) ? undefined : parseTerraformFile(file, parser)
  return body ? readAttribute(body, name, createFileScope(call, file)) : readJsonVariables(file).values?.get(name)
}

/** The variable can still have its earlier value or its default, so a diff also sees a change to these. */
function overrideValue(
  name: string,
  earlier: HclValue | undefined,
  texts: string[],
  { module }: ModuleCall,
): UnknownValue {
  const fallback = earlier === undefined ? describeVariable(module, name) : earlier
  return withTitle(deriveUnknown('outside', [fallback, ...texts]), `var.${name}`)
}

/** Returns undefined if nothing sets a variable. */
export function readRootArgument(
  name: string,
  environment: Environment,
  outsideVariables: readonly OutsideVariable[],
  call: ModuleCall,
): HclValue | undefined {
  const ofFiles = readFromFiles(name, environment.files, call)
  const settings = outsideVariables.filter(
    variable => (variable.name ?? name) === name && (variable.overridesFiles || ofFiles === undefined),
  )
  if (settings.length === 0) return ofFiles
  for (const path of listScriptPaths(settings.flatMap(({ files }) => files))) call.run.readPaths.add(path)
  const texts = settings.map(({ text }) => text)
  return overrideValue(name, ofFiles, texts, call)
}
