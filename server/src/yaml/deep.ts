import { memoizeByObject } from '../base/memoize.ts'
import { childrenOf, isCollection, type Node } from './tree.ts'

/**
 * Kubernetes objects have about 20 levels. kube-apiserver accepts 10,000, which would overflow the stack in recursive
 * functions.
 */
export const MAX_DEPTH = 500

/** Checks whether a tree is nested `MAX_DEPTH` levels or deeper. Such a tree is checked, but not edited or rebuilt. */
export const isDeepTree = memoizeByObject((root: Node): boolean => hasLevels(root, MAX_DEPTH))

const hasLevels = (node: Node, levels: number): boolean =>
  levels === 0 ||
  (isCollection(node) &&
    childrenOf(node).some(
      child => hasLevels(child.value, levels - 1) || ('key' in child && hasLevels(child.key, levels - 1)),
    ))
