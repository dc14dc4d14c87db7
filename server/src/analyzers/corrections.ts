import type { KubernetesObject } from '../objects/object.ts'
import { deref, fieldsOf } from '../yaml/fields.ts'
import type { Path } from '../yaml/path.ts'
import type { MappingNode, Node } from '../yaml/tree.ts'
import { nodeToValue } from '../yaml/value.ts'
import type { Risk } from './risk.ts'

/** They only determine the kind of an object. */
const HEADER: readonly string[] = ['apiVersion', 'kind']

/**
 * Returns a risk for each place where an edit adds, removes or restructures content, instead of only correcting keys
 * and values. It is used for objects that the API server rejects, which have no behavior to compare.
 */
export function findRisksBeyondCorrection(before: MappingNode, after: MappingNode, path: Path): Risk[] {
  const risks: Risk[] = []
  const open: { old: Node; now: Node; path: Path }[] = [{ old: before, now: after, path }]
  for (let next = open.pop(); next; next = open.pop()) {
    const [old, now] = [deref(next.old), deref(next.now)]
    const parts = old && now && matchingParts(old, now, next.path, next.path === path)
    if (parts) open.push(...parts)
    else risks.push({ would: 'change more than a word', at: next.path })
  }
  return risks
}

/** For a policy whose versions are not compared: any change of its content may allow more. */
export const treatAnyChangeAsRisk = (before: KubernetesObject, after: KubernetesObject): Risk[] =>
  JSON.stringify(nodeToValue(before.root)) === JSON.stringify(nodeToValue(after.root))
    ? []
    : [{ would: 'allow more', at: before.path }]

/** Pairs the children of two nodes by position; undefined if the nodes differ in shape. */
function matchingParts(old: Node, now: Node, path: Path, isRoot: boolean) {
  if (old.type === 'scalar' && now.type === 'scalar') return []
  if (old.type === 'mapping' && now.type === 'mapping') {
    const known = fieldsOf(old)
    const isNewHeader = (key: string) => isRoot && HEADER.includes(key) && !known.get(key)
    const entries = fieldsOf(now).all.filter(({ key }) => !isNewHeader(key))
    if (entries.length !== known.all.length) return undefined
    return known.all.flatMap(({ key, value }, i) => {
      const newValue = entries[i]?.value
      return newValue ? [{ old: value, now: newValue, path: [...path, key] }] : []
    })
  }
  if (old.type === 'sequence' && now.type === 'sequence') {
    if (old.items.length !== now.items.length) return undefined
    return old.items.flatMap(({ value }, i) => {
      const newValue = now.items[i]?.value
      return newValue ? [{ old: value, now: newValue, path: [...path, i] }] : []
    })
  }
  return isWrapped(old, now) ? [] : undefined
}

/** `get` as `[get]`. */
function isWrapped(old: Node, now: Node): boolean {
  const only = now.type === 'sequence' && now.items.length === 1 ? deref(now.items[0]?.value) : undefined
  return old.type === 'scalar' && only?.type === 'scalar' && only.text === old.text
}
