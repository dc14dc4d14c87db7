import { counted } from '../../../base/wording.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../context.ts'
import type { Editing, Question } from '../../editing.ts'
import { identity, joined, quoteIfNeeded } from '../../quoting.ts'
import { namespaceOf } from '../defaults.ts'
import { deployedIndex } from '../deployed-index.ts'
import { type AnyRole, isBinding, isRole, type LocatedObject, type ServiceAccount } from '../model.ts'
import { indexedRbac, type RbacIndex } from '../rbac-index.ts'
import { readGuarded } from '../sdewan/guarded-object.ts'
import { bucketNames, suggestPlural } from '../sdewan/names.ts'
import { ruleInWords, subjectInWords } from '../words.ts'
import { rbacObject } from './read-one.ts'

/** Prefers what other objects contribute, because the reader cannot see that in this one. */
export const summary: Editing['summary'] = (object, context) => {
  const model = rbacObject(object, context)
  if (!model) {
    const bucket = readGuarded(object).metadata.labels.get(bucketNames(context.bucketPermission).label)
    return bucket ? `In bucket ${quoteIfNeeded(bucket)}` : undefined
  }
  if (!context.deployed || hasPlaceholder(model.metadata.name)) return undefined
  const index = deployedIndex(object, context)
  const placed = indexedRbac(object, model)
  if (isRole(model)) return roleSummary({ ...placed, model }, index)
  if (!isBinding(model)) return accountSummary(model, index)
  if (model.roleRef.name === '') return undefined
  const { title, complete, rules } = index.roleOf({ ...placed, model })
  const [first] = rules
  if (!first || !complete) return `Grants ${title}`
  return `Grants ${ruleInWords(first.rule)}${rules.length > 1 ? `, and ${counted(rules.length - 1, 'more rule')}` : ''}`
}

function roleSummary(role: LocatedObject<AnyRole>, index: RbacIndex): string | undefined {
  const bindings = index.bindingsOf(role)
  if (bindings.length === 0)
    return unbound(
      role.model,
      index.bindings.map(({ model }) => model.roleRef),
    )
  const subjects = bindings.flatMap(({ model, namespace }) =>
    model.subjects.map(subject => subjectInWords(subject, namespace)),
  )
  return `Used by ${counted(bindings.length, 'binding')}${subjects.length > 0 ? `, for ${listed(subjects)}` : ''}`
}

function accountSummary(account: ServiceAccount, index: RbacIndex): string | undefined {
  const roles = index.boundUser(userOf(account)).map(({ binding }) => index.roleOf(binding).title)
  if (roles.length > 0) return `Bound to ${listed(roles)}`
  return unbound(
    account,
    index.bindings.flatMap(({ model }) => model.subjects),
  )
}

/** A name from a template, or the same name in another namespace, can still mean the object once it is deployed. */
const unbound = ({ metadata }: AnyRole | ServiceAccount, named: readonly { name: string }[]): string | undefined =>
  named.some(({ name }) => name.endsWith(metadata.name) || hasPlaceholder(name))
    ? undefined
    : 'No binding in these files names it'

const listed = (words: readonly string[]): string => joined([...new Set(words)], 'and', identity)

const userOf = (account: ServiceAccount): string =>
  `system:serviceaccount:${namespaceOf(account)}:${account.metadata.name}`

export const questions: Editing['questions'] = (object, context) => {
  const model = rbacObject(object, context)
  if (!model) return guardedQuestions(object, context)
  if (model.kind !== 'ServiceAccount') return [{ title: 'Who has access to...', page: 'holders' }]
  const { name } = model.metadata
  return model.incomplete || name === ''
    ? []
    : [{ title: `What can ${name} do?`, page: 'permissions', about: userOf(model) }]
}

function guardedQuestions(object: KubernetesObject, { bucketPermission }: CheckContext): Question[] {
  const names = bucketNames(bucketPermission)
  const { of, metadata, incomplete } = readGuarded(object)
  const { name, namespace, labels } = metadata
  const resource = suggestPlural(of, names)
  if (incomplete || resource === undefined || name === '') return []
  const bucket = labels.get(names.label)
  const flags = `${namespace && ` -n ${namespace}`}${bucket ? ` -l ${names.label}=${bucket}` : ''}`
  return [{ title: `Can ${name} be created by...`, start: `create ${resource}.${names.group} ${name}${flags} --as ` }]
}
