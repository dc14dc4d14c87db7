import { memoize, once } from '../../../base/memoize.ts'
import type { CloudIdentity } from '../../../cluster/cloud-identities.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { type FileSearch, formatScopeOfAbsence } from '../../../cluster/search-scope.ts'
import { findFurtherVerb } from '../../../kubernetes/further-verbs.ts'
import { type Minor, NEWEST } from '../../../kubernetes/version.ts'
import { formatNamespacedName } from '../../../objects/applied-to.ts'
import { hasEncryptedValues, isSameObject, type KubernetesObject, readWrittenText } from '../../../objects/object.ts'
import { canBecomeText, displayText, hasPlaceholder } from '../../../yaml/placeholder.ts'
import { isCertainlyMisplaced } from '../model/built-in-role.ts'
import { type DefaultRole, defaultRolesAt } from '../model/default-roles.ts'
import { namespaceOfRbacObject, userOfAccountSubject } from '../model/defaults.ts'
import {
  type AnyBinding,
  type AnyRole,
  type IndexedBinding,
  type IndexedRole,
  isBindingModel,
  isRoleModel,
  type LocatedObject,
  type RbacObject,
  type ServiceAccount,
  type Subject,
} from '../model/model.ts'
import { readRbac } from '../model/read.ts'
import { listPossibleSubjects } from '../model/templated.ts'
import { type AggregatedRules, createAggregation, type EffectiveRule } from './aggregate.ts'
import { findAccessPolicy, listCloudBindings } from './cloud-bindings.ts'

/** A subject of a binding that matches, or may match. */
export interface MatchedSubject {
  binding: IndexedBinding
  subject: Subject
}

/** The role that a binding grants. */
export interface GrantedRole {
  /** Like `LocatedObject.title`, also for a role that is not in the files. */
  title: string
  /** undefined if it is not in the files. */
  role: IndexedRole | undefined
  /** Whether it is a default role that every cluster has. */
  isDefault: boolean
  /** The definition of a default role that the files do not replace. */
  defaultModel?: AnyRole
  /** The binding is a patch that only adds subjects, or a template fills in the role's kind. */
  isUnnamed?: boolean
  /** SOPS has encrypted the kind, name or namespace by which the binding refers to it. */
  isRefEncrypted?: true
  /** If it is not in the files, a role with the same name that this binding does not grant. */
  sameName?: IndexedRole | undefined
  /** It is in a running cluster whose roles of this kind could not be listed. */
  isUnread?: boolean
  /** For a missing role: says where it was searched for. */
  formatScope?(): string
  rules: readonly EffectiveRule[]
  /** false if it may have other rules than these. */
  complete: boolean
  /** It is incomplete because it aggregates too much. */
  isCut?: boolean
}

type RoleName = Pick<AnyBinding['roleRef'], 'kind' | 'name'>

/** An index of all RBAC objects in the files. */
export interface RbacIndex {
  /** ClusterRoleBindings before RoleBindings, each in the order of the files. */
  bindings: readonly IndexedBinding[]
  /** The index of each binding in that order. */
  order: ReadonlyMap<IndexedBinding, number>
  roles: readonly IndexedRole[]
  /** The entry for an object. */
  placeOf(object: KubernetesObject): LocatedObject | undefined
  serviceAccounts: readonly LocatedObject<ServiceAccount>[]
  /** A ClusterRole if namespace is "". */
  role(namespace: string, name: string): IndexedRole | undefined
  /** The one place that resolves a roleRef, for answers and for rules. */
  roleOf(binding: IndexedBinding): GrantedRole
  /** Like `roleOf`, for a binding in this namespace that is not in the files. */
  resolve(roleRef: RoleName, namespace: string): GrantedRole
  /** The rules that a binding is known to grant: none if a template can choose any role. */
  grantedRules(binding: IndexedBinding): readonly EffectiveRule[]
  /** The rules after aggregation. */
  rulesOf(role: Pick<IndexedRole, 'model'>): readonly EffectiveRule[]
  /** The roles that every cluster has, by title. */
  defaults: ReadonlyMap<string, DefaultRole>
  /** Whether "get" on pods/exec runs commands over a WebSocket, without "create". */
  canExecWithGet: boolean
  /** The bindings that grant a role. */
  bindingsOf(role: IndexedRole): readonly IndexedBinding[]
  /** The subjects with exactly that name, including service accounts by their user name, in the order of `bindings`. */
  boundUser(name: string): readonly MatchedSubject[]
  boundGroup(name: string): readonly MatchedSubject[]
  /** Whether any file binds the role, even in another installation or with a rejected binding. */
  hasBindingInFiles(role: IndexedRole): boolean
  /** Their bindings are among `bindings`, but not in the lookups by subject. See `listCloudSubjects`. */
  cloudIdentities: readonly CloudIdentity[]
  /** The subjects that a template may fill in with the user or one of the groups. */
  possiblyBound(user: string | undefined, groups: readonly string[]): readonly MatchedSubject[]
}

/** The title in messages: "Role shop/pod-reader", "ClusterRole {{…}}-viewer". */
export const rbacObjectTitle = (kind: string, namespace: string, name: string): string =>
  displayText(`${kind} ${namespace === '' ? name : formatNamespacedName(namespace, name)}`)

/** The key of an object in the index. */
const objectKey = (kind: string, namespace: string, name: string): string =>
  `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`

export function toLocatedObject<Model extends RbacObject>(
  object: KubernetesObject,
  model: Model,
): LocatedObject<Model> {
  const namespace = namespaceOfRbacObject(model)
  const name = model.metadata.name || `${model.metadata.generateName}…`
  return { object, model, title: rbacObjectTitle(model.kind, namespace, name), namespace }
}

const readPlaced = (object: KubernetesObject): LocatedObject => toLocatedObject(object, readRbac(object))

/** Builds the index that resolves roleRefs, aggregation and subjects. `version` and `gates` describe the cluster. */
export function indexRbac(
  objects: readonly KubernetesObject[],
  version: Minor = NEWEST,
  gates: Readonly<Record<string, boolean>> = {},
  { isInFiles, cloudIdentities = [] }: Partial<Pick<ManifestIndex, 'isInFiles' | 'cloudIdentities'>> = {},
): RbacIndex {
  // Only roles are parsed eagerly. A hover needs just its binding's role, and a large repository has thousands of
  // bindings.
  const mayBeRole = ({ kind }: KubernetesObject) =>
    !['RoleBinding', 'ClusterRoleBinding', 'ServiceAccount'].includes(kind ?? '')
  const roles = objects
    .filter(mayBeRole)
    .map(object => object.memo(readPlaced))
    .filter(isIndexedRole)
  const locatedObjects = once(() => objects.map(object => object.memo(readPlaced)))
  const bindings = once(() =>
    clusterWideFirst([...locatedObjects().filter(isIndexedBinding), ...cloudIdentities.flatMap(listCloudBindings)]),
  )
  // If several have the same name, the last one counts, as with kubectl apply.
  const rolesByKey = new Map(roles.map(role => [keyOfRole(role), role]))
  // A live cluster returns all objects of a kind, or none. They include its default roles, unless these were deleted.
  const hasLiveObjectsOf = (kind: string) => objects.some(object => object.isFromLiveCluster && object.kind === kind)
  const hasAllLiveRoles = hasLiveObjectsOf('ClusterRole') && hasLiveObjectsOf('ClusterRoleBinding')
  const hasLiveObjects = objects.some(object => object.isFromLiveCluster)
  const defaults = hasAllLiveRoles ? new Map<string, DefaultRole>() : defaultRolesAt(version)
  const isAggregatedByCluster =
    hasAllLiveRoles && roles.every(({ object, namespace }) => object.isFromLiveCluster || namespace !== '')
  const aggregate = isAggregatedByCluster
    ? memoize(storedRules)
    : createAggregation(
        roles,
        () => [...defaults].flatMap(([key, { model }]) => (rolesByKey.has(key) ? [] : model)),
        role => defaults.get(objectKey(role.kind, namespaceOfRbacObject(role), role.metadata.name))?.model,
      )
  const serviceAccounts = once(() => locatedObjects().filter(isIndexedAccount))
  const subjects = once(() => indexSubjects(bindings().filter(({ cloudGrant }) => !cloudGrant)))
  const order = once(() => new Map(bindings().map((binding, number) => [binding, number])))
  const rolesByName = new Map(roles.map(role => [role.model.metadata.name, role]))
  const objectsByDocument = once(() => Map.groupBy(locatedObjects(), ({ object }) => object.outer))
  const bindingsByRole = once(() =>
    Map.groupBy(
      bindings().filter(({ cloudGrant }) => !cloudGrant),
      ({ model, namespace }) => roleKey(model.roleRef, namespace),
    ),
  )
  const resolve = (
    roleRef: RoleName,
    namespace: string,
    isAbsenceCertain = hasAllLiveRoles,
    binding?: KubernetesObject,
  ): GrantedRole => {
    const key = roleKey(roleRef, namespace)
    const role = (binding && findByVariable(key, binding, roles)) ?? rolesByKey.get(key) ?? defaults.get(key)
    const grantedRole = toGrantedRole(roleRef, role, namespace, aggregate)
    // Two encrypted names have the same key, but need not be equal.
    if (binding && hasPlaceholder(key) && hasEncryptedValues(binding))
      return { ...toGrantedRole(roleRef, undefined, namespace, aggregate), isRefEncrypted: true }
    if (grantedRole.role) return grantedRole
    return {
      ...grantedRole,
      sameName: rolesByName.get(roleRef.name),
      formatScope: () => formatScopeOfAbsence({ isInFiles }, { type: roleRef.kind, name: roleRef.name, namespace }),
      isUnread: hasLiveObjects && !isAbsenceCertain,
      complete: grantedRole.complete || (isAbsenceCertain && !hasPlaceholder(key)),
    }
  }
  const roleOf = (binding: IndexedBinding) =>
    binding.cloudGrant === 'policy'
      ? toAccessPolicy(binding.model.roleRef.name)
      : resolve(
          binding.model.roleRef,
          binding.namespace,
          hasAllLiveRoles ? !binding.model.incomplete : isMissingRoleAbsent(binding, isInFiles),
          binding.object,
        )
  return {
    get bindings() {
      return bindings()
    },
    get order() {
      return order()
    },
    roles,
    placeOf: object =>
      objectsByDocument()
        .get(object.outer)
        ?.find(located => isSameObject(located.object, object)),
    get serviceAccounts() {
      return serviceAccounts()
    },
    role: (namespace, name) => rolesByKey.get(objectKey(namespace === '' ? 'ClusterRole' : 'Role', namespace, name)),
    rulesOf: role => aggregate(role.model).rules,
    defaults,
    canExecWithGet: !findFurtherVerb('get', '', 'pods/exec', version, gates),
    bindingsOf: role => bindingsByRole().get(keyOfRole(role)) ?? [],
    hasBindingInFiles: ({ model, namespace }) =>
      isInFiles?.({ type: `binding of ${model.kind}`, name: model.metadata.name, namespace }) ?? false,
    roleOf,
    resolve,
    grantedRules: binding => (hasPlaceholder(binding.model.roleRef.name) ? [] : roleOf(binding).rules),
    boundUser: name => subjects().boundUser(name),
    boundGroup: name => subjects().boundGroup(name),
    cloudIdentities,
    possiblyBound: (user, groups) => subjects().possiblyBound(user, groups),
  }
}

const toAccessPolicy = memoize((name: string): GrantedRole => {
  const model = findAccessPolicy(name)
  const { rules } = model ? storedRules(model) : { rules: [] }
  const fields = { title: displayText(name), role: undefined, rules, complete: model !== undefined }
  return { ...fields, isDefault: model !== undefined, formatScope: () => "Whichrule's table of access policies" }
})

/** Whether a binding's Role does not exist if the index lacks it. Other Roles can be installed from elsewhere. */
function isMissingRoleAbsent(binding: IndexedBinding, isInFiles: FileSearch | undefined): boolean {
  const { kind, name } = binding.model.roleRef
  if (binding.object.isFromLiveCluster) return kind === 'Role'
  return isCertainlyMisplaced(binding) && !isInFiles?.({ type: kind, name, namespace: binding.namespace })
}

/** Roles that are named ${A} and ${B} have the same key. This finds the one whose variable a binding has. */
function findByVariable(
  key: string,
  binding: KubernetesObject,
  roles: readonly IndexedRole[],
): IndexedRole | undefined {
  if (!hasPlaceholder(key)) return undefined
  const name = readWrittenText(binding, ['roleRef', 'name'])
  return roles.findLast(role => keyOfRole(role) === key && readWrittenText(role.object, ['metadata', 'name']) === name)
}

const clusterWideFirst = (bindings: readonly IndexedBinding[]): IndexedBinding[] => [
  ...bindings.filter(({ namespace }) => namespace === ''),
  ...bindings.filter(({ namespace }) => namespace !== ''),
]

/** The controller has already written the rules of an aggregated role. */
const storedRules = ({ rules }: AnyRole): AggregatedRules => ({
  rules: rules.map((rule, index) => ({ rule, index, from: undefined })),
  isCut: false,
})

export const isIndexedRole = (located: LocatedObject): located is IndexedRole => isRoleModel(located.model)
export const isIndexedBinding = (located: LocatedObject): located is IndexedBinding => isBindingModel(located.model)
const isIndexedAccount = (located: LocatedObject): located is LocatedObject<ServiceAccount> =>
  located.model.kind === 'ServiceAccount'

const keyOfRole = ({ model, namespace }: IndexedRole): string => objectKey(model.kind, namespace, model.metadata.name)

/** A Role is in the binding's namespace; a ClusterRoleBinding has none. */
const roleKey = (roleRef: RoleName, namespace: string): string =>
  objectKey(roleRef.kind, roleRef.kind === 'Role' ? namespace : '', roleRef.name)

/** Builds the `GrantedRole` for a roleRef. `role` is the role that it resolves to, if any. */
function toGrantedRole(
  roleRef: RoleName,
  role: IndexedRole | DefaultRole | undefined,
  namespace: string,
  aggregate: (role: AnyRole) => AggregatedRules,
): GrantedRole {
  const isNamed = roleRef.name !== '' && !hasPlaceholder(roleRef.kind)
  const title = isNamed
    ? rbacObjectTitle(roleRef.kind, roleRef.kind === 'Role' ? namespace : '', roleRef.name)
    : 'a role'
  if (!role) return { title, isUnnamed: !isNamed, role: undefined, isDefault: false, rules: [], complete: false }
  const { rules, isCut } = aggregate(role.model)
  // A built-in role, such as "view", has no object in the files.
  if (!('object' in role))
    return { title, role: undefined, isDefault: true, defaultModel: role.model, rules, complete: !isCut, isCut }
  // If a template fills in the name, the role is unknown.
  return {
    title: role.title,
    role,
    isDefault: false,
    rules,
    isCut,
    complete: !isCut && !role.model.incomplete && !hasPlaceholder(roleRef.name),
  }
}

/**
 * Indexes bindings by user and group name. `possiblyBound` finds the templated subjects that could render to a name.
 */
function indexSubjects(
  bindings: readonly IndexedBinding[],
): Pick<RbacIndex, 'boundUser' | 'boundGroup' | 'possiblyBound'> {
  const users = new Map<string, MatchedSubject[]>()
  const groups = new Map<string, MatchedSubject[]>()
  const templatedSubjects: { name: string; bound: MatchedSubject }[] = []
  for (const binding of bindings) {
    for (const subject of listPossibleSubjects(binding)) {
      const name = subjectName(subject, binding.model)
      if (name === undefined) continue
      if (hasPlaceholder(name) || hasPlaceholder(subject.kind))
        templatedSubjects.push({ name, bound: { binding, subject } })
      else add(subject.kind === 'Group' ? groups : users, name, { binding, subject })
    }
  }
  return {
    boundUser: name => users.get(name) ?? [],
    boundGroup: name => groups.get(name) ?? [],
    possiblyBound: (user, groups) =>
      templatedSubjects.flatMap(({ name, bound: match }) => {
        const { kind } = match.subject
        const names = [
          ...(kind === 'Group' || user === undefined ? [] : [user]),
          ...(kind === 'Group' || hasPlaceholder(kind) ? groups : []),
        ]
        return names.some(identityName => canBecomeText(name, identityName)) ? [match] : []
      }),
  }
}

/** The user or group name that matches the subject; undefined if none can. The subject's apiGroup is not compared. */
function subjectName(subject: Subject, binding: AnyBinding): string | undefined {
  switch (subject.kind) {
    case 'User':
    case 'Group':
      return subject.name
    case 'ServiceAccount':
      return userOfAccountSubject(subject, binding)
    default:
      return hasPlaceholder(subject.kind) ? subject.name : undefined
  }
}

function add<T>(lists: Map<string, T[]>, key: string, item: T): void {
  const list = lists.get(key)
  if (list) list.push(item)
  else lists.set(key, [item])
}

export interface Grantee {
  user: string
  /** Set if a new role is bound to this group, and not to the user. */
  boundGroup?: string | undefined
  groups: readonly string[]
  /** "" for all namespaces. */
  namespace: string
  index: RbacIndex
}
