/** Finds the applications that deploy the root of their source. The path "." exists in every folder, and can need all files. */

import { once } from '../../base/memoize.ts'
import { mayHaveEntryPoint } from '../files/deployers.ts'
import { joinPath, listAncestorFolders } from '../files/paths.ts'
import { type SourceFile, withUri } from '../files/source-file.ts'
import { listDeployedRoots } from '../installed/repository.ts'
import { isInChart, isYamlPath, type Reference, type RepositoryIndex, toFolderReference } from './references.ts'

const ROOT_PATH = /\bpath["']?: *["']?\.?\/?["']? *(?:[,}#]|$)/gm

/** A variable, a patch or a template can make a path of "." or "./". */
const ROOT_WORD = /(?:[:=[,-] *|["'])\.\/?(?=["'\s,}\]]|$)/m

/** Without a path, Flux also builds the root. */
const hasRootPath = (text: string): boolean =>
  text.search(ROOT_PATH) >= 0 || (text.includes('sourceRef') && !text.includes('path'))

export function listRootReferences(index: RepositoryIndex): (Reference & { referrer: string })[] {
  const files = [...index.files.values()].filter(({ path }) => isYamlPath(path))
  const isPlain = ({ path }: SourceFile) => !isInChart(path, index)
  // The files of a work tree only have their text.
  const listParsable = () => files.filter(isPlain).map(file => withUri(file, file.uri))
  const deployedRoots = once(() => listDeployedRoots([...index.files.keys()], listParsable()))
  const usedRoots = once(() => new Set(files.flatMap(file => listUsedRoots(file, index))))
  return files.flatMap(file => {
    const text = file.text()
    if (!mayHaveEntryPoint(text)) return []
    const isWritten = isPlain(file) && hasRootPath(text)
    const isComputed = ROOT_WORD.test(isPlain(file) ? text.replace(ROOT_PATH, '') : text)
    const isRoot = (folder: string) =>
      (isWritten && deployedRoots().some(each => each.file === file.path && each.root === folder)) ||
      (isComputed && usedRoots().has(folder))
    return (isWritten || isComputed ? listAncestorFolders(file.path) : []).map(folder => ({
      ...toFolderReference(folder, index, { isCandidate: !isRoot(folder) }),
      referrer: file.path,
    }))
  })
}

const FOLDER_SETTING = /(?:path|dir|directory|folder|value)["']?: *["']?(?:\.\/)?([\w*][\w./-]*)/gi

/** Lists the folders from which a file names another one. A build takes no other folder for a root (installed/repository.ts). */
function listUsedRoots({ path, text }: SourceFile, { folders }: RepositoryIndex): string[] {
  const words = Array.from(text().matchAll(FOLDER_SETTING), ([, word = '']) => word)
  const isBelowRoot = words.includes('*') || path.endsWith('gotk-sync.yaml')
  return listAncestorFolders(path).filter(
    (root, level) => (isBelowRoot && level === 1) || words.some(word => folders.has(joinPath(root, word))),
  )
}
