import { userOfAccountSubject } from '../../model/defaults.ts'
import type { IndexedBinding, Subject } from '../../model/model.ts'
import type { Annotation } from '../../model/sdewan/annotation.ts'
import { suggestBucketKeys } from '../../model/sdewan/keys.ts'
import { matchesBucketPattern } from '../../model/sdewan/pattern.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { rbacObjectTitle } from '../rbac-index.ts'
import type { BindingResult, EvaluatedBinding, EvaluatedEntry, GuardedWrite } from './results.ts'

/** Returns a role's permission annotation, cached across requests. */
type ReadAnnotation = (role: NonNullable<EvaluatedBinding['role']>) => Annotation | undefined

/**
 * Evaluates a binding as bucket_permission_webhook.go does. For a RoleBinding, it reads the Role with that name in its
 * namespace, whatever roleRef.kind is. Returns undefined if no subject is the user or one of the user's groups.
 */
export function evaluateBucketBinding(
  binding: IndexedBinding,
  write: GuardedWrite,
  index: RbacIndex,
  readAnnotation: ReadAnnotation,
): EvaluatedBinding | undefined {
  const { subjects, roleRef } = binding.model
  const matchesByName = subjects.some(subject => indexedName(subject) === write.user)
  const matchesByGroup = subjects.some(({ kind, name }) => kind === 'Group' && write.groups.includes(name))
  const matchesWithDefaultNamespace = subjects.some(
    subject => subject.kind === 'ServiceAccount' && userOfAccountSubject(subject, binding.model) === write.user,
  )
  if (!matchesByName && !matchesByGroup && !matchesWithDefaultNamespace) return undefined
  const { namespace } = binding
  const role = index.role(namespace, roleRef.name)
  const roleTitle = rbacObjectTitle(namespace === '' ? 'ClusterRole' : 'Role', namespace, roleRef.name)
  const annotation = role && readAnnotation(role)
  const entries = annotation?.grants ? annotation.entries.map(entry => evaluateBucketEntry(entry, write)) : []
  const evaluation: Omit<EvaluatedBinding, 'result'> = { binding, roleTitle, role, annotation, entries }
  const result = bindingOutcome(evaluation, write, index, readAnnotation)
  if (matchesByName) return { ...evaluation, result }
  // Unlike RBAC, the webhook ignores groups, and service account subjects without an explicit namespace.
  return { ...evaluation, result: matchesWithDefaultNamespace ? 'no namespace' : 'group' }
}

/** The index key in main.go: it includes the subject's kind only for service accounts. */
const indexedName = ({ kind, namespace, name }: Subject): string =>
  kind === 'ServiceAccount' ? `system:serviceaccount:${namespace}:${name}` : name

export function evaluateBucketEntry(entry: EvaluatedEntry['entry'], write: GuardedWrite): EvaluatedEntry {
  const { resource, bucket } = write
  // If a key is repeated, only the last one counts.
  const keyFits = !entry.lost && matchesBucketPattern(entry.key, resource)
  const fits = keyFits ? entry.values.map(({ pattern }) => matchesBucketPattern(pattern ?? '', bucket)) : undefined
  return { entry, write, keyFits, fits, near: !entry.lost && !fits?.includes(true) && isNear(entry, keyFits, write) }
}

/** Whether the entry would allow the write if its key or a value were spelled correctly. */
function isNear({ key, values }: EvaluatedEntry['entry'], keyFits: boolean, write: GuardedWrite): boolean {
  const { resource, bucket, names } = write
  const permits = values.some(({ pattern }) => matchesBucketPattern(pattern ?? '', bucket))
  if (!keyFits)
    return permits && suggestBucketKeys(key, names).some(suggestion => matchesBucketPattern(suggestion, resource))
  return values.some(({ pattern = '' }) => matchesBucketPattern(pattern.trim().toLowerCase(), bucket.toLowerCase()))
}

export const entryAllowsBucket = ({ fits }: EvaluatedEntry): boolean => fits?.includes(true) ?? false

/** Returns 'allows', or the reason why the webhook does not allow the write through this binding. */
function bindingOutcome(
  { binding, role, annotation, entries }: Omit<EvaluatedBinding, 'result'>,
  write: GuardedWrite,
  index: RbacIndex,
  read: ReadAnnotation,
): BindingResult {
  const { model, namespace } = binding
  if (!role) {
    // The webhook never reads a ClusterRole for a RoleBinding, even if it has the annotation.
    const clusterRole = model.roleRef.kind === 'ClusterRole' ? index.role('', model.roleRef.name) : undefined
    return clusterRole && read(clusterRole) ? 'cluster role' : 'no role'
  }
  if (!annotation || annotation.state === 'absent') return 'no annotation'
  if (annotation.state === 'unknown') return 'unknown'
  if (!annotation.grants) return 'unreadable'
  if (namespace !== '' && namespace !== write.namespace) return 'other namespace'
  return entries.some(entryAllowsBucket) ? 'allows' : 'no entry'
}
