import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import type { Change, Json } from '../../../yaml/change.ts'
import type { IPBlock } from './model.ts'

type Selector = { [key: string]: Json }

const selectorOf = (labels: Iterable<readonly [string, string]>): Selector => ({
  matchLabels: Object.fromEntries(labels),
})

/** A peer for pods with these labels; `policyNamespace` is the policy's namespace. */
export const buildPodPeer = (
  labels: Iterable<readonly [string, string]>,
  namespace: string,
  policyNamespace: string,
): Selector => ({
  ...(namespace !== policyNamespace && { namespaceSelector: selectorOf([[NAMESPACE_NAME_LABEL, namespace]]) }),
  podSelector: selectorOf(labels),
})

/** Adds a range to "except". */
export const addExceptRanges = ({ path, except }: IPBlock, ranges: string[]): Change[] =>
  except.length > 0
    ? ranges.map(value => ({ op: 'append', path: [...path, 'except'], value }))
    : [{ op: 'insert', path, key: 'except', value: ranges }]
