/** Tells a path that a build lacks by mistake from one that is created before the build. */

import { KUSTOMIZATION_FILES } from '../../base/file-names.ts'
import { listScriptLinesNaming } from './named-by-script.ts'
import { listAncestorFolders, resolvePath } from './paths.ts'
import type { WorkTreeSettings } from './work-tree.ts'

/** A path that Git ignores, or that a script names, is probably created before the build. */
export type Absence = 'missing' | 'no kustomization' | 'ignored' | 'scripted'

/** Returns undefined unless there is certainly no file or kustomization at a path. */
export function findAbsence(path: string, { findWorkTree }: WorkTreeSettings): Absence | undefined {
  const workTree = findWorkTree?.(path)
  const name = workTree?.nameOf(path)
  if (!workTree || name === undefined) return undefined
  const isFolder = workTree.lookUp(name) === 'folder'
  const names = isFolder ? KUSTOMIZATION_FILES.map(file => resolvePath(name, file)) : [name]
  const states = names.map(workTree.lookUp)
  if (!states.every(state => state === 'missing' || state === 'ignored')) return undefined
  if (states.includes('ignored')) return 'ignored'
  // A generator such as controller-gen is given the folder of its output.
  const absent = [...names, ...listAncestorFolders(name).filter(folder => workTree.lookUp(folder) === 'missing')]
  if (absent.some(each => listScriptLinesNaming(each, workTree).length > 0)) return 'scripted'
  return isFolder ? 'no kustomization' : 'missing'
}
