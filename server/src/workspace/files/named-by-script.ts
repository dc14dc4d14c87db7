/** Searches the scripts of a repository for a path. They are not evaluated, so a script may read, write or apply it. */

import { isInstallerFileName, isKustomization, isYamlFileName, toTypedPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { resolvePath } from './paths.ts'
import type { SourceFile } from './source-file.ts'
import type { WorkTree, WorkTreeSettings } from './work-tree.ts'

/** Pipelines and task runners keep their commands in such fields. */
const COMMAND_FIELD = /^[ -]*(?:run|\w*script|cmds?|commands?|bash|shell):|^apiVersion: *skaffold\//m

export const isScript = memoizeByObject(
  (file: SourceFile): boolean =>
    isInstallerFileName(toTypedPath(file)) ||
    /(?:^|\/)package\.json$|\.(?:[cm]?js|rb)$/.test(file.path) ||
    (isYamlFileName(file.path) && !isKustomization(file.path) && COMMAND_FIELD.test(file.text())),
)

const listScripts = memoizeByObject((workTree: WorkTree) => workTree.scan().files.filter(isScript))

interface FilesInWorkTree {
  files: ReadonlyMap<string, SourceFile>
  settings: WorkTreeSettings
}

/** Lists the scripts of a snapshot's repository. Use it with `snapshot.memo`. */
export function listScriptsAround({ files, settings }: FilesInWorkTree): SourceFile[] {
  const [firstUri = ''] = files.keys()
  return (settings.findWorkTree?.(firstUri)?.scan().files ?? [...files.values()]).filter(isScript)
}

/** Returns the path from the root of the repository, by which a script names a file. */
export const nameInWorkTree = (path: string, { settings }: Pick<FilesInWorkTree, 'settings'>): string =>
  settings.findWorkTree?.(path)?.nameOf(path) ?? path

/** Lists the lines that name a path of the work tree. A word does not count if it names another file that exists. */
export function listScriptLinesNaming(name: string, workTree: WorkTree, scripts = listScripts(workTree)): string[] {
  const steps = name.split('/')
  const lastStep = steps.at(-1) ?? ''
  return scripts.flatMap(script => {
    const namesOtherFile = (word: string) =>
      [resolvePath(script.path, `../${word}`), resolvePath(word)].some(
        path => path !== name && ['file', 'folder'].includes(workTree.lookUp(path) ?? ''),
      )
    const lines = script.text().includes(lastStep) ? script.text().split('\n') : []
    return lines
      .filter(line => line.includes(lastStep))
      .filter(line => listPathWords(line).some(word => canMeanPath(word, steps) && !namesOtherFile(word)))
  })
}

export const withoutComments = (text: string): string => text.replace(/(?:^|[ \t])#.*/gm, '')

/** A download gets the last step of its URL as its name. A word without "." or "/" is only a path after an option or mkdir. */
function listPathWords(line: string): string[] {
  const code = withoutComments(line).replace(/^[ -]*[\w.-]+:(?= |$)/, '')
  const words = code.replace(/\w+:\/\/\S*\/([^\s/"']+?)(?:\.git)?(?=$|[\s"'])/g, './$1').split(/[\s"'`=<>;,:|&]+/)
  return words
    .map(word => word.replace(/^\w*\(|[/)]+$/g, ''))
    .filter((word, i) => /[./]/.test(word) || /^(?:-|mkdir$)/.test(words[i - 1] ?? ''))
}

/** A script can run in any folder, so only the steps after its last variable or ".." count. */
export function canMeanPath(word: string, steps: readonly string[]): boolean {
  const written = word.split('/')
  const known = written.slice(written.findLastIndex(step => /^\.{0,2}$|[$(){}%*]/.test(step)) + 1)
  return known.length > 0 && known.join('/') === steps.slice(-known.length).join('/')
}
