/**
 * Finds committed changes that a sparse checkout or a Git filter hides. They matter because Flux and Argo CD apply the
 * commit, not the checkout.
 */

import { basename, dirname } from 'node:path'
import { isPathWithin } from '../../node/files/boundary.ts'
import type { WorkTree } from './work-tree.ts'

/** A changed file whose committed content is not on the disk. Its path is real and absolute. */
export interface UnseenChange {
  path: string
  /** Completes the sentence "FILE, which …". */
  reason: string
}

export interface Revision {
  /** The blob that the revision has at a path. */
  idAt(path: string): string | undefined
  /** Whether the file on the disk is known to be that blob. */
  isUnchanged(path: string): boolean
}

/** Finds the files in Git's index that differ from a revision, and that the checkout lacks or has converted. */
export function findUnseenChanges(
  revision: Revision,
  workTree: WorkTree,
  canMatter: (path: string) => boolean,
): UnseenChange[] {
  const index = [...workTree.index()]
  const isStagedChange = (path: string) => workTree.index().get(path)?.id !== revision.idAt(path)
  const foldersWithNewAttributes = index
    .filter(([path]) => basename(path) === '.gitattributes' && isStagedChange(path))
    .map(([path]) => dirname(path))
  const hasChanged = (path: string) =>
    isStagedChange(path) ||
    foldersWithNewAttributes.some(folder => isPathWithin(folder, path)) ||
    !(workTree.isLeftOut(path) || revision.isUnchanged(path))
  const changed = index.filter(([path, { isSubmodule }]) => !isSubmodule && canMatter(path) && hasChanged(path))
  const leftOut = changed.map(([path]) => path).filter(path => workTree.isLeftOut(path) && isStagedChange(path))
  const differing = changed.filter(([path, { id }]) => !workTree.isLeftOut(path) && !workTree.hasContentOf(path, id))
  const converted = workTree.selectConvertedFiles(differing.map(([path]) => path))
  return [
    ...leftOut.map(path => ({ path, reason: 'is not in the sparse checkout' })),
    ...converted.map(path => ({ path, reason: 'Git converts when it is checked out (.gitattributes)' })),
  ]
}
