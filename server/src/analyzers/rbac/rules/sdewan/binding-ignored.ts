import { selectsLabels } from '../../../../objects/selectors.ts'
import { atEntry, atKey, atValue, type Path } from '../../../../yaml/path.ts'
import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineCheck, defineRule } from '../../../contract/rule.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import {
  type BucketCluster,
  createBucketCluster,
  findIndexedBinding,
  findIndexedRole,
} from '../../analysis/sdewan/bucket-cluster.ts'
import { createBucketContext } from '../../analysis/sdewan/bucket-context.ts'
import { findIgnoredClusterRole } from '../../analysis/sdewan/ignored-cluster-role.ts'
import { type RbacIndex, rbacObjectTitle } from '../../evaluate/rbac-index.ts'
import { type ClusterRole, isBindingModel } from '../../model/model.ts'
import { resolveBucketNames } from '../../model/sdewan/names.ts'
import { SDEWAN_BACKGROUND } from './background.ts'
import { GOOD_ROLE, guardedBindingExample, guardedRoleExample } from './examples.ts'

const clusterRoleInRoleBinding = defineCheck<RbacContext>()({
  messages: {
    found:
      'Writes stay denied: for a RoleBinding, the webhook ignores ClusterRole {name}. Use a Role with the annotation, or a ClusterRoleBinding (all namespaces).',
    shadowed:
      'For a RoleBinding, the webhook reads Role {namespace}/{name}, not the ClusterRole with the same name. Use a Role with the annotation, or a ClusterRoleBinding.',
  },
  check(context, { report, memo }) {
    const clusterContext = memo(createBucketCluster)
    const ignoredRole =
      clusterContext &&
      findIgnoredClusterRole(context, clusterContext, resolveBucketNames(context.context.bucketPermission).annotation)
    if (!ignoredRole) return
    const { name, namespace, shadow, related, fixes } = ignoredRole
    report(
      shadow ? 'shadowed' : 'found',
      atValue([...context.object.path, 'roleRef', 'kind']),
      { name, namespace },
      { related, fixes },
    )
  },
})

const groupSubject = defineCheck<RbacContext>()({
  messages: {
    found: 'Members of {group} get no bucket of {role}: the webhook ignores groups. Bind users or service accounts.',
  },
  check(context, { report, memo }) {
    const clusterContext = memo(createBucketCluster)
    const groupGrant = clusterContext && onlyGroups(context, clusterContext)
    if (groupGrant) report('found', atEntry(groupGrant.path), { group: groupGrant.group, role: groupGrant.role })
  },
})

/** Detects a binding whose annotated role is only bound to groups, which the SD-EWAN webhook ignores. */
function onlyGroups(
  context: RbacContext,
  clusterContext: BucketCluster,
): { path: Path; group: string; role: string } | undefined {
  const binding = isBindingModel(context.model) ? findIndexedBinding(clusterContext, context) : undefined
  if (!binding) return undefined
  const { roleRef, subjects, incomplete } = binding.model
  const isNamespaced = binding.namespace !== ''
  const role = clusterContext.annotatedRole(
    rbacObjectTitle(isNamespaced ? 'Role' : 'ClusterRole', binding.namespace, roleRef.name),
  )
  const [firstSubject] = subjects
  if (!role?.annotation.grants || !firstSubject || incomplete) return undefined
  // The webhook never reads a ClusterRole for a RoleBinding.
  if (roleRef.kind !== (isNamespaced ? 'Role' : 'ClusterRole')) return undefined
  const boundSubjects = clusterContext.index.bindingsOf(role.role).flatMap(({ model }) => model.subjects)
  if (boundSubjects.some(({ kind }) => kind !== 'Group')) return undefined
  return { path: firstSubject.path, group: quoteIfNeeded(firstSubject.name), role: role.role.title }
}

const onlyAggregated = defineCheck<RbacContext>()({
  messages: {
    found:
      'This annotation is never read: {aggregator} aggregates the rules but not the annotations. Move it to the ClusterRole that is bound.',
  },
  check(context, { report, memo }) {
    const { annotation, role } = memo(createBucketContext)
    if (!annotation?.grants || role?.kind !== 'ClusterRole') return
    const clusterContext = memo(createBucketCluster)
    const indexed = clusterContext && findIndexedRole(clusterContext, context)
    if (!indexed || clusterContext.index.bindingsOf(indexed).length > 0) return
    const aggregator = aggregatorOf(role, clusterContext.index)
    if (aggregator !== undefined) report('found', atKey(annotation.path), { aggregator })
  },
})

const TO_DEFAULT = /^rbac\.authorization\.k8s\.io\/aggregate-to-(admin|edit|view)$/

/** A ClusterRole that aggregates the rules of this one: in the files, or a default role. */
function aggregatorOf({ metadata }: ClusterRole, { roles }: RbacIndex): string | undefined {
  const aggregator = roles.find(
    ({ model }) =>
      model.kind === 'ClusterRole' &&
      model.metadata.name !== metadata.name &&
      model.aggregationRule?.clusterRoleSelectors.some(selector => selectsLabels(selector, metadata.labels)),
  )
  if (aggregator) return aggregator.title
  const [, name] =
    [...metadata.labels]
      .map(([key, value]) => (value === 'true' ? TO_DEFAULT.exec(key) : null))
      .find(match => match !== null) ?? []
  return name === undefined ? undefined : `ClusterRole ${name}`
}

const ALICE = '{kind: User, apiGroup: rbac.authorization.k8s.io, name: alice}'

export default defineRule<RbacContext>()({
  id: 'sdewan/binding-ignored',
  severity: 'warning',
  docs: {
    finds: 'A binding that works for RBAC, but that the SD-EWAN webhook ignores.',
    why: [
      SDEWAN_BACKGROUND,
      "The webhook misses a role's annotation in three cases. First, it looks up bindings by the user's name, so it ignores bindings for groups. Second, it assumes that a RoleBinding refers to a Role, even if roleRef.kind is ClusterRole. Third, aggregation copies a ClusterRole's rules into another role, but not its annotation. In each case, the binding only lets its subjects write objects without a bucket label.",
    ].join('\n\n'),
    fixes:
      'There are two quick fixes for a RoleBinding that refers to a ClusterRole. The first copies the ClusterRole to a Role, and binds that Role. The second changes the binding to a ClusterRoleBinding, which grants the role in all namespaces.',
    bad: joinDocuments(
      GOOD_ROLE,
      guardedBindingExample('{kind: Group, apiGroup: rbac.authorization.k8s.io, name: ops}'),
      guardedRoleExample(`'{"mwan3*": ["basic"]}'`, { kind: 'ClusterRole', name: 'basics' }),
      guardedBindingExample(ALICE, { role: 'ClusterRole', name: 'basics' }),
    ),
    good: joinDocuments(GOOD_ROLE, guardedBindingExample(ALICE)),
  },
  checks: [clusterRoleInRoleBinding, groupSubject, onlyAggregated],
})
