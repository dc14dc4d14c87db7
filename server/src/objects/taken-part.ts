/** Prunes the tree of an unrendered template, which contains all branches at once, to selected branches. */

import { isDeepTree } from '../yaml/deep.ts'
import { type Branch, createBranchFinder } from '../yaml/template/branches.ts'
import { findTemplateParts } from '../yaml/template/find-parts.ts'
import { pairTemplateRegions } from '../yaml/template/regions.ts'
import type { Node, Span } from '../yaml/tree.ts'
import { createKubernetesObject, type KubernetesObject } from './object.ts'
import { createReader } from './struct-reader.ts'

export const findTemplateRegions = ({ document }: KubernetesObject) =>
  pairTemplateRegions(findTemplateParts(document.text))
const UNSEEN: Branch = ['a condition in a document that was not read']

/**
 * Returns the object with only the entries and items whose template branch passes `isTaken`. `before` is the branch
 * that is open at the start of its document. Returns the same object if nothing is removed, and undefined if nothing
 * remains.
 */
export function keepTakenBranches(
  object: KubernetesObject,
  isTaken: (branch: Branch) => boolean,
  before: Branch = [],
): KubernetesObject | undefined {
  const branchAt = createBranchFinder(object.document.text, before)
  let isWhole = true
  const isKept = ({ start }: Span): boolean => {
    const branch = branchAt(start)
    const is = isTaken(branch.length === 0 && object.memo(findTemplateRegions).at(start).id !== 0 ? UNSEEN : branch)
    isWhole &&= is
    return is
  }
  const taken = <T extends Node>(node: T): T => {
    if (node.type === 'mapping') return { ...node, entries: kept(node.entries) }
    return node.type === 'sequence' ? { ...node, items: kept(node.items) } : node
  }
  const kept = <T extends Span & { value: Node }>(parts: T[]): T[] =>
    parts.filter(isKept).map(part => ({ ...part, value: taken(part.value) }))
  if (isDeepTree(object.root)) return isTaken(UNSEEN) ? object : undefined
  const root = taken(object.root)
  if (isWhole) return object
  const kind = createReader(root, []).optionalText('kind')
  return root.entries.length > 0 ? createKubernetesObject({ ...object, root, kind: kind ?? object.kind }) : undefined
}
