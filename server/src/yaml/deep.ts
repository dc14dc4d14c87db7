import { memoizeByObject } from '../base/memoize.ts'
import { childrenOf, isCollection, type Node } from './tree.ts'

/** Kubernetes objects have about 20 levels. kube-apiserver reads 10,000, which is too deep for functions that call themselves. */
export const MAX_DEPTH = 500

/** Whether a tree has more levels than an object that people write. It is checked, but not edited or rebuilt. */
export const isDeepTree = memoizeByObject((root: Node): boolean => hasLevels(root, MAX_DEPTH))

const hasLevels = (node: Node, levels: number): boolean =>
  levels === 0 ||
  (isCollection(node) &&
    childrenOf(node).some(
      child => hasLevels(child.value, levels - 1) || ('key' in child && hasLevels(child.key, levels - 1)),
    ))
