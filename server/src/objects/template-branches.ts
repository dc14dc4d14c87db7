/**
 * The YAML tree of an unrendered template contains all of its if/else branches at once. This module prunes the tree so
 * that only selected branches remain.
 */

import { isDeepTree } from '../yaml/deep.ts'
import { deref } from '../yaml/fields.ts'
import { nodeAt } from '../yaml/locate.ts'
import { parseDocument } from '../yaml/parse/parse-document.ts'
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
 * Removes the entries and items of an unrendered template whose branch fails `isTaken`. A branch lists the enclosing
 * conditions, such as ["if .Values.enabled"]; `branchAtStart` has those opened in earlier documents, and `UNSEEN`
 * stands for an unknown condition. Returns the same object if nothing is removed, and undefined if nothing remains.
 */
export function keepTakenBranches(
  object: KubernetesObject,
  isTaken: (branch: Branch) => boolean,
  branchAtStart: Branch = [],
): KubernetesObject | undefined {
  const branchAt = createBranchFinder(object.document.text, branchAtStart)
  let isUnchanged = true
  const isKept = ({ start }: Span): boolean => {
    const branch = branchAt(start)
    const isBranchTaken = isTaken(
      branch.length === 0 && object.memo(findTemplateRegions).at(start).id !== 0 ? UNSEEN : branch,
    )
    isUnchanged &&= isBranchTaken
    return isBranchTaken
  }
  const pruneNode = <T extends Node>(node: T): T => {
    if (node.type === 'mapping') return { ...node, entries: pruneChildren(node.entries) }
    return node.type === 'sequence' ? { ...node, items: pruneChildren(node.items) } : node
  }
  const pruneChildren = <T extends Span & { value: Node }>(parts: T[]): T[] =>
    parts.filter(isKept).map(part => ({ ...part, value: pruneNode(part.value) }))
  // A tree that is too deep to rebuild is kept or dropped as a whole.
  if (isDeepTree(object.root)) return isTaken(UNSEEN) ? object : undefined
  const root = pruneNode(object.root)
  if (isUnchanged) return object
  const kind = createReader(root, []).optionalText('kind')
  return root.entries.length > 0 ? createKubernetesObject({ ...object, root, kind: kind ?? object.kind }) : undefined
}

/**
 * Like `keepTakenBranches`, for a template whose branches are not valid YAML together, so that its tree is a guess. Blanks
 * the lines of the other branches, which keeps all offsets, and parses the text again.
 */
export function parseTakenBranches(
  object: KubernetesObject,
  isTaken: (branch: Branch) => boolean,
  branchAtStart: Branch,
): KubernetesObject | undefined {
  const { text } = object.document
  const branchAt = createBranchFinder(text, branchAtStart)
  const controls = findTemplateParts(text).filter(({ kind }) => kind !== 'output' && kind !== 'silent')
  const pieces = controls.map(({ start, end }, index) => {
    const body = text.slice(end, controls[index + 1]?.start)
    return text.slice(start, end) + (isTaken(branchAt(end)) ? body : body.replace(/[^\r\n]/g, ' '))
  })
  const document = parseDocument(text.slice(0, controls[0]?.start) + pieces.join(''), { templates: true })
  const root = deref(nodeAt(document.root, object.path))
  return root?.type === 'mapping' ? createKubernetesObject({ ...object, document, root }) : undefined
}
