/** A template of Jinja or another tool is not rendered. It is read as written, with all of its branches. */
import { memoizeByObject } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { keepTakenBranches } from '../../objects/taken-part.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { type Branch, createBranchFinder } from '../../yaml/template/branches.ts'
import { type Cluster, createCluster } from '../cluster.ts'
import type { Snapshot } from '../snapshot.ts'
import type { SourceFile } from '../source-file.ts'
import type { Condition } from './compare.ts'

export const WITH_CONDITIONS: Condition = {
  reason: "the template's conditions",
  holdsIf: "the template's conditions are true",
}

export interface Unconditional {
  /** What is left if no condition is true. */
  cluster: Cluster
  /** The documents of the objects that are not whole in it. */
  changed: ReadonlySet<YamlDocument>
  /** The number of different branches. */
  branches: number
}

/** The cluster as it is if no condition of a template is true. undefined if no policy has a condition, or is in one. */
export const withoutConditions = (cluster: Cluster, snapshot: Snapshot): Unconditional | undefined =>
  cluster.memo(createConditionRemover)(snapshot)

/**
 * Makes a copy of a cluster without the parts of policies that are under a condition of an unrendered template. If the
 * answer differs there, it depends on those conditions. Returns undefined if there are none.
 */
const createConditionRemover = ({ policies, manifests }: Cluster) =>
  memoizeByObject(({ files }: Snapshot): Unconditional | undefined => {
    const keepBranches = (object: KubernetesObject, isTaken: (branch: Branch) => boolean) => {
      const file = object.rendered ? undefined : files.get(object.uri)
      const before = (file && findDocumentBranches(file).get(object.outer)) ?? []
      if (object.document.template) return keepTakenBranches(object, isTaken, before)
      return isTaken(before) ? object : undefined
    }
    const branches = new Set<string>()
    const recordBranch = (branch: Branch) => {
      if (branch.length > 0) branches.add(branch.join())
      return true
    }
    for (const { object } of policies) keepBranches(object, recordBranch)
    if (branches.size === 0) return undefined
    const reduced = policies.map(({ object, analyzer }) => ({
      object,
      analyzer,
      rest: keepBranches(object, ({ length }) => length === 0),
    }))
    return {
      cluster: createCluster(
        reduced.flatMap(({ rest, analyzer }) => (rest ? { object: rest, analyzer } : [])),
        manifests,
      ),
      changed: new Set(reduced.flatMap(({ object, rest }) => (object === rest ? [] : object.outer))),
      branches: branches.size,
    }
  })

/** A condition can contain several documents. Returns the branch in which each one starts. */
export const findDocumentBranches = memoizeByObject((file: SourceFile) => {
  const starts = new Map<YamlDocument, Branch>()
  let branch: Branch = []
  for (const { document } of file.stream().documents) {
    starts.set(document, branch)
    if (document.template) branch = createBranchFinder(document.text, branch)(document.text.length)
  }
  return starts
})
