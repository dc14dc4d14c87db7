import { memoize } from '../../../../base/memoize.ts'
import type { DeployedObjects } from '../../../contract/deployed-objects.ts'
import { getDeployedRbacIndex, indexDeployedRbac } from '../../evaluate/deployed-index.ts'
import { isIndexedBinding, isIndexedRole, type RbacIndex } from '../../evaluate/rbac-index.ts'
import type { IndexedBinding, IndexedRole } from '../../model/model.ts'
import { type Annotation, readBucketAnnotation } from '../../model/sdewan/annotation.ts'
import { resolveBucketNames } from '../../model/sdewan/names.ts'
import { isBucketPattern, matchesBucketPattern } from '../../model/sdewan/pattern.ts'
import type { RbacContext } from '../rbac-context.ts'

/** The roles, bindings and guarded objects in the files that are checked together. */
export interface BucketCluster extends Annotated {
  index: RbacIndex
}

/** The roles with the annotation, indexed. */
interface Annotated {
  /** Whether there are any. */
  isUsed: boolean
  /** By title; if several have the same name, the last one counts. */
  annotatedRole(title: string): AnnotatedRole | undefined
  /** The buckets of a resource that they allow by name, in the order of the files. */
  permitted(resource: string): readonly string[]
}

export interface AnnotatedRole {
  role: IndexedRole
  annotation: Annotation
}

/**
 * Returns a lazy view of the target's roles and bindings; undefined if the object is checked alone. A check that never
 * reads them is not rerun when they change.
 */
export function createBucketCluster(context: RbacContext): BucketCluster | undefined {
  const { deployed, bucketPermission } = context.context
  if (!deployed) return undefined
  const { annotation } = resolveBucketNames(bucketPermission)
  const getAnnotatedRoles = () => deployed().memo(annotatedRoles)(annotation)
  return {
    get index() {
      return getDeployedRbacIndex(context.object, context.context)
    },
    get isUsed() {
      return getAnnotatedRoles().isUsed
    },
    annotatedRole: title => getAnnotatedRoles().annotatedRole(title),
    permitted: resource => getAnnotatedRoles().permitted(resource),
  }
}

/** Returns a cached function that indexes the roles that have the permission annotation with the name `key`. */
const annotatedRoles = (deployed: DeployedObjects): ((key: string) => Annotated) =>
  memoize(key => {
    const roles = deployed.memo(indexDeployedRbac).roles.flatMap(role => {
      const annotation = role.model.metadata.annotations.has(key) ? readBucketAnnotation(role.object, key) : undefined
      return annotation ? [{ role, annotation }] : []
    })
    const byTitle = new Map(roles.map(annotatedRole => [annotatedRole.role.title, annotatedRole]))
    return {
      isUsed: roles.length > 0,
      annotatedRole: title => byTitle.get(title),
      permitted: memoize(resource => permittedBuckets(roles, resource)),
    }
  })

function permittedBuckets(roles: readonly AnnotatedRole[], resource: string): string[] {
  const grants = roles.flatMap(({ annotation }) => [...(annotation.grants ?? [])])
  const values = grants.filter(([key]) => matchesBucketPattern(key, resource)).flatMap(([, listed]) => listed)
  return [...new Set(values)].filter(value => value !== '' && !isBucketPattern(value))
}

/** Returns the index entry of the checked object, if it is a role. */
export function findIndexedRole({ index }: BucketCluster, { object }: RbacContext): IndexedRole | undefined {
  const indexed = index.placeOf(object)
  return indexed && isIndexedRole(indexed) ? indexed : undefined
}

export function findIndexedBinding({ index }: BucketCluster, { object }: RbacContext): IndexedBinding | undefined {
  const indexed = index.placeOf(object)
  return indexed && isIndexedBinding(indexed) ? indexed : undefined
}
