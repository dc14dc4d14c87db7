import { memoizeByObject } from '../../../base/memoize.ts'
import { listAnd } from '../../../base/wording.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { isPathSegmentName } from '../../../kubernetes/names.ts'
import { readWrittenNamespace } from '../../../objects/applied-to.ts'
import { isWrittenLiterally, type KubernetesObject } from '../../../objects/object.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import { atKey, atValue, type Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { bindingExample, joinDocuments, roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { areInOneFile } from '../../contract/context.ts'
import type { DeployedObjects } from '../../contract/deployed-objects.ts'
import { defineRule } from '../../contract/rule.ts'
import {
  indexKnownRoles,
  isBuiltInRole,
  matchesTemplatedRoleName,
  openShiftRoleNames,
} from '../analysis/known-roles.ts'
import { moveBindingFix } from '../analysis/move-binding.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { isNameTypo, isNameVariant } from '../analysis/similar-names.ts'
import { getDeployedRbacIndex, indexDeployedRbac } from '../evaluate/deployed-index.ts'
import { type RbacIndex, rbacObjectTitle } from '../evaluate/rbac-index.ts'
import { isCertainlyMisplaced, listNamespacesOfBuiltInRole } from '../model/built-in-role.ts'
import { findAggregationTarget } from '../model/default-roles.ts'
import { type AnyBinding, type IndexedRole, isBindingModel } from '../model/model.ts'

const PODS = roleRuleExample('[""]', '[pods]', '[get, list]')
const ROLE = roleExample([PODS], { kind: 'Role', name: 'pod-reader' })
const SUBJECT = '{kind: Group, name: developers, apiGroup: rbac.authorization.k8s.io}'

export default defineRule<RbacContext>()({
  id: 'rbac/role-not-found',
  severity: 'information',
  docs: {
    finds: 'A binding to a role that is missing from the files.',
    why: [
      'Kubernetes accepts a binding to a role that does not exist, but the binding grants nothing until the role is created. A RoleBinding can only use a Role from its own namespace.',
      'The severity is warning if your files contain the role that you probably meant. For example, roleRef says Role, but the object with that name is a ClusterRole. Another example is a role that has no binding, and whose name differs from roleRef.name only by a typo.',
      'It is also a warning if a Helm chart binds a role that is named after its release, and does not have that role.',
      'Some built-in roles are Roles, such as extension-apiserver-authentication-reader in kube-system. A binding to such a Role in another namespace is a warning. The namespace of a kustomization often causes this, because it also moves the binding.',
    ].join('\n\n'),
    exceptions: [
      'Every cluster has the role. Examples are view, edit, admin, cluster-admin and the roles whose names start with "system:".',
      'The binding names a built-in Role, and its namespace is unknown, as in a chart that is not installed by your files.',
      "The role's name is a template expression whose value Whichrule does not know.",
      'Your files have no role of that kind, so the roles are probably defined elsewhere.',
      'A source that Whichrule has not read, such as a remote chart, may contain the role.',
      "The missing role is a ClusterRole, no role has a similar name, and the binding's file has no unused role. Platforms and operators often install ClusterRoles for others to bind.",
    ],
    fixes:
      'The quick fix changes the name or kind in roleRef, so that the binding refers to the existing role. For a built-in Role, it moves the binding.',
    bad: joinDocuments(
      ROLE,
      bindingExample(SUBJECT, '{apiGroup: rbac.authorization.k8s.io, kind: Role, name: pods-reader}'),
    ),
    good: joinDocuments(
      ROLE,
      bindingExample(SUBJECT, '{apiGroup: rbac.authorization.k8s.io, kind: Role, name: pod-reader}'),
    ),
  },
  messages: {
    kind: 'This binding grants nothing unless {title} exists. {Source} only {has} {other}.',
    namespace:
      'This binding grants nothing unless {title} exists: it uses the Role in its own namespace. {Source} only {has} {other}.',
    builtIn:
      'This binding grants nothing: the built-in Role {name} is in {homes}, not in {namespace}. Move the binding there.',
    near: 'This binding grants nothing unless {title} exists, and it is not in {source}. Did you mean {other}?',
    none: 'This binding grants nothing unless {title} exists, and it is not in {source}.',
  },
  check({ model, object, context }, { report }) {
    if (!context.deployed || !isBindingModel(model) || model.incomplete) return
    if (isCertainlyMisplaced({ object, model }) && !mayRoleBeInFiles(model, context.deployed())) {
      const homes = listNamespacesOfBuiltInRole(model)
      const { roleRef, metadata } = model
      const index = getDeployedRbacIndex(object, context)
      // An overlay or a chart that sets the namespace would override the fix.
      const isMovable = readWrittenNamespace(object) === metadata.namespace
      const fixes = isMovable ? homes.flatMap(home => moveBindingFix({ object, model }, home, index) ?? []) : []
      const words = { name: roleRef.name, homes: listAnd(homes), namespace: metadata.namespace }
      return report('builtIn', atValue([...roleRef.path, 'name']), words, { severity: 'warning', fixes })
    }
    const { areTogether = areInOneFile } = context
    const missing = missingRole(model, otherObject => areTogether(object, otherObject), context.deployed())
    if (!missing) return
    const { name, kind, path } = model.roleRef
    const title = rbacObjectTitle(kind, kind === 'Role' ? model.metadata.namespace : '', name)
    if (missing.why === 'none') {
      // A toggle that only enables the binding says nothing about the role's own toggle.
      if (!context.isEnabledForCheck && isNamedAfterRelease(model, object, context.releaseName))
        return report('none', atValue([...path, 'name']), { title }, { severity: 'warning' })
      if (!missing.hasRolesOfKind) return
      // Platforms and operators install ClusterRoles for others to bind.
      if (kind === 'Role' || filesWithUnboundRole(getDeployedRbacIndex(object, context)).has(object.uri))
        report('none', atValue([...path, 'name']), { title })
      return
    }
    const { why, other: similarRole } = missing
    const isSure =
      why === 'near'
        ? isUnbound(similarRole, getDeployedRbacIndex(object, context))
        : similarRole.object.uri === object.uri
    const related = [
      {
        at: atKey([...similarRole.object.path, 'metadata', 'name']),
        message: similarRole.title,
        object: similarRole.object,
      },
    ]
    const severity = isSure || why === 'kind' ? 'warning' : 'information'
    const fixes = fixesFor(model, missing).map(fix => ({ ...fix, preferred: severity === 'warning' }))
    const at = atValue([...path, why === 'kind' ? 'kind' : 'name'])
    report(why, at, { title, other: similarRole.title }, { severity, related, fixes })
  },
})

function mayRoleBeInFiles(binding: AnyBinding, deployed: DeployedObjects): boolean {
  const { name, kind } = binding.roleRef
  const knownRoles = deployed.memo(indexKnownRoles)
  return (
    mayBeInGap(deployed.cluster, [kind], kind === 'Role' ? binding.metadata.namespace : '') ||
    (knownRoles.byName.get(name) ?? []).some(role => canReferTo(binding, role)) ||
    matchesTemplatedRoleName(knownRoles, kind, name)
  )
}

/** Checks whether a chart builds the name of a binding's role from its release name. No one else can provide such a role. */
function isNamedAfterRelease(
  { roleRef: { name, path } }: AnyBinding,
  object: KubernetesObject,
  releaseName: string | undefined,
): boolean {
  const node = nodeAt(object.document.root, [...path, 'name'])
  return (
    node !== undefined && releaseName !== undefined && name.includes(releaseName) && !isWrittenLiterally(object, node)
  )
}

/** Returns the files with an unbound role, which may have been renamed without its binding. */
const filesWithUnboundRole = memoizeByObject(
  (index: RbacIndex) => new Set(index.roles.flatMap(role => (isUnbound(role, index) ? role.object.uri : []))),
)

const isUnbound = (role: IndexedRole, index: RbacIndex): boolean =>
  index.bindingsOf(role).length === 0 && !findAggregationTarget(role.model)

function fixesFor({ kind, roleRef: { path } }: AnyBinding, missing: MissingRole): FixPlan[] {
  if (missing.why === 'none' || missing.why === 'namespace') return []
  const { model } = missing.other
  if (missing.why === 'near') return [setTo([...path, 'name'], model.metadata.name)]
  // A ClusterRoleBinding cannot grant a Role.
  return kind === 'RoleBinding' || model.kind === 'ClusterRole' ? [setTo([...path, 'kind'], model.kind)] : []
}

const setTo = (path: Path, value: string): FixPlan => ({
  title: `Change to "${value}"`,
  changes: [{ op: 'set', path, value }],
})

/** Why the files do not have the role of a binding, and the similar role that they have. */
type MissingRole = { why: 'kind' | 'namespace' | 'near'; other: IndexedRole } | { why: 'none'; hasRolesOfKind: boolean }

/**
 * Diagnoses why a binding's role is not found: wrong kind, wrong namespace, or a similar name. Returns undefined if the
 * role exists, may exist, or is a default role.
 */
function missingRole(
  binding: AnyBinding,
  isDeployedTogether: (otherObject: KubernetesObject) => boolean,
  deployed: DeployedObjects,
): MissingRole | undefined {
  const { name, kind } = binding.roleRef
  if (name === '' || hasPlaceholder(name) || hasPlaceholder(kind) || isBuiltInRole(name)) return undefined
  if (mayRoleBeInFiles(binding, deployed)) return undefined
  const knownRoles = deployed.memo(indexKnownRoles)
  const sameNameRoles = knownRoles.byName.get(name) ?? []
  if (deployed.cluster.memo(openShiftRoleNames).has(name)) return undefined
  const roleOfOtherKind = sameNameRoles.find(role => canReferTo(withKind(binding, role.model.kind), role))
  if (roleOfOtherKind) return { why: 'kind', other: roleOfOtherKind }
  const roleInOtherNamespace = kind === 'Role' ? sameNameRoles.find(role => role.model.kind === 'Role') : undefined
  if (roleInOtherNamespace) return { why: 'namespace', other: roleInOtherNamespace }
  const bindableRoles = knownRoles.candidates.filter(role => canReferTo(binding, role))
  // Never suggest an invalid name, because that role itself must be renamed.
  const isValid = ({ model }: IndexedRole) => isPathSegmentName(model.metadata.name)
  const renamedRoles = bindableRoles.filter(
    role =>
      isNameVariant(name, role.model.metadata.name) &&
      isDeployedTogether(role.object) &&
      isValid(role) &&
      isUnbound(role, deployed.memo(indexDeployedRbac)),
  )
  // A name such as "reader" that is part of several role names is ambiguous, and gets no suggestion.
  const similarRole =
    bindableRoles.find(role => isNameTypo(name, role.model.metadata.name) && isValid(role)) ??
    (renamedRoles.length === 1 && renamedRoles[0])
  if (similarRole) return { why: 'near', other: similarRole }
  return { why: 'none', hasRolesOfKind: bindableRoles.length > 0 }
}

const withKind = <Binding extends AnyBinding>(binding: Binding, kind: string): Binding => ({
  ...binding,
  roleRef: { ...binding.roleRef, kind },
})

/**
 * Checks whether the role's kind and namespace fit the binding. Namespaces are compared only if both are set, because
 * files that are applied with "-n" omit them.
 */
function canReferTo({ roleRef, metadata }: AnyBinding, { model }: IndexedRole): boolean {
  if (model.kind !== roleRef.kind) return false
  if (model.kind === 'ClusterRole') return true
  const roleNamespace = model.metadata.namespace
  const wanted = metadata.namespace
  return roleNamespace === '' || wanted === '' || roleNamespace === wanted || hasPlaceholder(roleNamespace + wanted)
}
