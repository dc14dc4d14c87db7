import { groupBy } from '../../base/group-by.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { createObject, type KubernetesObject } from '../../objects/object.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { isDeep } from '../../yaml/deep.ts'
import { type Branch, branchesIn } from '../../yaml/template/branches.ts'
import { findParts } from '../../yaml/template/find-parts.ts'
import { regionsOf } from '../../yaml/template/regions.ts'
import type { Node, Span } from '../../yaml/tree.ts'
import type { Contents } from './target-namespaces.ts'

/** Each case needs its own index of all objects. */
export const MAX_CASES = 64

/** The contents without what conditions of templates and subcharts can omit; undefined if there is nothing. */
export function certainContents(contents: Contents): Contents | undefined {
  const certain = contentsWith(contents, branch => branch.length === 0)
  const isSame = contents.objects.every(({ object }, i) => object === certain.objects[i]?.object)
  return isSame ? undefined : certain
}

/**
 * The contents if no condition is true, and if only those of one branch are. All and none are not enough to compare: one
 * condition can add a policy that isolates a pod, and another one the rule that allows a connection.
 */
export function templateCases(contents: Contents): (() => Contents)[] {
  const branches = new Set<Branch>()
  contentsWith(contents, branch => Boolean(branches.add(branch)))
  const distinct = new Map([[], ...branches].map(branch => [branch.join(), branch]))
  if (distinct.size === 1) return []
  return [...distinct.values()]
    .sort((a, b) => a.length - b.length)
    .map(chosen => () => contentsWith(contents, branch => branch.every(one => chosen.includes(one))))
}

function contentsWith({ objects, cluster, documents = [] }: Contents, isTaken: (branch: Branch) => boolean): Contents {
  const optional = cluster.charts.flatMap(chart => chart.optional)
  const taken = objects.flatMap(({ object, analyzer }) => {
    const subcharts = optional.filter(folder => object.uri.startsWith(folder))
    const before = [...subcharts, ...(branchesBefore(documents)(object.uri).get(object.index) ?? [])]
    const part = object.document.template ? takenPart(object, before, isTaken) : isTaken(before) && object
    return part ? [{ object: part, analyzer }] : []
  })
  return { objects: taken, cluster }
}

/** A condition can contain several documents. Returns the branch in which each one starts, by file and index. */
const branchesBefore = memoizeByObject((documents: readonly SourceDocument[]) => {
  const files = groupBy(documents, ({ uri }) => uri)
  return memoize((uri: string) => {
    const starts = new Map<number, Branch>()
    let branch: Branch = []
    for (const { document, index } of (files.get(uri) ?? []).map(one => one.document)) {
      starts.set(index, branch)
      if (document.template) branch = branchesIn(document.text, branch)(document.text.length)
    }
    return starts
  })
})

const branchesAfter = ({ document }: KubernetesObject) =>
  memoize((before: string) => branchesIn(document.text, JSON.parse(before)))
export const regionsIn = ({ document }: KubernetesObject) => regionsOf(findParts(document.text))
const UNSEEN: Branch = ['a condition in a document that was not read']

/** Returns the same object if nothing is omitted. */
export function takenPart(
  object: KubernetesObject,
  before: Branch,
  isTaken: (branch: Branch) => boolean,
): KubernetesObject | undefined {
  const branchAt = object.memo(branchesAfter)(JSON.stringify(before))
  let isWhole = true
  const isKept = ({ start }: Span): boolean => {
    const branch = branchAt(start)
    const is = isTaken(branch.length === 0 && object.memo(regionsIn).at(start).id !== 0 ? UNSEEN : branch)
    isWhole &&= is
    return is
  }
  const taken = <T extends Node>(node: T): T => {
    if (node.type === 'mapping') return { ...node, entries: kept(node.entries) }
    return node.type === 'sequence' ? { ...node, items: kept(node.items) } : node
  }
  const kept = <T extends Span & { value: Node }>(parts: T[]): T[] =>
    parts.filter(isKept).map(part => ({ ...part, value: taken(part.value) }))
  if (isDeep(object.root)) return isTaken(UNSEEN) ? object : undefined
  const root = taken(object.root)
  if (isWhole) return object
  const kind = readerOf(root, []).optionalText('kind')
  return root.entries.length > 0 ? createObject({ ...object, root, kind: kind ?? object.kind }) : undefined
}
