/** Terraform's functions that read files. A path is relative to the root module. */

import type { HclParser } from '../../api/hcl.ts'
import { fileNameOfPath } from '../../base/file-names.ts'
import { matchesGlob } from '../../helm/functions/pattern.ts'
import { failRendering, RenderError, spendCharacters } from '../../helm/model/failure.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { attempt } from '../attempt.ts'
import type { Lookup } from '../lookup.ts'
import { evaluateHcl, type HclScope } from './hcl/evaluate.ts'
import { parseHclTemplate } from './hcl/parse.ts'
import type { Expression } from './hcl/syntax.ts'
import { deriveUnknown, type HclList, type HclValue, isUnknown, toHclMap, toHclSet } from './hcl/values.ts'

export interface FileAccess {
  lookup: Lookup
  parser: HclParser
  rootFolder: string
  /** The files that were read, by their text. */
  filesByText: Map<string, ChartFile>
  readPaths: Set<string>
}

/** Records the read. Returns undefined if the text is not known. */
export function readFileText(file: ChartFile, { filesByText, readPaths }: FileAccess): string | undefined {
  // The editor does not keep the text of every JSON file.
  if (file.unreadReason !== undefined || (file.text() === '' && file.path.endsWith('.json'))) return undefined
  spendCharacters(file.text().length)
  filesByText.set(file.text(), file)
  readPaths.add(file.path)
  return file.text()
}

/** Returns undefined if the files lack it. It can be generated, ignored by Git, or of a type that is not loaded. */
function readFile(path: HclValue | undefined, access: FileAccess): ChartFile | undefined {
  if (typeof path !== 'string' || /^[/~]/.test(path)) return undefined
  const fullPath = access.lookup.join(access.rootFolder, path)
  // A diff lists a change to a file that is not loaded.
  access.readPaths.add(fullPath)
  const file = access.lookup.fileAt(fullPath)
  return file && readFileText(file, access) !== undefined ? file : undefined
}

const templates = new WeakMap<ChartFile, Expression>()

/** A template only sees the variables that are passed to it. */
export function renderHclTemplate(template: Expression, variables: HclValue, scope: HclScope): HclValue {
  const resolve = (name: string) => {
    if (isUnknown(variables)) return deriveUnknown(name, [variables])
    const value = toHclMap(variables).get(name)
    return value === undefined ? failRendering('a variable is missing') : value
  }
  return evaluateHcl(template, { ...scope, resolve, place() {} })
}

function renderFile([path, variables = null]: HclList, access: FileAccess, scope: HclScope): HclValue | undefined {
  const file = readFile(path, access)
  if (!file) return undefined
  const template = templates.get(file) ?? attempt(() => parseHclTemplate(file.text(), access.parser))
  if (template instanceof RenderError)
    return {
      ...deriveUnknown('template', [file.text(), variables]),
      title: file.path,
      cause: { why: 'not-evaluated', origin: { file, start: 0, end: 0 }, message: 'the template cannot be parsed' },
    }
  templates.set(file, template)
  return renderHclTemplate(template, variables, scope)
}

/** Only manifests and templates are certain to be loaded, so any other pattern may match more files. */
function listFiles([folder, pattern]: HclList, { lookup, rootFolder }: FileAccess): HclValue | undefined {
  if (
    typeof folder !== 'string' ||
    typeof pattern !== 'string' ||
    !/^[^[{]*\.(?:ya?ml|json|t(?:m|ft)?pl)$/.test(pattern)
  )
    return undefined
  const top = lookup.join(rootFolder, folder)
  const listBelow = (path: string): string[] =>
    lookup.isFolder(path) ? lookup.listChildren(path).flatMap(listBelow) : [path]
  if (!lookup.isFolder(top)) return undefined
  const names = listBelow(top).map(path => path.slice(top === '' ? 0 : top.length + 1))
  const globs = [pattern, pattern.replace('**/', '')].map(glob => glob.replace(/^\.?\//, ''))
  return toHclSet(names.filter(name => globs.some(glob => matchesGlob(glob, name))))
}

/** A path with unknown parts, such as "${terraform.workspace}.yaml", can mean each file that fits it. */
function readFittingFiles(path: HclValue | undefined, access: FileAccess): string[] {
  if (!isUnknown(path) || path.pattern === undefined) return []
  const glob = access.lookup.join(access.rootFolder, path.pattern).replaceAll(PLACEHOLDER, '*')
  return access.lookup.expand(glob).map(file => readFileText(file, access) ?? '')
}

type FileFunction = (args: HclList, access: FileAccess, scope: HclScope) => HclValue | undefined

const FILE_FUNCTIONS = new Map<string, FileFunction>([
  // The place of the repository is unknown, and the relative path means the same file.
  ['abspath', ([path]) => path],
  ['file', ([path], access) => readFile(path, access)?.text()],
  ['fileexists', ([path], access) => readFile(path, access) && true],
  ['fileset', listFiles],
  ['templatefile', renderFile],
])

export function callFileFunction(
  name: string,
  args: HclList,
  access: FileAccess,
  scope: HclScope,
): HclValue | undefined {
  const work = FILE_FUNCTIONS.get(name)
  if (!work) return undefined
  const unknown = () => ({
    ...deriveUnknown(name, [args, readFittingFiles(args[0], access)]),
    ...(typeof args[0] === 'string' && { title: `the file ${fileNameOfPath(args[0])}` }),
  })
  return work(args, access, scope) ?? unknown()
}
