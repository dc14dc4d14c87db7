import type { KubernetesObject } from '../../../../objects/object.ts'
import type { Change, FixPlan, Json } from '../../../../yaml/change.ts'
import { deref, fieldOf } from '../../../../yaml/fields.ts'
import { atKey } from '../../../../yaml/path.ts'
import { nodeToValue } from '../../../../yaml/value.ts'
import type { RelatedPath } from '../../../contract/finding.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import type { RoleBinding } from '../../model/model.ts'
import { RBAC_GROUP } from '../../model/names.ts'
import type { RbacContext } from '../rbac-context.ts'
import type { AnnotatedRole, BucketCluster } from './bucket-cluster.ts'

/** A RoleBinding to a ClusterRole whose annotation the webhook ignores. */
interface IgnoredClusterRole {
  name: string
  namespace: string
  /** Whether a Role with the same name exists, which the webhook reads instead. */
  shadow: boolean
  related: RelatedPath[]
  fixes: FixPlan[]
}

/**
 * Detects a RoleBinding to a ClusterRole with the permission annotation. The SD-EWAN webhook ignores roleRef.kind, and
 * reads the Role with that name instead, if there is one.
 */
export function findIgnoredClusterRole(
  { model, object }: RbacContext,
  clusterContext: BucketCluster,
  annotationKey: string,
): IgnoredClusterRole | undefined {
  if (model.kind !== 'RoleBinding' || model.roleRef.kind !== 'ClusterRole') return undefined
  const { name } = model.roleRef
  const namespace = model.metadata.namespace || 'default'
  const clusterRole = clusterContext.annotatedRole(`ClusterRole ${name}`)
  if (!clusterRole?.annotation.grants) return undefined
  const { annotation, role } = clusterRole
  const sameNameRole = clusterContext.index.role(namespace, name)
  const related = [
    { at: atKey(annotation.path), message: 'This annotation is not read.', object: role.object },
    ...(sameNameRole
      ? [
          {
            at: atKey([...sameNameRole.model.metadata.path, 'name']),
            message: 'This Role is read.',
            object: sameNameRole.object,
          },
        ]
      : []),
  ]
  const copyFixes = sameNameRole ? [] : copyFix(clusterRole, model, object, annotationKey)
  const fixes = model.incomplete ? [] : [...copyFixes, clusterBindingFix(model, object)]
  return { name: quoteIfNeeded(name), namespace, shadow: sameNameRole !== undefined, related, fixes }
}

/** Binds a new Role in the namespace with the same annotation and rules; not offered if the cluster aggregates the rules. */
function copyFix(
  { role, annotation }: AnnotatedRole,
  { roleRef, metadata }: RoleBinding,
  { path }: KubernetesObject,
  key: string,
): FixPlan[] {
  const { model } = role
  if (model.incomplete || model.kind !== 'ClusterRole' || model.aggregationRule) return []
  const newRole: { [key: string]: Json } = {
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: 'Role',
    metadata: {
      name: roleRef.name,
      ...(metadata.namespace !== '' && { namespace: metadata.namespace }),
      annotations: { [key]: annotation.text },
    },
    rules: (nodeToValue(deref(fieldOf(role.object.root, 'rules')?.value)) ?? []) as Json,
  }
  const changes: Change[] = [{ op: 'set', path: [...path, 'roleRef', 'kind'], value: 'Role' }]
  return [
    { title: `Create and bind Role ${roleRef.name} with the annotation`, preferred: true, changes, beside: [newRole] },
  ]
}

/**
 * Returns the fix that turns the RoleBinding into a ClusterRoleBinding. Service account subjects then need an explicit
 * namespace.
 */
function clusterBindingFix({ metadata, subjects }: RoleBinding, { path }: KubernetesObject): FixPlan {
  const namespace = metadata.namespace || 'default'
  const accounts = subjects.filter(subject => subject.kind === 'ServiceAccount' && subject.namespace === '')
  return {
    title: 'Change to a ClusterRoleBinding (rules and annotation then apply in all namespaces)',
    changes: [
      { op: 'set', path: [...path, 'kind'], value: 'ClusterRoleBinding' },
      ...(metadata.namespace === '' ? [] : [{ op: 'remove' as const, path: [...metadata.path, 'namespace'] }]),
      ...accounts.map(subject => ({ op: 'insert' as const, path: subject.path, key: 'namespace', value: namespace })),
    ],
  }
}
