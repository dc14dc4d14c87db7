/** Finds the variables that Terragrunt's `inputs` set. Terragrunt passes them as environment variables, and is not evaluated. */

import type { HclParser } from '../../api/hcl.ts'
import { fileNameOfPath, folderOfPath, isTerragruntFile } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { canBecomeText, PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { InstallerFiles } from '../plan.ts'
import { blankCommentLines } from '../unevaluated-text.ts'
import { type Expression, serializeSyntax } from './hcl/syntax.ts'
import { type Module, parseTerraformFile } from './modules.ts'
import { type OutsideVariable, readScriptVariables } from './outside-variables.ts'

const UNIT_FILE = 'terragrunt.hcl'

/** A terragrunt.hcl, followed by the files that it can include or read. */
type Unit = readonly [ChartFile, ...ChartFile[]]

const codeOf = memoizeByObject((file: ChartFile) => ({ code: blankCommentLines(file.text()) }))

const listNamedFiles = memoizeByObject((file: ChartFile): string[] => {
  if (!isTerragruntFile(file.path)) return []
  const { code } = codeOf(file)
  const names = code.match(/(?<![\w.-])[\w.-]+\.(?:hcl|ya?ml|json|tfvars)(?=")/g) ?? []
  return [...new Set([...names, ...(code.includes('find_in_parent_folders()') ? [UNIT_FILE] : [])])]
})

const isAbove = (file: ChartFile, { path }: ChartFile): boolean =>
  folderOfPath(file.path) === '' || path.startsWith(`${folderOfPath(file.path)}/`)

/** Paths are usually computed, so files are found by their names. Those in the unit's folder and above it come first. */
function collectUnit(start: ChartFile, filesByName: ReadonlyMap<string, readonly ChartFile[]>): Unit {
  const files = new Set([start])
  // The loop also visits the files that it adds.
  for (const file of files)
    for (const name of listNamedFiles(file)) {
      const namesakes = filesByName.get(name) ?? []
      const above = namesakes.filter(namesake => isAbove(namesake, start))
      for (const namedFile of above.length > 0 ? above : namesakes) files.add(namedFile)
    }
  return [start, ...[...files].slice(1)]
}

const readSource = memoizeByObject((file: ChartFile): string[] => {
  const block = /^terraform\s*\{(?:.*\}|[\s\S]*?^\})/m.exec(codeOf(file).code.replace(/\$\{[^{}\n]*\}/g, PLACEHOLDER))
  const [match, path = PLACEHOLDER] = /\bsource\s*=\s*(?:"([^"\n]*)")?/.exec(block?.[0] ?? '') ?? []
  return match ? [path.replace(/\?.*/, '')] : []
})

/** A source in Git can be this repository. */
function canRun(unit: Unit, { folder }: Module, join: InstallerFiles['join']): boolean {
  const ownFolder = folderOfPath(unit[0].path)
  const [source] = unit.flatMap(readSource)
  if (folder === ownFolder || source === undefined) return folder === ownFolder
  const isRemote = /^[\w.+-]+[:@]|^\w+\.\w+\//.test(source)
  const path = (isRemote ? source.replace(/^.*[^:/]\/\//, `${PLACEHOLDER}/`) : source).replace(/\/+/g, '/')
  if (!path.includes(PLACEHOLDER)) return !isRemote && join(ownFolder, path) === folder
  const tail = path.replace(/^.*\.\.\//, '/').replace(/\/\.?$/, '')
  return canBecomeText(PLACEHOLDER + tail, `/${folder}`)
}

/** Returns undefined as the name of a part whose keys are computed. */
function listInputs(expression: Expression): { name: string | undefined; text: string }[] {
  if (expression.type === 'call' && expression.name === 'merge') return expression.args.flatMap(listInputs)
  if (expression.type !== 'object') return [{ name: undefined, text: serializeSyntax(expression) }]
  return expression.entries.map(([key, value]) => ({
    name: key.type === 'literal' ? String(key.value) : undefined,
    text: serializeSyntax(value),
  }))
}

/** What can supply names that are in none of a unit's files. */
const READS_OTHER_NAMES = /decode\(|run_cmd\(|read_tfvars_file\(|\.outputs(?![.[])|\}\.hcl"/

function readInputs(file: ChartFile, unit: Unit, parser: HclParser): OutsideVariable[] {
  if (!isTerragruntFile(file.path) || !/^\s*inputs\s*=/m.test(file.text())) return []
  const expression = parseTerraformFile(file, parser)?.attributes.get('inputs')?.value
  const allCode = unit.map(part => codeOf(part).code).join('\n')
  return (expression ? listInputs(expression) : [{ name: undefined, text: '' }]).flatMap(({ name, text }) => {
    const isConstant = name !== undefined && !/"type":"(?:variable|call)"/.test(text)
    const variable = { overridesFiles: false, text: `${unit[0].path} ${isConstant ? text : allCode}`, files: unit }
    if (name !== undefined || READS_OTHER_NAMES.test(allCode)) return { ...variable, name }
    return Array.from(new Set(allCode.match(/[\w-]+/g)), word => ({ ...variable, name: word }))
  })
}

/** Returns a function that lists the inputs and -var arguments of all units that can run a root module. */
export function findTerragruntInputs(
  files: readonly ChartFile[],
  { join, hclParser }: InstallerFiles,
): (module: Module) => OutsideVariable[] {
  const starts = files.filter(({ path }) => fileNameOfPath(path) === UNIT_FILE)
  if (!hclParser || starts.length === 0) return () => []
  const filesByName = Map.groupBy(files, ({ path }) => fileNameOfPath(path))
  const units = starts.map(start => collectUnit(start, filesByName))
  return module =>
    units
      .filter(unit => canRun(unit, module, join))
      .flatMap(unit => unit.flatMap(file => [...readInputs(file, unit, hclParser), ...readScriptVariables(file)]))
}
