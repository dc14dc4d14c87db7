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

/** Policies with the same key are paired in their order. What is left tries the next key, as after a file is renamed. */
const PAIRING_KEYS: readonly ((policy: Standalone) => string)[] = [
  ({ object, target }) => `${target} ${object.uri}`,
  ({ object }) => object.document.text,
  () => '',
]

/**
 * Finds the old version of each policy that is not applied to a cluster. Such policies have no name, so the keys in
 * `PAIRING_KEYS` are tried in turn. What stays without a partner was added or removed.
 */
export function pairStandalonePolicies(
  snapshots: Versions<Snapshot>,
  clusters: readonly Versions<readonly Target[]>[],
  options: DiffOptions,
): StandalonePair[] {
  const unpaired = mapVersions(version => {
    const targets = [...new Set(clusters.flatMap(pair => pair[version]))]
    return new Set(listChangeablePolicies(version, targets, snapshots, options))
  })
  const pairs: StandalonePair[] = []
  for (const keyOf of PAIRING_KEYS) {
    const candidates = groupBy([...unpaired.before], keyOf)
    for (const policy of [...unpaired.after]) {
      const old = candidates.get(keyOf(policy))?.shift()
      if (!old) continue
      unpaired.before.delete(old)
      unpaired.after.delete(policy)
      pairs.push({ ...policy, before: old.object, after: policy.object })
    }
  }
  const added = Array.from(unpaired.after, policy => ({ ...policy, after: policy.object }))
  const removed = Array.from(unpaired.before, policy => ({ ...policy, before: policy.object }))
  return [...pairs, ...added, ...removed]
}

/** The policies in changed files, and those that values or patches can change although their own file is the same. */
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

/** What a rendered object has in a string is placed at the start of that string. */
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
