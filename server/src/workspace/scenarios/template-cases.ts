/** A template that is not rendered can have any of its branches. Some of these combinations are compared. */
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeByObject, once } from '../../base/memoize.ts'
import { createObject, type KubernetesObject } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { isDeep } from '../../yaml/deep.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { type Branch, branchesIn } from '../../yaml/template/branches.ts'
import { findParts } from '../../yaml/template/find-parts.ts'
import { regionsOf } from '../../yaml/template/regions.ts'
import type { Node, Span } from '../../yaml/tree.ts'
import { type Cluster, createCluster } from '../cluster.ts'
import type { Snapshot } from '../snapshot.ts'
import type { SourceFile } from '../source-file.ts'
import type { Assumption, Scenario } from './scenario.ts'

export interface BranchOptions {
  /**
   * The cases that are compared. With "each", every branch is also tried alone: one condition can add a policy that isolates a
   * pod, and another one the rule that allows a connection.
   */
  branches: 'all' | 'all or none' | 'each'
  /** More objects can only allow more, so all branches and none decide if there are too many to try each. */
  isMonotonic?: boolean
}

const WITH_BRANCHES: Assumption = {
  reason: "the template's conditions",
  condition: "the template's conditions are true",
}

const WITH_SOME_BRANCHES = { ...WITH_BRANCHES, condition: "only some of the template's conditions are true" }

export function templateChoice(
  cluster: Cluster,
  snapshot: Snapshot,
  { branches: tried, isMonotonic }: BranchOptions,
  namespace: string,
): Scenario {
  const all = { cluster: cluster.appliedTo(namespace) }
  const [none, ...single] = tried === 'all' ? [] : cluster.memo(createCases)(snapshot)
  if (!none) return all
  const caseOf = (build: () => Cluster, assumption: Assumption) => ({
    scenario: () => ({ cluster: build().appliedTo(namespace) }),
    assume: () => assumption,
  })
  const some = tried === 'each' ? single.slice(0, INPUT_LIMITS.alternatives) : []
  return {
    cases: [
      caseOf(() => cluster, WITH_BRANCHES),
      ...some.map(build => caseOf(build, WITH_SOME_BRANCHES)),
      caseOf(none, WITH_BRANCHES),
    ],
    ...(tried === 'each' && !isMonotonic && some.length < single.length && { untried: WITH_BRANCHES }),
  }
}

/** The clusters if no condition is true, and if only those of one branch are; none without conditions. */
const createCases = (cluster: Cluster) =>
  memoizeByObject((snapshot: Snapshot): (() => Cluster)[] => {
    const distinct = new Map<string, Branch>([['', []]])
    policiesWith(cluster, snapshot, branch => Boolean(distinct.set(branch.join(), branch)))
    const clusterWith = (chosen: Branch) =>
      createCluster(
        policiesWith(cluster, snapshot, branch => branch.every(one => chosen.includes(one))),
        cluster.manifests,
      )
    const branches = distinct.size > 1 ? [...distinct.values()].sort((a, b) => a.length - b.length) : []
    return branches.map(chosen => once(() => clusterWith(chosen)))
  })

function policiesWith({ policies }: Cluster, { files }: Snapshot, isTaken: (branch: Branch) => boolean) {
  return policies.flatMap(({ object, analyzer }) => {
    const file = files.get(object.uri)
    const before = (file && branchesBefore(file).get(object.outer)) ?? []
    const part = object.document.template ? takenPart(object, before, isTaken) : isTaken(before) && object
    return part ? [{ object: part, analyzer }] : []
  })
}

/** A condition can contain several documents. Returns the branch in which each one starts. */
const branchesBefore = memoizeByObject((file: SourceFile) => {
  const starts = new Map<YamlDocument, Branch>()
  let branch: Branch = []
  for (const { document } of file.stream().documents) {
    starts.set(document, branch)
    if (document.template) branch = branchesIn(document.text, branch)(document.text.length)
  }
  return starts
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
