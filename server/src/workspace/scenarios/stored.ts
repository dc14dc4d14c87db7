/** What kube-apiserver stores of the policies in a cluster. */
import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { CheckContext } from '../../analyzers/context.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoize } from '../../base/memoize.ts'
import { canDiffer, createObject, type KubernetesObject } from '../../objects/object.ts'
import { isAtScriptPlaceholder } from '../../objects/script-placeholders.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { keyName } from '../../yaml/key.ts'
import { type Cluster, createCluster } from '../cluster.ts'

export type ServerSettings = Pick<CheckContext, 'version' | 'gates' | 'bucketPermission'>

export interface StoredPolicies {
  /** With the policies of one analyzer that the server accepts. */
  accepted: Cluster
  /** As if it accepted all. */
  all: Cluster
  rejected: readonly KubernetesObject[]
}

export const storedIn = (
  cluster: Cluster,
  analyzer: Analyzer,
  { version, gates, bucketPermission }: ServerSettings,
): StoredPolicies => cluster.memo(createStore)(analyzer)(JSON.stringify({ version, gates, bucketPermission }))

const createStore = ({ deployed, manifests, anyPolicy }: Cluster) =>
  memoize((analyzer: Analyzer) =>
    memoize((settings: string): StoredPolicies => {
      const { objects } = deployed(analyzer)
      const clusterOf = (some: readonly KubernetesObject[]) =>
        createCluster(
          some.map(object => ({ object, analyzer })),
          manifests,
          anyPolicy,
        )
      // The answer about a mount has its own step for a driver that is rejected.
      const isRejected = (one: KubernetesObject) =>
        analyzer.id !== 'csi-driver' && !one.isStored && one.memo(rejections)(analyzer)(settings)
      const all = clusterOf(objects)
      const rejected = objects.filter(isRejected)
      const accepted = objects.flatMap(one => (isRejected(one) ? withoutEffect(one) : one))
      return { all, rejected, accepted: rejected.length > 0 ? clusterOf(accepted) : all }
    }),
  )

/** An unknown field is only dropped, as it is for clients without strict validation. Templates are taken as written. */
const rejections = (object: KubernetesObject) =>
  memoize((analyzer: Analyzer) =>
    memoize(
      (settings: string) =>
        !canDiffer(object) &&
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
  return [createObject({ ...object, root: { ...object.root, entries } })]
}

/** If a file has several objects with the same name, kubectl applies the last one over the others. */
export function latestObjects({ policies }: Cluster): KubernetesObject[] {
  const identityOf = ({ object, analyzer }: Cluster['policies'][number]) =>
    analyzer.applyDefaults && object.memo(identityInFile)
  const byName = groupBy(policies, identityOf)
  return policies.flatMap(one =>
    identityOf(one) === undefined || byName.get(identityOf(one))?.at(-1) === one ? one.object : [],
  )
}

/** undefined if others can be applied next to it: a template can choose between objects with the same name. */
function identityInFile(object: KubernetesObject): string | undefined {
  const metadata = readerOf(object.root, object.path).struct('metadata')
  const name = metadata?.text('name')
  if (!name || object.outerPath.length > 0 || canDiffer(object)) return undefined
  return [object.uri, object.kind, metadata?.text('namespace'), name].join(' ')
}
