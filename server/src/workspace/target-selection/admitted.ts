/** What kube-apiserver stores of the policies in a cluster. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import { memoize } from '../../base/memoize.ts'
import { onceTask, type Task } from '../../base/task.ts'
import { canDifferFromText, createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import { isAtScriptPlaceholder } from '../../objects/script-placeholders.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { keyName } from '../../yaml/key.ts'
import { type Cluster, createCluster } from '../cluster.ts'
import { structAt } from '../gitops/kinds.ts'
import type { ServerSettings } from '../options.ts'

export interface AdmittedPolicies {
  /** With the policies of one analyzer that kube-apiserver accepts, and that no later one replaces. */
  accepted: Cluster
  /** As if it accepted all. */
  asIfAccepted: Cluster
  rejected: readonly KubernetesObject[]
  /** The rejected and the replaced ones. */
  leftOut: ReadonlySet<KubernetesObject>
}

/** Questions, edits, problems and diffs all get their policies from here, so that they agree. */
export const admittedPolicies = (
  cluster: Cluster,
  analyzer: Analyzer,
  { version, gates, bucketPermission }: ServerSettings,
): AdmittedPolicies => cluster.memo(createStore)(analyzer)(JSON.stringify({ version, gates, bucketPermission }))

/**
 * Works out which policies kube-apiserver would store, once for each analyzer and each JSON of server settings. Of
 * objects with the same name the last valid one stays, and a rejected one has no effect. `asIfAccepted` lets an answer
 * tell whether a rejection matters.
 */
const createStore = ({ deployed, manifests, anyPolicy }: Cluster) =>
  memoize((analyzer: Analyzer) =>
    memoize((settings: string): AdmittedPolicies => {
      const { objects } = deployed(analyzer)
      const clusterOf = (policies: readonly KubernetesObject[]) =>
        createCluster(
          policies.map(object => ({ object, analyzer })),
          manifests,
          anyPolicy,
        )
      // The answer about a mount has its own step for a driver that is rejected.
      const isRejected = (object: KubernetesObject) =>
        analyzer.id !== 'csi-driver' && !object.isStored && object.memo(rejections)(analyzer)(settings)
      const rejected = objects.filter(isRejected)
      const asIfAccepted = clusterOf(latestObjects(objects))
      const valid =
        rejected.length > 0
          ? latestObjects(objects.filter(object => !isRejected(object)))
          : asIfAccepted.policies.map(({ object }) => object)
      const isValid = new Set(valid)
      const validNames = new Set(rejected.length > 0 ? valid.map(object => object.memo(identityInFile)) : [])
      const leftOut = new Set(objects.filter(object => !isValid.has(object)))
      const inEffect = (object: KubernetesObject) => {
        if (isValid.has(object)) return [object]
        return isRejected(object) && !validNames.has(object.memo(identityInFile) ?? '')
          ? object.memo(withoutEffect)
          : []
      }
      return {
        asIfAccepted,
        rejected,
        leftOut,
        accepted: rejected.length > 0 ? clusterOf(objects.flatMap(inEffect)) : asIfAccepted,
      }
    }),
  )

/**
 * Whether kube-apiserver rejects an object, for each analyzer and each JSON of settings. An unknown field is only
 * dropped, as it is for clients without strict validation. Templates are taken as written.
 */
const rejections = (object: KubernetesObject) =>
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

/** A role that no file has may be anywhere, but a rejected one is known to grant nothing. */
function withoutEffect(object: KubernetesObject): KubernetesObject[] {
  if (object.kind !== 'Role' && object.kind !== 'ClusterRole') return []
  const entries = object.root.entries.filter(({ key }) => !['rules', 'aggregationRule'].includes(keyName(key)))
  return [createKubernetesObject({ ...object, root: { ...object.root, entries } })]
}

/**
 * If a file has several objects with the same name, kubectl applies the last one over the others. But kube-apiserver rejects a
 * change of roleRef, so a binding can only be replaced by one for the same role.
 */
function latestObjects(objects: readonly KubernetesObject[]): KubernetesObject[] {
  const last = new Map<string | undefined, KubernetesObject>()
  for (const object of objects) {
    const identity = object.memo(identityInFile)
    const stored = identity === undefined ? undefined : last.get(identity)
    if (!stored || roleRefOf(stored) === roleRefOf(object)) last.set(identity, object)
  }
  return objects.filter(
    object => object.memo(identityInFile) === undefined || last.get(object.memo(identityInFile)) === object,
  )
}

function roleRefOf({ root, path }: KubernetesObject): string {
  const roleRef = structAt(createReader(root, path), 'roleRef')
  return `${roleRef.text('kind')} ${roleRef.text('name')}`
}

/** undefined if others can be applied next to it: a template can choose between objects with the same name. */
function identityInFile(object: KubernetesObject): string | undefined {
  const metadata = createReader(object.root, object.path).struct('metadata')
  const name = metadata?.text('name')
  if (!name || object.outerPath.length > 0 || canDifferFromText(object)) return undefined
  return [object.uri, object.kind, metadata?.text('namespace'), name].join(' ')
}

/** Does the slow part of `admittedPolicies` with pauses. */
export const validatePolicies = (
  cluster: Cluster,
  analyzer: Analyzer,
  { version, gates, bucketPermission }: ServerSettings,
): Task<void> => cluster.memo(createValidation)(analyzer)(JSON.stringify({ version, gates, bucketPermission }))()

/**
 * Fills the cache of `createStore` with pauses, because validating thousands of objects at once would block the editor.
 */
const createValidation = (cluster: Cluster) =>
  memoize((analyzer: Analyzer) =>
    memoize((settings: string) =>
      onceTask(function* () {
        for (const [i, object] of cluster.deployed(analyzer).objects.entries()) {
          if (!object.isStored) object.memo(rejections)(analyzer)(settings)
          if (i % 20 === 19) yield
        }
        cluster.memo(createStore)(analyzer)(settings)
        yield
      }),
    ),
  )
