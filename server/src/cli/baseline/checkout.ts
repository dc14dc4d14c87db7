/**
 * Finds committed changes that a sparse checkout or a Git filter hides. They matter because Flux and Argo CD apply the
 * commit, not the checkout.
 */

import { existsSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { isPathWithin } from '../../node/files/boundary.ts'
import type { WorkTree } from './work-tree.ts'

/** A changed file whose committed content is not on the disk. Its path is real and absolute. */
export interface UnseenChange {
  path: string
  /** "it is not in the sparse checkout" */
  reason: string
}

export interface Revision {
  /** The blob that the revision has at a path. */
  idAt(path: string): string | undefined
  /** Whether the file on the disk is known to be that blob. */
  isUnchanged(path: string): boolean
}

/**
 * Finds changed files whose content in Git cannot be read from the disk: a sparse checkout omits them (`isLeftOut`), or
 * .gitattributes converts them on checkout.
 */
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
  const changedEntries = index.filter(([path, { isSubmodule }]) => !isSubmodule && canMatter(path) && hasChanged(path))
  const omittedPaths = changedEntries
    .map(([path]) => path)
    .filter(path => workTree.isLeftOut(path) && isStagedChange(path))
  const entriesDifferingOnDisk = changedEntries.filter(
    ([path, { id }]) => !workTree.isLeftOut(path) && !isDeletedArchive(path) && !workTree.hasContentOf(path, id),
  )
  const convertedPaths = workTree.selectConvertedFiles(entriesDifferingOnDisk.map(([path]) => path))
  return [
    ...omittedPaths.map(path => ({ path, reason: 'it is not in the sparse checkout' })),
    ...convertedPaths.map(path => ({ path, reason: 'a filter in .gitattributes converts it' })),
  ]
}

/** An update replaces an archive with one of another name. If the old one counted as unread, it would stay in the chart. */
const isDeletedArchive = (path: string): boolean => path.endsWith('.tgz') && !existsSync(path)
