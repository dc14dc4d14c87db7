import { formatMore, formatQuantity } from '../../../base/wording.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { Editing } from '../../contract/editing.ts'
import { joinShortList, quoteIfNeeded, unquoted } from '../../shared/quoting.ts'
import { namespaceOfRbacObject } from '../defaults.ts'
import { getDeployedRbacIndex } from '../deployed-index.ts'
import { type AnyRole, isBindingModel, isRoleModel, type LocatedObject, type ServiceAccount } from '../model.ts'
import { type RbacIndex, toLocatedObject } from '../rbac-index.ts'
import { readGuardedObject } from '../sdewan/guarded-object.ts'
import { resolveBucketNames } from '../sdewan/names.ts'
import { formatRoleRule, formatSubject } from '../words.ts'
import { readUnguardedRbac } from './read-one.ts'

/**
 * Returns a one-line summary of an object. It prefers facts from related objects, such as a role's bindings, which the
 * reader cannot see here.
 */
export const summarizeRbacObject: Editing['summary'] = (object, context) => {
  const model = readUnguardedRbac(object, context)
  // This is not an RBAC object, but a resource that the label-permission webhook guards by its bucket label.
  if (!model) {
    const bucket = readGuardedObject(object).metadata.labels.get(resolveBucketNames(context.bucketPermission).label)
    return bucket ? `In bucket ${quoteIfNeeded(bucket)}` : undefined
  }
  if (!context.deployed || hasPlaceholder(model.metadata.name)) return undefined
  const index = getDeployedRbacIndex(object, context)
  const locatedObject = toLocatedObject(object, model)
  if (isRoleModel(model)) return roleSummary({ ...locatedObject, model }, index)
  if (!isBindingModel(model)) return accountSummary(model, index)
  if (model.roleRef.name === '') return undefined
  const { title, complete, rules } = index.roleOf({ ...locatedObject, model })
  const [firstRule] = rules
  if (!firstRule || !complete) return `Grants ${title}`
  return `Grants ${formatRoleRule(firstRule.rule)}${rules.length > 1 ? `, and ${formatMore(rules.length - 1, 'rule')}` : ''}`
}

function roleSummary(role: LocatedObject<AnyRole>, index: RbacIndex): string | undefined {
  const bindings = index.bindingsOf(role)
  if (bindings.length === 0)
    return describeIfUnbound(
      role.model,
      index.bindings.map(({ model }) => model.roleRef),
    )
  const subjects = bindings.flatMap(({ model, namespace }) =>
    model.subjects.map(subject => formatSubject(subject, namespace)),
  )
  return `Used by ${formatQuantity(bindings.length, 'binding')}${subjects.length > 0 ? `, for ${listed(subjects)}` : ''}`
}

function accountSummary(account: ServiceAccount, index: RbacIndex): string | undefined {
  const roles = index.boundUser(userOf(account)).map(({ binding }) => index.roleOf(binding).title)
  if (roles.length > 0) return `Bound to ${listed(roles)}`
  return describeIfUnbound(
    account,
    index.bindings.flatMap(({ model }) => model.subjects),
  )
}

/**
 * Returns "No bindings", unless a reference may resolve to the object after deployment: a templated name, or a name
 * that ends with the object's name.
 */
const describeIfUnbound = (
  { metadata }: AnyRole | ServiceAccount,
  references: readonly { name: string }[],
): string | undefined =>
  references.some(({ name }) => name.endsWith(metadata.name) || hasPlaceholder(name)) ? undefined : 'No bindings'

const listed = (words: readonly string[]): string => joinShortList([...new Set(words)], 'and', unquoted)

const userOf = (account: ServiceAccount): string =>
  `system:serviceaccount:${namespaceOfRbacObject(account)}:${account.metadata.name}`
