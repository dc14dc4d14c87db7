/** Finds the variables that scripts and pipelines set with -var or TF_VAR_. Their values are not evaluated. */

import { fileNameOfPath, folderOfPath, isScriptFileName, isTerragruntFile, toTypedPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { blankCommentLines, describeWithDefinitions, splitLogicalLines } from '../unevaluated-text.ts'
import type { Module } from './modules.ts'

/** A variable of a root module that gets its value from outside of Terraform's files. */
export interface OutsideVariable {
  /** Undefined if it can be any variable. */
  name: string | undefined
  /** True for -var. An environment variable only counts if no tfvars file sets the variable. */
  overridesFiles: boolean
  /** It changes if the value can change. */
  text: string
  /** The files that decide it. */
  files: readonly ChartFile[]
}

/** In each form, the group is missing if the name is computed. */
const FORMS = [
  { pattern: /\bTF_VAR_(?:(\w+)["'\]]{0,2} *[?+]?[=:,]|(\w+)["']?\s+value:|\w*[$%{])/g, overridesFiles: false },
  {
    pattern: /(?<![\w-])--?var(?:=|["']?,?\s+(?:- |\\\s+)?)f?[\\"']{0,3}(?:([\w-]+)=|[\w-]*[$%{])/g,
    overridesFiles: true,
  },
]

const TERRAFORM = /terraform|terragrunt|tofu|\btf\b/i
const FOLDER = /(?:\b(?:cd|pushd) +|-chdir=|\bworking[-_]?dir(?:ectory)?: +|\bdir\()["']?([^\s"';&)]+)/gi

/** A YAML list can have "-var" and its argument in two items. */
const joinListItems = (text: string): string => text.replace(/(-var["']?)\s*\n\s*- /g, '$1 ')

export const canRunTerraform = (file: ChartFile) => isScriptFileName(toTypedPath(file)) || /\.ya?ml$/.test(file.path)

export const readScriptVariables = memoizeByObject((file: ChartFile): OutsideVariable[] => {
  if (!(canRunTerraform(file) || file.path.endsWith('.env')) || !/TF_VAR_|-var\b/.test(file.text())) return []
  const lines = splitLogicalLines(joinListItems(blankCommentLines(file.text())))
  // Packer has the same flag.
  const forms = FORMS.filter(({ overridesFiles }) => !overridesFiles || TERRAFORM.test(file.text()))
  return forms.flatMap(({ pattern, overridesFiles }) => {
    const settings = lines.filter(line => line.search(pattern) >= 0 && !/\bpacker +\w/.test(line))
    const names = new Set(settings.flatMap(line => Array.from(line.matchAll(pattern), ([, a, b]) => a ?? b)))
    const text = describeSettings(settings, file)
    return Array.from(names, name => ({ name, overridesFiles, text, files: [file] }))
  })
})

/** Python reads a variable without a dollar sign, so its definition can be any line. */
const describeSettings = (lines: readonly string[], file: ChartFile): string =>
  toTypedPath(file).endsWith('.py') ? file.text() : describeWithDefinitions(lines, file.text())

/** Returns the words of a script that runs Terraform in literal folders. Any other script can be for any module. */
const listWordsIfPlaced = memoizeByObject((file: ChartFile): { words?: ReadonlySet<string> } => {
  const code = blankCommentLines(file.text())
  const folders = Array.from(code.matchAll(FOLDER), ([, folder = '']) => folder)
  const runsTerraform = /\b(?:terraform|tofu) +(?:-chdir|plan|apply)/.test(code)
  const isPlaced = runsTerraform && folders.length > 0 && folders.every(folder => /^[\w./-]*\w\/?$/.test(folder))
  return isPlaced ? { words: new Set(code.match(/[\w.-]+/g)) } : {}
})

export function canScriptBeFor(file: ChartFile, { folder }: Module, root: string): boolean {
  const { words } = listWordsIfPlaced(file)
  const isStartFolder = folder === folderOfPath(file.path) || folder === root.replace(/\/$/, '')
  return !words || isStartFolder || words.has(fileNameOfPath(folder))
}

/** Returns a function that lists the variables which the files set for a root module. */
export function findScriptVariables(files: readonly ChartFile[], root: string): (module: Module) => OutsideVariable[] {
  const scripts = files.filter(file => !isTerragruntFile(file.path) && readScriptVariables(file).length > 0)
  return module => scripts.filter(file => canScriptBeFor(file, module, root)).flatMap(readScriptVariables)
}

/** An input of an installer is no longer a plain manifest, so a manifest with a command is left out. */
export const listScriptPaths = (scripts: readonly ChartFile[]): string[] =>
  scripts.flatMap(file => (/^kind:/m.test(file.text()) ? [] : file.path))
