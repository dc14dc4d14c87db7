/** The steps with which an identity gives itself further permissions: bind and escalate (pkg/registry/rbac). */

import { memoize } from '../../../../base/memoize.ts'
import { formatNamespaceName } from '../../../shared/quoting.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import { RBAC_GROUP } from '../../model/names.ts'
import { GOAL, toEntranceKey } from './entrances.ts'
import { EACH_NAMESPACE, type HeldPermission, isHeldEverywhere } from './held-permissions.ts'
import type { Identity } from './identities.ts'
import { listNamedCreations } from './named-creations.ts'
import { createStep, listHeldNames, type Step, type StepContext, type StepLister, UNSEEN } from './step.ts'

const CLUSTER_ADMIN = { kind: 'ClusterRole', name: 'cluster-admin' }

const CHANGE = ['update', 'patch']

const toResource = (kind: string): string => `${kind.toLowerCase()}s`

interface Gain {
  permissions: readonly [HeldPermission, ...HeldPermission[]]
  role: { kind: string; name: string }
  /** "" for the whole cluster. */
  namespace: string
  what: string
  possibility?: string | undefined
}

function toGainStep({ permissions, role, namespace, what, possibility }: Gain, { withRole }: StepContext): Step {
  if (role.kind === CLUSTER_ADMIN.kind && role.name === CLUSTER_ADMIN.name && namespace === '')
    return createStep(permissions, GOAL, () => what, possibility)
  const gains = withRole(role, namespace)
  const place = namespace === EACH_NAMESPACE ? 'any namespace' : formatNamespaceName(namespace)
  const describe = () => (namespace === '' ? what : `${what} in ${place}`)
  return { ...createStep(permissions, toEntranceKey('identity', '', gains.holder), describe, possibility), gains }
}

/** Whether the files have this binding, or Kubernetes may create it. */
const mayBindingExist = ({ resource, namespace }: HeldPermission, name: string, { bindings }: RbacIndex): boolean =>
  name.startsWith('system:') ||
  bindings.some(
    binding =>
      toResource(binding.model.kind) === resource &&
      binding.model.metadata.name === name &&
      ['', binding.namespace].includes(namespace),
  )

/** Lists the ways to write a binding, each with the namespace in which the binding grants its role. */
function listBindingWriters(held: HeldPermission, roleName: string, context: StepContext) {
  const { find, index } = context
  const toWriter = (scope: string, ...writers: [HeldPermission, ...HeldPermission[]]) => {
    const [{ resource, namespace }] = writers
    if (resource === 'rolebindings') return { writers, namespace: scope || namespace || EACH_NAMESPACE }
    return held.resource === 'clusterroles' && [held, ...writers].every(isHeldEverywhere)
      ? { writers, namespace: '' }
      : []
  }
  const listWriters = (resource: string, verbs: readonly string[], name?: string, scope = held.namespace) =>
    find({ group: RBAC_GROUP, resource, verbs, ...(name !== undefined && { name }) }, scope).flatMap(writer =>
      toWriter(scope, writer),
    )
  const resources = ['clusterrolebindings', 'rolebindings']
  // The role of a binding is immutable. Every cluster has a ClusterRoleBinding that is named after cluster-admin.
  const certain = [
    ...(roleName === CLUSTER_ADMIN.name ? listWriters('clusterrolebindings', CHANGE, roleName) : []),
    ...resources.flatMap(resource => listWriters(resource, ['create'], '')),
    ...resources
      .flatMap(resource => listNamedCreations(context, RBAC_GROUP, resource, held.namespace))
      .filter(({ create, name }) => !mayBindingExist(create, name, index))
      .flatMap(({ create, patch }) => toWriter(held.namespace, create, patch)),
    ...index.bindings
      .filter(({ model: { roleRef } }) => roleRef.name === roleName && toResource(roleRef.kind) === held.resource)
      .filter(({ namespace }) => ['', namespace].includes(held.namespace))
      .flatMap(({ model, namespace }) => listWriters(toResource(model.kind), CHANGE, model.metadata.name, namespace)),
  ].sort((a, b) => Number(a.writers[0].verb !== 'create') - Number(b.writers[0].verb !== 'create'))
  const possibility = UNSEEN.binding
  return [
    ...certain.map(each => ({ ...each, possibility: undefined })),
    ...resources.flatMap(resource => listWriters(resource, CHANGE)).map(each => ({ ...each, possibility })),
  ]
}

export const listBindSteps: StepLister = (held, _, context) =>
  listHeldNames(held).flatMap(name =>
    listBindingWriters(held, name || CLUSTER_ADMIN.name, context).flatMap(({ writers, namespace, possibility }) => {
      const gain = { permissions: [held, ...writers] as const, namespace, possibility }
      if (held.resource === 'roles') return listRoleGains(gain, name, context).map(each => toGainStep(each, context))
      const role = { kind: 'ClusterRole', name: name || CLUSTER_ADMIN.name }
      return toGainStep({ ...gain, role, what: `bind ClusterRole ${role.name}` }, context)
    }),
  )

/** With escalate, the identity writes the Role that it binds. Otherwise it is limited to the Roles in the files. */
function listRoleGains(gain: Omit<Gain, 'role' | 'what'>, name: string, { find, index }: StepContext): Gain[] {
  const scope = gain.namespace === EACH_NAMESPACE ? '' : gain.namespace
  const findForAll = (verb: string) =>
    find({ group: RBAC_GROUP, resource: 'roles', verbs: [verb], name: '' }, scope).find(
      ({ namespace }) => namespace === '' || namespace === scope,
    )
  const [escalate, create] = [findForAll('escalate'), findForAll('create')]
  if (escalate && create) {
    const permissions = [...gain.permissions, escalate, create] as const
    return [{ ...gain, permissions, role: CLUSTER_ADMIN, what: 'create and bind a Role with every permission' }]
  }
  return index.roles
    .filter(({ model, namespace }) => model.kind === 'Role' && ['', namespace].includes(scope))
    .filter(({ model }) => ['', model.metadata.name].includes(name))
    .map(({ model: { kind, metadata }, namespace }) => ({
      ...gain,
      role: { kind, name: metadata.name },
      namespace,
      what: `bind Role ${metadata.name}`,
    }))
}

/** Binding an empty Role needs no "bind". With escalate, the identity fills the Role afterwards. */
function listNewRoleGains(held: HeldPermission, { find }: StepContext): Gain[] {
  if (held.resource !== 'roles' || !listHeldNames(held).includes('')) return []
  const findNext = (resource: string, verbs: readonly string[], namespace: string) =>
    find({ group: RBAC_GROUP, resource, verbs, name: '' }, namespace).map(next => ({
      next,
      scope: namespace || next.namespace,
    }))
  return findNext('roles', ['create'], held.namespace).flatMap(create =>
    findNext('roles', CHANGE, create.scope).flatMap(change =>
      findNext('rolebindings', ['create'], change.scope).map(
        (bind): Gain => ({
          permissions: [held, create.next, change.next, bind.next],
          role: CLUSTER_ADMIN,
          namespace: bind.scope || EACH_NAMESPACE,
          what: 'bind a new, empty Role and then add every permission to it',
        }),
      ),
    ),
  )
}

/** The identity adds permissions to a role that it has. A new role only helps if something binds or aggregates it. */
export const listEscalateSteps: StepLister = (held, _, context) => {
  const { resource } = held
  const isClusterRole = resource === 'clusterroles'
  if (isClusterRole && !isHeldEverywhere(held)) return []
  const findWriters = (verbs: readonly string[], namespace: string, name?: string) =>
    context
      .find({ group: RBAC_GROUP, resource, verbs, ...(name !== undefined && { name }) }, namespace)
      .filter(writer => !isClusterRole || isHeldEverywhere(writer))
  const ofOwnRoles = context.grants.flatMap(({ given, namespace }): Gain[] => {
    const { kind, metadata } = given.role?.model ?? given.defaultModel ?? {}
    const isInReach = (kind === 'ClusterRole') === isClusterRole && ['', namespace].includes(held.namespace)
    if (!metadata || !isInReach || !listHeldNames(held).some(name => ['', metadata.name].includes(name))) return []
    return findWriters(CHANGE, namespace, metadata.name).map(writer => ({
      permissions: [held, writer],
      role: CLUSTER_ADMIN,
      namespace,
      what: `add every permission to its own ${kind}`,
    }))
  })
  const possibility = UNSEEN.boundRole
  const ofOtherRoles = findWriters(['create', ...CHANGE], held.namespace).map(
    (writer): Gain => ({
      permissions: [held, writer],
      role: CLUSTER_ADMIN,
      namespace: isClusterRole ? '' : held.namespace || writer.namespace || EACH_NAMESPACE,
      what: 'add every permission to another role',
      possibility,
    }),
  )
  return [...ofOwnRoles, ...listNewRoleGains(held, context), ...ofOtherRoles].map(gain => toGainStep(gain, context))
}

/**
 * Creates `withRole` for each identity. The first role that a subject gains is added to its own. After that, an identity
 * has only the new role, because there are too many combinations.
 */
export function createRoleGainers(index: RbacIndex): (identity: Identity) => StepContext['withRole'] {
  let count = 0
  const createGainer = (ownGrants: Identity['grants']): StepContext['withRole'] => {
    const create = memoize((json: string): Identity => {
      const [role, namespace]: Parameters<StepContext['withRole']> = JSON.parse(json)
      const holder = `gain ${count++}`
      const grant = { holder, namespace, given: index.resolve(role, namespace), bound: undefined }
      return { kind: 'ClusterRole', name: role.name, holder, grants: [grant, ...ownGrants] }
    })
    return (role, namespace) => create(JSON.stringify([role, namespace]))
  }
  const withRoleAlone = createGainer([])
  return ({ kind, grants }) => {
    const withOwnRoles = kind === 'ClusterRole' ? withRoleAlone : createGainer(grants)
    // A subject can bind each Role of the files, and cluster-admin already has the subject's permissions.
    return (role, namespace) =>
      (role.kind === 'Role' || role.name === CLUSTER_ADMIN.name ? withRoleAlone : withOwnRoles)(role, namespace)
  }
}
