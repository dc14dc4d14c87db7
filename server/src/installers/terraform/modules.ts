/** Finds Terraform's modules by the text of their files, so that only those with releases or policies are parsed. */

import type { HclParser } from '../../api/hcl.ts'
import { fileNameOfPath, folderOfPath, isTerraformModuleFile } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { needsHclParser } from '../../base/terraform-resources.ts'
import { attemptWithBudget, RenderError } from '../../helm/model/failure.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { InstallerFiles } from '../plan.ts'
import { parseHcl } from './hcl/parse.ts'
import type { Block, Body } from './hcl/syntax.ts'

/** The files of one folder. */
export interface Module {
  folder: string
  /** Sorted by name. */
  files: readonly ChartFile[]
  /** The folders of the local modules that it calls. */
  callees: readonly string[]
}

export interface Modules {
  byFolder: ReadonlyMap<string, Module>
  /** The modules that have a release or an object, or call such a module, or one that the files lack. */
  relevant: ReadonlySet<Module>
  /** Those of `relevant` that no module calls, apart from tests and examples. */
  roots: readonly Module[]
  isCalled(module: Module): boolean
}

const COMMENT_OR_STRING = /"(?:[^"\\\n]|\\.)*"|(#.*|\/\/.*|\/\*[\s\S]*?(?:\*\/|$))/g
const LOCAL_SOURCE = /\bsource"?\s*[=:]\s*"(\.\.?(?:\/[^"\n]*)?)"/g

/** Lists the paths of the local modules that a file calls. */
export const listLocalSources = memoizeByObject((file: ChartFile): string[] => {
  if (file.text().search(LOCAL_SOURCE) < 0) return []
  const code = file.text().replace(COMMENT_OR_STRING, (text, comment) => (comment === undefined ? text : ''))
  return Array.from(code.matchAll(LOCAL_SOURCE), ([, path = '']) => path)
})

export function findModules({ files, join, isForTest }: Pick<InstallerFiles, 'files' | 'join' | 'isForTest'>): Modules {
  const moduleFiles = files.filter(({ path }) => isTerraformModuleFile(path))
  const modules = Array.from(
    Map.groupBy(moduleFiles, ({ path }) => folderOfPath(path)),
    ([folder, ownFiles]): Module => ({
      folder,
      files: ownFiles.toSorted((a, b) => (a.path < b.path ? -1 : 1)),
      callees: ownFiles.flatMap(listLocalSources).map(source => join(folder, source)),
    }),
  )
  const calls = modules.flatMap(caller => caller.callees.map(callee => ({ caller, callee })))
  const callsByCallee = Map.groupBy(calls, ({ callee }) => callee)
  const listCallers = ({ folder }: Module) => callsByCallee.get(folder)?.map(({ caller }) => caller) ?? []
  const byFolder = new Map(modules.map(module => [module.folder, module]))
  const isRelevant = ({ files, callees }: Module) =>
    files.some(needsHclParser) || callees.some(folder => !byFolder.has(folder))
  const relevant = new Set(modules.filter(isRelevant))
  // The loop also visits the callers that it adds.
  for (const module of relevant) for (const caller of listCallers(module)) relevant.add(caller)
  const isRoot = (module: Module) =>
    listCallers(module).every(caller => caller === module || isForTest?.(`${caller.folder}/`))
  return {
    byFolder,
    relevant,
    isCalled: module => listCallers(module).length > 0,
    roots: [...relevant].filter(isRoot),
  }
}

/** Lists a module and the local modules that it calls, at any depth. */
export function listReachedModules(root: Module, { byFolder }: Modules): Module[] {
  const reached = new Set([root])
  for (const { callees } of reached)
    for (const module of callees.flatMap(folder => byFolder.get(folder) ?? [])) reached.add(module)
  return [...reached]
}

const parsedFiles = new WeakMap<ChartFile, Body | undefined>()

/** Returns undefined if a file is invalid, or in the syntax of JSON. */
export function parseTerraformFile(file: ChartFile, parser: HclParser): Body | undefined {
  if (!parsedFiles.has(file)) {
    const body = attemptWithBudget({ steps: Infinity }, () => parseHcl(file.text(), parser))
    parsedFiles.set(file, body instanceof RenderError || file.path.endsWith('.json') ? undefined : body)
  }
  return parsedFiles.get(file)
}

export interface PlacedBlock {
  block: Block
  file: ChartFile
}

/** Terraform merges the blocks of these files into those with the same labels. */
export const isOverrideFile = ({ path }: ChartFile): boolean =>
  /(?:^|_)override\.\w+(?:\.json)?$/.test(fileNameOfPath(path))

/** Returns the nearest module above a file. */
export function findOwningModule({ path }: ChartFile, { byFolder }: Modules): Module | undefined {
  let folder = folderOfPath(path)
  while (folder !== '' && !byFolder.has(folder)) folder = folderOfPath(folder)
  return byFolder.get(folder)
}
