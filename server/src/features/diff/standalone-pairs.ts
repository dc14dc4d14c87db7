/** An audit policy is not applied to a cluster, so each is compared on its own, wherever it is. */
import type { Analyzer } from '../../analyzers/analyzer.ts'
import { objectsOfDocument } from '../../analyzers/objects.ts'
import type { DiffOptions } from '../../api/diff.ts'
import { groupBy } from '../../base/group-by.ts'
import { mapVersions, type Versions } from '../../objects/changes.ts'
import { createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { isFileUnchanged } from './cluster-pairs.ts'

interface Standalone {
  object: KubernetesObject
  analyzer: Analyzer
  deployment: string
}

export type StandalonePair = Omit<Standalone, 'object'> & Partial<Versions<KubernetesObject>>

/** Policies with the same key are paired in their order. What is left tries the next key, as after a file is renamed. */
const KEYS: readonly ((policy: Standalone) => string)[] = [
  ({ object, deployment }) => `${deployment} ${object.uri}`,
  ({ object }) => object.document.text,
  () => '',
]

export function pairStandalonePolicies(
  snapshots: Versions<Snapshot>,
  clusters: readonly Versions<readonly Deployment[]>[],
  options: DiffOptions,
): StandalonePair[] {
  const left = mapVersions(version => {
    const { files, reader } = snapshots[version]
    const deployments = [...new Set(clusters.flatMap(pair => pair[version]))]
    const policies = (objects: readonly KubernetesObject[], path: string): Standalone[] =>
      objects.flatMap(object => {
        const policy = reader.policyOf(object)
        return policy && !policy.analyzer.storage ? { ...policy, deployment: snapshots.after.nameOf(path) } : []
      })
    // Values and patches can change a policy whose own file is unchanged.
    const built = deployments.flatMap(({ resources, path }) =>
      policies(
        resources.flatMap(({ object }) => (object.rendered ? withEmbedded(object) : object.patches ? object : [])),
        path,
      ),
    )
    const written = [...files.values()]
      .filter(({ path, uri }) => !isFileUnchanged(path, snapshots) && !built.some(({ object }) => object.uri === uri))
      .filter(
        ({ path }) => options.deployment === undefined || deployments.some(deployment => deployment.files.has(path)),
      )
      .flatMap(file => policies(file.objects(), file.path.replace(/\/?[^/]*$/, '')))
    return new Set([...built, ...written])
  })
  const pairs = KEYS.flatMap(keyOf => {
    const candidates = groupBy([...left.before], keyOf)
    return [...left.after].flatMap(policy => {
      const old = candidates.get(keyOf(policy))?.shift()
      return old && left.before.delete(old) && left.after.delete(policy)
        ? { ...policy, before: old.object, after: policy.object }
        : []
    })
  })
  const added = Array.from(left.after, policy => ({ ...policy, after: policy.object }))
  return [...pairs, ...added, ...Array.from(left.before, policy => ({ ...policy, before: policy.object }))]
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
