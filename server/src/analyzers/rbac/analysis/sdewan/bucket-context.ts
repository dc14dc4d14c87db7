import type { Minor } from '../../../../kubernetes/version.ts'
import { listScalarTexts } from '../../../../yaml/walk.ts'
import { type AnyRole, isRoleModel } from '../../model/model.ts'
import { type Annotation, readBucketAnnotation } from '../../model/sdewan/annotation.ts'
import type { BucketEntry } from '../../model/sdewan/entries.ts'
import { type EvaluatedKey, evaluateBucketKey } from '../../model/sdewan/keys.ts'
import { type BucketNames, resolveBucketNames } from '../../model/sdewan/names.ts'
import { guardedResourcesOfRole } from '../../model/sdewan/own-resources.ts'
import type { RbacContext } from '../rbac-context.ts'

/** The input of the rules about label permissions. */
export interface BucketContext {
  names: BucketNames
  context: RbacContext
  /** The permission annotation, if it exists under its exact name. */
  annotation: Annotation | undefined
  /** The object, if it is a Role or ClusterRole. */
  role: AnyRole | undefined
  /** The entries that have an effect, with the resources that their keys match; [] if the JSON is invalid. */
  entries: readonly ReviewedEntry[]
  /** The keys of these entries. */
  keys: ReadonlySet<string>
  /** The guarded resources that the role's rules name, for any verb and group. */
  namedResources: ReadonlySet<string>
}

interface ReviewedEntry extends EvaluatedKey {
  entry: BucketEntry
}

/** Builds the context that an object's label-permission rules share. Call it through `memo`. */
export function createBucketContext(context: RbacContext, _version?: Minor): BucketContext {
  const names = resolveBucketNames(context.context.bucketPermission)
  const annotation = readBucketAnnotation(context.object, names.annotation)
  const role = isRoleModel(context.model) ? context.model : undefined
  const isValidJson = annotation?.state === 'read' || annotation?.state === 'misshapen'
  const entries = isValidJson
    ? annotation.entries
        .filter(({ lost: isOverwritten }) => !isOverwritten)
        .map(entry => ({ entry, ...evaluateBucketKey(entry.key, names) }))
    : []
  return {
    names,
    context,
    annotation,
    role,
    entries,
    keys: new Set(entries.map(({ entry }) => entry.key)),
    namedResources: role ? guardedResourcesOfRole(role, names, () => true) : new Set(),
  }
}

/** The annotation, if the object is a role: the webhook reads it only there. */
export const bucketAnnotationOfRole = ({ role, annotation }: BucketContext): Annotation | undefined =>
  role && annotation

/** Whether the role has the annotation, a similar one, or the guarded group. Otherwise nothing is reported. */
export function hasLabelPermission({
  annotation,
  context,
  names,
}: Pick<BucketContext, 'annotation' | 'context' | 'names'>): boolean {
  if (annotation) return true
  return listScalarTexts(context.object.root).some(
    text => text.includes(names.group) || text.includes(names.annotation),
  )
}
