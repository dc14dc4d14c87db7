import { memoizeByObject } from '../../../base/memoize.ts'
import { createReuse } from '../../../base/reuse.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { CheckContext, ExplainContext, ServerSettings } from '../../contract/context.ts'
import type { DeployedObjects } from '../../contract/deployed-objects.ts'
import { isGuardedByAnyWebhook, isGuardedObject } from '../model/sdewan/guarded-object.ts'
import { indexRbac, type RbacIndex } from './rbac-index.ts'

/** The roles, bindings and service accounts in the same files as an object; only the object itself if it is checked alone. */
export const getDeployedRbacIndex = (object: KubernetesObject, { deployed }: CheckContext): RbacIndex =>
  deployed ? deployed().memo(indexDeployedRbac) : indexRbac([object])

/**
 * Indexes the target's RBAC objects except this one. Completion uses it, so that the word being typed is not suggested.
 */
export const indexOtherRbacObjects = (object: KubernetesObject, { deployed }: CheckContext): RbacIndex =>
  indexRbac(
    (deployed?.().objects ?? []).filter(
      deployedObject => !isGuardedByAnyWebhook(deployedObject) && !isSamePlace(deployedObject, object),
    ),
  )

const isSamePlace = (a: KubernetesObject, b: KubernetesObject): boolean =>
  a.uri === b.uri && a.index === b.index && `${a.outerPath} ${a.path}` === `${b.outerPath} ${b.path}`

/** Indexes a target's RBAC objects. Pass it to `deployed.memo` to cache the result. */
export const indexDeployedRbac = ({ objects }: DeployedObjects): RbacIndex =>
  indexRbac(objects.filter(object => !isGuardedByAnyWebhook(object)))

/** Leaves out the objects that a label-permission webhook guards. */
export const indexUnguardedRbac = (
  objects: readonly KubernetesObject[],
  { bucketPermission, version, gates, cluster }: ServerSettings & Partial<Pick<ExplainContext, 'cluster'>>,
): RbacIndex =>
  reuseFor(objects)(
    JSON.stringify([bucketPermission, version, gates, !cluster?.isInFiles]),
    [cluster?.isInFiles, ...(cluster?.cloudIdentities ?? [])],
    () =>
      indexRbac(
        objects.filter(object => !isGuardedObject(object, bucketPermission)),
        version,
        gates,
        cluster,
      ),
  )

/** `allow` asks once for each user of a log. */
const reuseFor = memoizeByObject((_: readonly KubernetesObject[]) => createReuse())
