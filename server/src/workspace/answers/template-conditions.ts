/**
 * Handles conditions in templates that are not rendered, such as Jinja. They are read as written, with all branches
 * included.
 */
import { memoizeByObject, memoizeUntilDropped } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { keepTakenBranches } from '../../objects/template-branches.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { type Branch, createBranchFinder } from '../../yaml/template/branches.ts'
import type { SourceFile } from '../files/source-file.ts'
import { type Cluster, createCluster } from '../snapshot/cluster.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import type { Condition } from './rows.ts'

export const WITH_CONDITIONS: Condition = {
  reason: "the template's conditions",
  holdsIf: "the template's conditions are true",
}

interface Unconditional {
  /** The cluster with all conditional branches removed. */
  cluster: Cluster
  /** The documents whose objects were partly or completely removed. */
  changed: ReadonlySet<YamlDocument>
  /** The number of different branches. */
  branches: number
}

/**
 * Returns the cluster with all conditional template branches removed, or undefined if no policy contains a branch or is
 * inside one.
 */
export const withoutConditions = (cluster: Cluster, snapshot: Snapshot): Unconditional | undefined =>
  cluster.memo(createConditionRemover)(snapshot)

/**
 * Creates a function, cached per snapshot, that removes everything inside the "if" branches of unrendered templates
 * from a cluster's policies. It returns undefined if there are no branches. An empty `Branch` means unconditional.
 */
const createConditionRemover = ({ policies, manifests }: Cluster) =>
  memoizeByObject(({ files }: Snapshot): Unconditional | undefined => {
    const keepBranches = (object: KubernetesObject, isTaken: (branch: Branch) => boolean) => {
      const file = object.rendered ? undefined : files.get(object.uri)
      const enclosingBranch = (file && findDocumentBranches(file).get(object.outer)) ?? []
      if (object.document.template) return keepTakenBranches(object, isTaken, enclosingBranch)
      return isTaken(enclosingBranch) ? object : undefined
    }
    // The first pass keeps everything, and only counts the branches.
    const branches = new Set<string>()
    const recordBranch = (branch: Branch) => {
      if (branch.length > 0) branches.add(branch.join())
      return true
    }
    for (const { object } of policies) keepBranches(object, recordBranch)
    if (branches.size === 0) return undefined
    const reducedPolicies = policies.map(({ object, analyzer }) => ({
      object,
      analyzer,
      rest: keepBranches(object, ({ length }) => length === 0),
    }))
    return {
      cluster: createCluster(
        reducedPolicies.flatMap(({ rest, analyzer }) => (rest ? { object: rest, analyzer } : [])),
        manifests,
      ),
      changed: new Set(reducedPolicies.flatMap(({ object, rest }) => (object === rest ? [] : object.outer))),
      branches: branches.size,
    }
  })

/** Maps each document of a file to the template branch in which it starts. A branch can span several documents. */
export const findDocumentBranches = memoizeUntilDropped((file: SourceFile) => {
  const starts = new Map<YamlDocument, Branch>()
  let branch: Branch = []
  for (const { document } of file.stream().documents) {
    starts.set(document, branch)
    if (document.template) branch = createBranchFinder(document.text, branch)(document.text.length)
  }
  return starts
})

/** Creates a predicate for objects that an unrendered template only writes under a condition, for use with `snapshot.memo`. */
export const createConditionalTest = ({ files }: Snapshot) =>
  function isConditional({ uri, outer, rendered }: KubernetesObject): boolean {
    const file = rendered ? undefined : files.get(uri)
    return file !== undefined && findConditionalDocuments(file).has(outer)
  }

const findConditionalDocuments = memoizeUntilDropped((file: SourceFile): ReadonlySet<YamlDocument> => {
  const startsInBranch = ([{ template, text, root }, branch]: [YamlDocument, Branch]) =>
    (template ? createBranchFinder(text, branch)(root?.start ?? 0) : branch).length > 0
  return new Set([...findDocumentBranches(file)].filter(startsInBranch).map(([document]) => document))
})
