import { readWrittenNamespace } from '../../../objects/applied-to.ts'
import type { Path } from '../../../yaml/path.ts'
import { userGroupSuggestions, userSuggestions } from '../../access-lists/editor/identity-words.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { ValueSuggestion } from '../../contract/editing.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { namespaceOfRbacObject } from '../model/defaults.ts'
import type { AnyBinding, LocatedObject, Subject } from '../model/model.ts'
import { RBAC_GROUP } from '../model/names.ts'
import { suggestRbacNamespaces } from './namespace-values.ts'
import { roleHover } from './role-hover.ts'
import { serviceAccountHover } from './subject-hover.ts'

interface EditedBinding {
  binding: AnyBinding
  index: RbacIndex
  /** Whether a value is neither incomplete nor filled in by a template. */
  isWhole(text: string): boolean
  context: CheckContext
}

/** Suggests roles, service accounts, users and groups from the files, and those of Kubernetes. */
export function suggestBindingValues([field, step, key]: Path, asked: EditedBinding): ValueSuggestion[] {
  const { binding, isWhole } = asked
  const roleRefSuggestions = field === 'roleRef' ? roleRefValues(step, asked) : []
  const subject = field === 'subjects' ? binding.subjects[Number(step)] : undefined
  const suggestions = subject ? subjectValues(key, subject, asked) : roleRefSuggestions
  return key === 'apiGroup' ? suggestions : suggestions.filter(({ value }) => isWhole(value))
}

/** The default roles of every cluster, from the least to the most permissions. */
export const DEFAULT_ROLES: readonly ValueSuggestion[] = [
  ['view', 'Read access to most objects in a namespace, but not to Secrets, roles or bindings.'],
  ['edit', 'Read and write access to most objects in a namespace, including Secrets, but not to roles or bindings.'],
  ['admin', 'Full access in a namespace, including roles and bindings, but not to its quota or the namespace itself.'],
  ['cluster-admin', 'Full access to everything. In a RoleBinding, only in its namespace.'],
].map(([value = '', words = '']) => ({ value, detail: 'default role of Kubernetes', documentation: () => words }))

/**
 * Suggests values for a field of `roleRef`. While its kind is unset, a RoleBinding gets the names of both the Roles in
 * its namespace and the ClusterRoles (namespace "").
 */
function roleRefValues(key: unknown, { binding, index }: EditedBinding): ValueSuggestion[] {
  if (key === 'apiGroup') return [{ value: RBAC_GROUP }]
  if (key !== 'name') return []
  const isClusterBinding = binding.kind === 'ClusterRoleBinding'
  const kind = isClusterBinding ? 'ClusterRole' : binding.roleRef.kind
  const namespace = namespaceOfRbacObject(binding)
  const isSuggested = (role: { namespace: string }) =>
    role.namespace === '' ? kind !== 'Role' : kind !== 'ClusterRole' && role.namespace === namespace
  const definedRoles = index.roles.filter(isSuggested).map(role => ({
    value: role.model.metadata.name,
    detail: role.title,
    documentation: () => roleHover(role, index),
  }))
  return [...definedRoles, ...(kind === 'Role' ? [] : DEFAULT_ROLES)]
}

function subjectValues(key: unknown, subject: Subject, asked: EditedBinding): ValueSuggestion[] {
  if (key === 'apiGroup') return [{ value: subject.kind === 'ServiceAccount' ? '' : RBAC_GROUP }]
  if (key === 'namespace') return namespacesFor(subject, asked)
  if (key !== 'name') return []
  return subject.kind === 'ServiceAccount'
    ? suggestServiceAccounts(subject, asked)
    : suggestUsersOrGroups(subject, asked)
}

/** Users or groups that other bindings name, and those defined by Kubernetes. */
function suggestUsersOrGroups({ kind }: Subject, { index }: EditedBinding): ValueSuggestion[] {
  const isGroup = kind === 'Group'
  const bound = index.bindings.flatMap(({ model, title }) =>
    model.subjects.filter(subject => subject.kind === kind).map(({ name }) => ({ value: name, detail: title })),
  )
  return [...bound, ...(isGroup ? userGroupSuggestions() : userSuggestions())]
}

/**
 * Suggests names for a ServiceAccount subject: the accounts that the files define, the accounts that bindings name, and
 * "default". If the subject already has a namespace, only accounts in that namespace are suggested. kustomize
 * moves a subject with its account, so the namespace in the account's file counts too.
 */
function suggestServiceAccounts(
  subject: Subject,
  { binding, index, isWhole: isFinishedValue, context }: EditedBinding,
): ValueSuggestion[] {
  const hasNamespace = isFinishedValue(subject.namespace)
  const matchesNamespace = (namespace: string) => !hasNamespace || namespace === subject.namespace
  const definedAccounts = index.serviceAccounts
    .filter(
      ({ namespace, object }) => matchesNamespace(namespace) || readWrittenNamespace(object) === subject.namespace,
    )
    .map(serviceAccount => accountOf(serviceAccount, index, context))
  const boundAccounts = index.bindings.flatMap(otherBinding =>
    otherBinding.model.subjects
      .filter(
        ({ kind, namespace }) => kind === 'ServiceAccount' && matchesNamespace(namespace || otherBinding.namespace),
      )
      .map(({ name }) => ({ value: name, detail: otherBinding.title })),
  )
  const defaultAccount = suggestDefaultAccount(hasNamespace ? subject.namespace : namespaceOfRbacObject(binding))
  return [...definedAccounts, ...boundAccounts, defaultAccount]
}

const suggestDefaultAccount = (namespace: string): ValueSuggestion => ({
  value: 'default',
  detail: namespace === '' ? 'in every namespace' : `ServiceAccount ${namespace}/default`,
})

function accountOf(
  { model, title, namespace }: LocatedObject,
  index: RbacIndex,
  { deployed }: CheckContext,
): ValueSuggestion {
  const { name } = model.metadata
  const user = `system:serviceaccount:${namespace}:${name}`
  const documentation = () => serviceAccountHover(title, user, index, deployed !== undefined)
  return { value: name, detail: title, documentation }
}

/** The namespaces of service accounts with that name; otherwise of all service accounts, and the binding's own. */
function namespacesFor(subject: Subject, { binding, index, isWhole, context }: EditedBinding): ValueSuggestion[] {
  const sameNameAccounts = index.serviceAccounts.filter(({ model }) => model.metadata.name === subject.name)
  const accountNamespaces = [...sameNameAccounts, ...index.serviceAccounts].map(({ namespace }) => namespace)
  return suggestRbacNamespaces([...accountNamespaces, namespaceOfRbacObject(binding)], index, context, isWhole)
}
