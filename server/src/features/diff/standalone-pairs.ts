/** An audit policy is not applied to a cluster, so each is compared on its own, wherever it is. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import { objectsOfDocument } from '../../analyzers/objects.ts'
import type { DiffOptions } from '../../api/diff.ts'
import { groupBy } from '../../base/group-by.ts'
import { mapVersions, type Version, type Versions } from '../../objects/changes.ts'
import { createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import type { Resource } from '../../workspace/kustomize/resource.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Target } from '../../workspace/target.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { isFileUnchanged } from './cluster-pairs.ts'

interface Standalone {
  object: KubernetesObject
  analyzer: Analyzer
  target: string
}

export type StandalonePair = Omit<Standalone, 'object'> & Partial<Versions<KubernetesObject>>

/**
 * The keys for matching old and new policies, tried in order. Policies with equal keys are paired in document order.
 * Unmatched policies, as after a file rename, fall through to the next key.
 */
const PAIRING_KEYS: readonly ((policy: Standalone) => string)[] = [
  ({ object, target }) => `${target} ${object.uri}`,
  ({ object }) => object.document.text,
  () => '',
]

/**
 * Pairs the old and new versions of audit policies and other policies that are not applied to a cluster. They have no
 * name, so they are matched by `PAIRING_KEYS`. An unmatched policy was added or removed.
 */
export function pairStandalonePolicies(
  snapshots: Versions<Snapshot>,
  clusters: readonly Versions<readonly Target[]>[],
  options: DiffOptions,
): StandalonePair[] {
  const unpairedPolicies = mapVersions(version => {
    const targets = [...new Set(clusters.flatMap(pair => pair[version]))]
    return new Set(listChangeablePolicies(version, targets, snapshots, options))
  })
  const pairs: StandalonePair[] = []
  for (const keyOf of PAIRING_KEYS) {
    const candidates = groupBy([...unpairedPolicies.before], keyOf)
    for (const policy of [...unpairedPolicies.after]) {
      const oldPolicy = candidates.get(keyOf(policy))?.shift()
      if (!oldPolicy) continue
      unpairedPolicies.before.delete(oldPolicy)
      unpairedPolicies.after.delete(policy)
      pairs.push({ ...policy, before: oldPolicy.object, after: policy.object })
    }
  }
  const added = Array.from(unpairedPolicies.after, policy => ({ ...policy, after: policy.object }))
  const removed = Array.from(unpairedPolicies.before, policy => ({ ...policy, before: policy.object }))
  return [...pairs, ...added, ...removed]
}

/**
 * Lists the standalone policies that may have changed: policies in changed files, and rendered or patched policies,
 * which can change while their own file does not.
 */
function listChangeablePolicies(
  version: Version,
  targets: readonly Target[],
  snapshots: Versions<Snapshot>,
  options: DiffOptions,
): Standalone[] {
  const { files, reader } = snapshots[version]
  const toPolicies = (objects: readonly KubernetesObject[], targetPath: string): Standalone[] =>
    objects.flatMap(object => {
      const policy = reader.policyOf(object)
      return policy && !policy.analyzer.storage ? { ...policy, target: snapshots.after.nameOf(targetPath) } : []
    })
  const built = targets.flatMap(({ resources, path }) => toPolicies(resources.flatMap(listGeneratedObjects), path))
  const written = [...files.values()]
    .filter(({ path, uri }) => !isFileUnchanged(path, snapshots) && !built.some(({ object }) => object.uri === uri))
    .filter(({ path }) => options.target === undefined || targets.some(target => target.files.has(path)))
    .flatMap(file => toPolicies(file.objects(), file.path.replace(/\/?[^/]*$/, '')))
  return [...built, ...written]
}

function listGeneratedObjects({ object }: Resource): KubernetesObject[] {
  if (object.rendered) return withEmbedded(object)
  return object.patches ? [object] : []
}

/**
 * Returns a rendered object and the objects embedded in its strings. Ranges in an embedded object map to the start of
 * its string.
 */
function withEmbedded(host: KubernetesObject): KubernetesObject[] {
  const { uri, document, index, outer } = host
  const embedded = objectsOfDocument(uri, { document, index, offset: 0, line: 0 }).flatMap(object => {
    const start = object.outerPath.length > 0 && nodeAt(document.root, object.outerPath)?.start
    return start
      ? createKubernetesObject({ ...object, outer, toRange: () => host.toRange({ start, end: start + 1 }) })
      : []
  })
  return [host, ...embedded]
}
