/** Finds and reads the tfvars files of a root module. */

import type { HclParser } from '../../api/hcl.ts'
import { fileNameOfPath, folderOfPath } from '../../base/file-names.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { attemptWithBudget, RenderError } from '../../helm/model/failure.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { type ApplyCommand, passesOneOf } from './apply-commands.ts'
import { readAttribute } from './blocks.ts'
import { callFunction } from './hcl/functions.ts'
import { deriveUnknown, type HclMap, type HclValue, isHclMap } from './hcl/values.ts'
import { type Module, parseTerraformFile } from './modules.ts'
import type { OutsideVariable } from './outside-variables.ts'
import { createFileScope, type ModuleCall } from './references.ts'

export interface Environment {
  /** "prod", or "" without a named file. */
  name: string
  /** In ascending precedence. */
  files: readonly ChartFile[]
}

/** A tfvars file, with the variables of the module that it sets. */
interface VariablesFile {
  file: ChartFile
  names: readonly string[]
}

/** The text of each variable's block, by its name. */
const findDeclarations = memoizeByObject(({ files }: Module) => {
  const blocks = files.flatMap(file => file.text().split(/^\s*(?=variable\s)/m))
  return new Map(blocks.map(text => [/^variable\s+"?([\w-]+)/.exec(text)?.[1], text.split('\n}')[0] ?? '']))
})

const isJson = (file: ChartFile): boolean => file.text().trimStart().startsWith('{')

/** SOPS turns any tfvars file into JSON. */
const readJsonVariables = memoizeByObject((file: ChartFile): { values?: HclMap } => {
  const json = attemptWithBudget({ steps: Infinity }, () => callFunction('jsondecode', [file.text()]))
  return json instanceof RenderError || !isHclMap(json) || json.has('sops') ? {} : { values: json }
})

/** Returns undefined if the file is invalid or encrypted. */
function listSetNames(file: ChartFile, parser: HclParser): string[] | undefined {
  const values = isJson(file) ? readJsonVariables(file).values : parseTerraformFile(file, parser)?.attributes
  return values && [...values.keys()]
}

/** A file for the backend names its storage. One that only sets sensitive variables is passed together with another. */
function readNamedFile(file: ChartFile, module: Module, parser: HclParser): VariablesFile[] {
  const declarations = findDeclarations(module)
  const written = listSetNames(file, parser)
  const names = written?.filter(name => declarations.has(name)) ?? [...declarations.keys()].flatMap(name => name ?? [])
  const isForBackend = written?.some(name => /^(?:bucket|container_name)$/.test(name) && !declarations.has(name))
  const setsNothingPublic = names.every(name => /sensitive\s*=\s*true/.test(declarations.get(name) ?? ''))
  // An empty file is an environment with the defaults.
  return isForBackend || (setsNothingPublic && written?.length !== 0) ? [] : [{ file, names }]
}

const overlaps = (a: VariablesFile, b: VariablesFile): boolean =>
  a !== b && a.names.some(name => b.names.includes(name))

function nameFiles(files: readonly ChartFile[]): string[] {
  const stems = files.map(({ path }) => path.replace(/\.tfvars(?:\.json)?$/, '').split('/'))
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
  listCommands(): readonly ApplyCommand[]
  outsideVariables: readonly OutsideVariable[]
}

/** Lists the variables without a default. A file that cannot be parsed has none. */
const listRequiredNames = ({ files }: Module, parser: HclParser): string[] => {
  const blocks = files
    .filter(file => /\bvariable\b/.test(file.text()))
    .flatMap(file => parseTerraformFile(file, parser)?.blocks ?? [])
    .filter(({ type }) => type === 'variable')
  // An override file can add the default.
  return [...groupBy(blocks, ({ labels: [name = ''] }) => name)].flatMap(([name, same]) =>
    same.some(({ attributes }) => attributes.has('default')) ? [] : name,
  )
}

/** Whether a root module is also applied without any of its named files. */
function isAppliedWithDefaults(
  root: Module,
  { automatic, named }: { automatic: readonly ChartFile[]; named: readonly VariablesFile[] },
  { listCommands, outsideVariables }: RootUse,
  parser: HclParser,
): boolean {
  if (named.length === 0) return true
  const automaticNames = automatic.flatMap(file => listSetNames(file, parser) ?? [])
  const namedNames = new Set(named.flatMap(({ names }) => names))
  // If a named file overrides terraform.tfvars, that file is an environment by itself.
  if (automaticNames.some(name => namedNames.has(name))) return true
  // An empty file already stands for the defaults.
  if (named.some(({ names }) => names.length === 0)) return false
  const needsNamedFile = (name: string) =>
    namedNames.has(name) && !outsideVariables.some(variable => (variable.name ?? name) === name)
  if (listRequiredNames(root, parser).some(needsNamedFile)) return false
  const files = named.map(({ file }) => file)
  const commands = listCommands()
  return commands.length === 0 || !commands.every(command => passesOneOf(command, files))
}

/**
 * Files that set the same variable are alternatives. One that shares none with another file may be passed together with it,
 * as common.tfvars is, so that combination is an environment too.
 */
export function listTerraformEnvironments(
  root: Module,
  candidates: readonly ChartFile[],
  use: RootUse,
  parser: HclParser,
): Environment[] {
  const files = candidates.toSorted((a, b) => (a.path < b.path ? -1 : 1))
  const listOwn = (pattern: RegExp) =>
    files.filter(({ path }) => folderOfPath(path) === root.folder && pattern.test(fileNameOfPath(path)))
  const automatic = [...listOwn(/^terraform\.tfvars/), ...listOwn(/\.auto\.tfvars/)]
  const named = files.filter(file => !automatic.includes(file)).flatMap(file => readNamedFile(file, root, parser))
  const names = nameFiles(named.map(({ file }) => file))
  const toEnvironment = (parts: readonly VariablesFile[]): Environment => ({
    name: parts.map(part => names[named.indexOf(part)]).join('+'),
    files: [...automatic, ...parts.map(({ file }) => file)],
  })
  const alternatives = named.filter(part => named.some(otherPart => overlaps(part, otherPart)))
  const additions = named.filter(part => part.names.length > 0 && !alternatives.includes(part))
  const combinations = alternatives.length > 0 ? alternatives.map(part => [...additions, part]) : [additions]
  return [
    ...(isAppliedWithDefaults(root, { automatic, named }, use, parser) ? [[]] : []),
    ...named.map(part => [part]),
    ...combinations.filter(({ length }) => length > 1),
  ].map(toEnvironment)
}

/** Returns undefined if no file sets a variable. A file that is invalid or encrypted can set any variable. */
function readFromFiles(name: string, { files }: Environment, call: ModuleCall): HclValue | undefined {
  for (const file of files.toReversed()) {
    const names = listSetNames(file, call.run.parser)
    if (!names) return deriveUnknown(`var.${name}`, [file.text()])
    if (!names.includes(name)) continue
    const body = isJson(file) ? undefined : parseTerraformFile(file, call.run.parser)
    return body ? readAttribute(body, name, createFileScope(call, file)) : readJsonVariables(file).values?.get(name)
  }
  return undefined
}

/** Returns undefined if nothing sets a variable. */
export function readRootArgument(
  name: string,
  environment: Environment,
  outsideVariables: readonly OutsideVariable[],
  call: ModuleCall,
): HclValue | undefined {
  const ofFiles = readFromFiles(name, environment, call)
  const settings = outsideVariables.filter(
    variable => (variable.name ?? name) === name && (variable.overridesFiles || ofFiles === undefined),
  )
  if (settings.length === 0) return ofFiles
  // An input of an installer is no longer a plain manifest.
  for (const file of settings.flatMap(({ files }) => files))
    if (!/^kind:/m.test(file.text())) call.run.readPaths.add(file.path)
  // Another way to run Terraform can still use the tfvars files or the default.
  const fallback = ofFiles === undefined ? (findDeclarations(call.module).get(name) ?? '') : ofFiles
  return { ...deriveUnknown('outside', [fallback, ...settings.map(({ text }) => text)]), title: `var.${name}` }
}
