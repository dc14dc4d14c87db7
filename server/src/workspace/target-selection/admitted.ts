/**
 * Determines which of a cluster's policies take effect. It leaves out a policy that kube-apiserver rejects, and a
 * policy that a later one with the same name replaces.
 */

import type { Analyzer } from '../../analyzers/contract/analyzer.ts'
import type { ServerSettings } from '../../analyzers/contract/context.ts'
import { memoize } from '../../base/memoize.ts'
import { onceTask, type Task } from '../../base/task.ts'
import { canDifferFromText, createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import { isAtScriptPlaceholder } from '../../objects/script-placeholders.ts'
import { createReader, structAt } from '../../objects/struct-reader.ts'
import { keyName } from '../../yaml/key.ts'
import { type Cluster, createCluster } from '../snapshot/cluster.ts'

export interface AdmittedPolicies {
  /** The cluster with the analyzer's policies that kube-apiserver accepts and that no later duplicate replaces. */
  accepted: Cluster
  /** The cluster as it would be if kube-apiserver accepted all policies. */
  asIfAccepted: Cluster
  rejected: readonly KubernetesObject[]
  /** The policies that were rejected, or replaced by a duplicate. */
  leftOut: ReadonlySet<KubernetesObject>
}

/**
 * Returns the policies that kube-apiserver would store. Queries, edits, diagnostics and diffs all use this function, so
 * that they agree.
 */
export const admittedPolicies = (
  cluster: Cluster,
  analyzer: Analyzer,
  { version, gates, bucketPermission }: ServerSettings,
): AdmittedPolicies => cluster.memo(createStore)(analyzer)(JSON.stringify({ version, gates, bucketPermission }))

/**
 * Computes which policies kube-apiserver would store, cached per analyzer and JSON-encoded server settings. Among
 * duplicates in a file, the last valid object wins. A rejected object has no effect, and `asIfAccepted` lets an answer
 * check whether the rejection matters.
 */
const createStore = ({ deployed, manifests, fallbackPolicy }: Cluster) =>
  memoize((analyzer: Analyzer) =>
    memoize((settings: string): AdmittedPolicies => {
      const { objects } = deployed(analyzer)
      const clusterOf = (policies: readonly KubernetesObject[]) =>
        createCluster(
          policies.map(object => ({ object, analyzer })),
          manifests,
          fallbackPolicy,
        )
      // Answers about volume mounts report a rejected CSIDriver themselves.
      const isRejected = (object: KubernetesObject) =>
        analyzer.id !== 'csi-driver' &&
        !object.isFromLiveCluster &&
        object.memo(createRejectionTest)(analyzer)(settings)
      const rejected = objects.filter(isRejected)
      const asIfAccepted = clusterOf(latestObjects(objects))
      const storedObjects =
        rejected.length > 0
          ? latestObjects(objects.filter(object => !isRejected(object)))
          : asIfAccepted.policies.map(({ object }) => object)
      const storedSet = new Set(storedObjects)
      const storedIdentities = new Set(
        rejected.length > 0 ? storedObjects.map(object => object.memo(identityInFile)) : [],
      )
      const leftOut = new Set(objects.filter(object => !storedSet.has(object)))
      // A rejected role without a valid duplicate becomes an empty role, because a missing role would count as unknown.
      const toEffectiveObjects = (object: KubernetesObject) => {
        if (storedSet.has(object)) return [object]
        return isRejected(object) && !storedIdentities.has(object.memo(identityInFile) ?? '')
          ? object.memo(withoutEffect)
          : []
      }
      return {
        asIfAccepted,
        rejected,
        leftOut,
        accepted: rejected.length > 0 ? clusterOf(objects.flatMap(toEffectiveObjects)) : asIfAccepted,
      }
    }),
  )

/**
 * Checks whether kube-apiserver rejects an object, cached per analyzer and JSON-encoded settings. An unknown field is
 * only dropped, as for clients without strict validation. Unrendered templates and objects with unknown changes count
 * as accepted.
 */
const createRejectionTest = (object: KubernetesObject) =>
  memoize((analyzer: Analyzer) =>
    memoize(
      (settings: string) =>
        !canDifferFromText(object) &&
        object.changedBy === undefined &&
        analyzer
          .validate(object, JSON.parse(settings))
          .some(
            ({ apiServer, at }) =>
              apiServer?.fatal && apiServer.stage !== 'strict' && !isAtScriptPlaceholder(object, at),
          ),
    ),
  )

/**
 * Replaces a rejected role with an empty role, and drops other rejected objects. A missing role would count as unknown,
 * but a rejected role is known to grant nothing.
 */
function withoutEffect(object: KubernetesObject): KubernetesObject[] {
  if (object.kind !== 'Role' && object.kind !== 'ClusterRole') return []
  const entries = object.root.entries.filter(({ key }) => !['rules', 'aggregationRule'].includes(keyName(key)))
  return [createKubernetesObject({ ...object, root: { ...object.root, entries } })]
}

/**
 * Removes duplicates within each file, keeping the last object as kubectl apply does. A binding only replaces a binding
 * for the same role, because kube-apiserver rejects changes to roleRef.
 */
function latestObjects(objects: readonly KubernetesObject[]): KubernetesObject[] {
  const latestByIdentity = new Map<string | undefined, KubernetesObject>()
  for (const object of objects) {
    const identity = object.memo(identityInFile)
    const earlierObject = identity === undefined ? undefined : latestByIdentity.get(identity)
    if (!earlierObject || roleRefOf(earlierObject) === roleRefOf(object)) latestByIdentity.set(identity, object)
  }
  return objects.filter(
    object => object.memo(identityInFile) === undefined || latestByIdentity.get(object.memo(identityInFile)) === object,
  )
}

function roleRefOf({ root, path }: KubernetesObject): string {
  const roleRef = structAt(createReader(root, path), 'roleRef')
  return `${roleRef.text('kind')} ${roleRef.text('name')}`
}

/**
 * Returns the key for detecting duplicates within a file. Returns undefined for unnamed and embedded objects, and in a
 * template, whose conditions can choose between objects with the same name.
 */
function identityInFile(object: KubernetesObject): string | undefined {
  const metadata = createReader(object.root, object.path).struct('metadata')
  const name = metadata?.text('name')
  if (!name || object.outerPath.length > 0 || canDifferFromText(object)) return undefined
  return [object.uri, object.kind, metadata?.text('namespace'), name].join(' ')
}

/** Warms the cache of `admittedPolicies`. Yields regularly to keep the editor responsive. */
export const validatePolicies = (
  cluster: Cluster,
  analyzer: Analyzer,
  { version, gates, bucketPermission }: ServerSettings,
): Task<void> => cluster.memo(createValidation)(analyzer)(JSON.stringify({ version, gates, bucketPermission }))()

/**
 * Fills the cache of `createStore` in batches, because validating thousands of objects at once would block the editor.
 */
const createValidation = (cluster: Cluster) =>
  memoize((analyzer: Analyzer) =>
    memoize((settings: string) =>
      onceTask(function* () {
        for (const [i, object] of cluster.deployed(analyzer).objects.entries()) {
          if (!object.isFromLiveCluster) object.memo(createRejectionTest)(analyzer)(settings)
          if (i % 20 === 19) yield
        }
        cluster.memo(createStore)(analyzer)(settings)
        yield
      }),
    ),
  )
