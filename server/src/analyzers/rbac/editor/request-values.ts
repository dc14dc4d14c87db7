import type { ApiRequest } from '../../../api/request.ts'
import { userOfAccount } from '../../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { DEFAULT_USER } from '../../../request/model/user.ts'
import { formatWho } from '../../../request/request-fields.ts'
import { listRuleValues } from '../../access-lists/request-values.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { Editing, RequestValue } from '../../contract/editing.ts'
import { indexDeployedRbac } from '../evaluate/deployed-index.ts'
import { type RbacIndex, toLocatedObject } from '../evaluate/rbac-index.ts'
import { userOfAccountSubject } from '../model/defaults.ts'
import { type IndexedBinding, type IndexedRole, isBindingModel, isRoleModel } from '../model/model.ts'
import { resolveBucketNames } from '../model/sdewan/names.ts'
import { readUnguardedRbac } from './read-one.ts'
import { listKnownBuckets } from './sdewan/known-buckets.ts'

/** Suggests the users, groups or namespaces that appear in bindings. Service accounts are suggested as user names. */
export const suggestRbacRequestNames: Editing['requestNames'] = (part, { deployed }) =>
  (deployed?.().memo(indexDeployedRbac).bindings ?? []).flatMap(({ model, namespace }) => {
    if (part === 'Namespace') return namespace
    return model.subjects.flatMap(subject => {
      if (subject.kind === 'ServiceAccount' && part === 'User') return userOfAccountSubject(subject, model) ?? []
      return subject.kind === part ? subject.name : []
    })
  })

/** Lists what the roles and bindings name for a field, starting with the open object and those that it refers to. */
export const listRbacRequestValues: Editing['requestValues'] = ({ field, request, object }, context) => {
  const index = context.deployed?.().memo(indexDeployedRbac)
  if (!index || !('verb' in request)) return []
  if (field === 'bucket') return listBuckets(request, index, context)
  const open = findRolesAndBindings(object, index, context)
  if (field === 'who')
    return [...open.bindings, ...index.bindings]
      .flatMap(listSubjects)
      .concat(listAccounts(index), listPrincipals(context))
  return [...open.roles, ...index.roles].flatMap(({ model, title }) =>
    model.rules.flatMap(rule => {
      const { verbs, apiGroups, resources, resourceNames, nonResourceURLs: urls } = rule
      const groups = apiGroups.map(group => ({ group, resources, resourceNames }))
      return listRuleValues(field, request, { verbs, groups, urls }, title)
    }),
  )
}

/** Returns a role with its bindings, a binding with its role, or the bindings of a service account with their roles. */
function findRolesAndBindings(
  object: KubernetesObject | undefined,
  index: RbacIndex,
  context: CheckContext,
): { roles: readonly IndexedRole[]; bindings: readonly IndexedBinding[] } {
  const model = object && readUnguardedRbac(object, context)
  if (model && isRoleModel(model)) {
    const role = toLocatedObject(object, model)
    return { roles: [role], bindings: index.bindingsOf(role) }
  }
  if (!model) return { roles: [], bindings: [] }
  const { namespace } = toLocatedObject(object, model)
  const bindings = isBindingModel(model)
    ? [toLocatedObject(object, model)]
    : index.boundUser(userOfAccount(namespace, model.metadata.name)).map(({ binding }) => binding)
  return { roles: bindings.flatMap(binding => index.roleOf(binding).role ?? []), bindings }
}

const listSubjects = ({ model, title }: IndexedBinding): RequestValue[] =>
  model.subjects.map(subject => {
    const { kind, name } = subject
    const user = kind === 'ServiceAccount' ? (userOfAccountSubject(subject, model) ?? name) : name
    return { text: kind === 'Group' ? formatWho(DEFAULT_USER, [name]) : formatWho(user), detail: `${kind} in ${title}` }
  })

const listPrincipals = ({ deployed }: CheckContext): RequestValue[] =>
  (deployed?.().cluster.cloudIdentities ?? []).map(({ principal, isFromAwsAuth }) => ({
    text: formatWho(principal),
    detail: isFromAwsAuth ? 'in aws-auth' : 'access entry of EKS',
  }))

const listAccounts = ({ serviceAccounts }: RbacIndex): RequestValue[] =>
  serviceAccounts.map(({ model, namespace }) => ({
    text: formatWho(userOfAccount(namespace, model.metadata.name)),
    detail: 'ServiceAccount',
  }))

/** Lists the buckets in the files, if the webhook guards the request's resource. */
function listBuckets({ apiGroup, resource = '' }: ApiRequest, index: RbacIndex, context: CheckContext): RequestValue[] {
  const names = resolveBucketNames(context.bucketPermission)
  if (apiGroup !== names.group || !names.resources.includes(resource)) return []
  return listKnownBuckets(index, context, names).map(bucket => ({ text: `${names.label}=${bucket}`, label: bucket }))
}
