import type { ApiRequest } from '../../../api/request.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { impliedGroups, userOfAccount } from '../../../kubernetes/identities.ts'
import { isDns1123Label } from '../../../kubernetes/names.ts'
import { findResourceInGroup, resourcesInGroup } from '../../../kubernetes/resources.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { resolveResourceName } from '../../../request/model/resource-words.ts'
import { DEFAULT_USER, defaultUser } from '../../../request/model/user.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../contract/context.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import { type RbacIndex, toLocatedObject } from '../evaluate/rbac-index.ts'
import { namespaceOfRbacObject, userOfAccountSubject } from '../model/defaults.ts'
import {
  type AnyBinding,
  type IndexedBinding,
  type IndexedRole,
  isBindingModel,
  isRoleModel,
  type PolicyRule,
  type Subject,
  toPolicyRule,
} from '../model/model.ts'
import { readBucketAnnotation } from '../model/sdewan/annotation.ts'
import type { BucketEntry } from '../model/sdewan/entries.ts'
import { readGuardedObject } from '../model/sdewan/guarded-object.ts'
import { resourcesMatchingKeys } from '../model/sdewan/keys.ts'
import { type BucketNames, resolveBucketNames, suggestPlural } from '../model/sdewan/names.ts'
import { READ_VERBS, ruleHasGuardedGroup } from '../model/sdewan/own-resources.ts'
import { readUnguardedRbac } from './read-one.ts'

type Sender = Pick<ApiRequest, 'user' | 'groups'>

/** Example requests that a role allows, that a binding allows for its subjects, or that an account may send. */
export function listRbacExampleRequests(object: KubernetesObject, context: CheckContext): ApiRequest[] {
  const model = readUnguardedRbac(object, context)
  if (!model) return listGuardedExamples(object, context)
  const index = getDeployedRbacIndex(object, context)
  if (isRoleModel(model)) return listRoleExamples(toLocatedObject(object, model), index, context)
  const listGrantedRules = (binding: IndexedBinding) => index.grantedRules(binding).map(({ rule }) => rule)
  const { namespace } = toLocatedObject(object, model)
  if (isBindingModel(model))
    return requestsFor(listGrantedRules(toLocatedObject(object, model)), findFirstSender(model), namespace)
  const { name } = model.metadata
  if (name === '' || hasPlaceholder(name + namespace)) return []
  const user = userOfAccount(namespace, name)
  const [binding] = index.boundUser(user).map(subject => subject.binding)
  const rules = binding ? listGrantedRules(binding) : []
  return requestsFor(rules, { user, groups: impliedGroups(user) }, binding?.namespace || namespace)
}

function listRoleExamples(role: IndexedRole, index: RbacIndex, { bucketPermission }: CheckContext): ApiRequest[] {
  const [binding] = index.bindingsOf(role)
  const sender = binding ? findFirstSender(binding.model) : undefined
  const rules = index.rulesOf(role).map(({ rule }) => rule)
  const bucketNames = resolveBucketNames(bucketPermission)
  const bucketEntries = readBucketAnnotation(role.object, bucketNames.annotation)?.entries ?? []
  // Writes that the label-permission webhook also checks come first.
  const guardedWrites = rules.flatMap(rule => narrowToGuardedWrite(rule, bucketEntries, bucketNames) ?? [])
  const otherRules = rules.filter(rule => narrowToGuardedWrite(rule, bucketEntries, bucketNames) === undefined)
  return requestsFor([...guardedWrites, ...otherRules], sender, binding?.namespace || role.namespace).map(request =>
    withBucket(request, bucketEntries, bucketNames),
  )
}

/** The request that creates an object which the label-permission webhook guards. */
function listGuardedExamples(object: KubernetesObject, { bucketPermission }: CheckContext): ApiRequest[] {
  const names = resolveBucketNames(bucketPermission)
  const { of: kind, metadata, incomplete } = readGuardedObject(object)
  const resource = suggestPlural(kind, names)
  if (incomplete || resource === undefined) return []
  const bucket = metadata.labels.get(names.label)
  const target = { apiGroup: names.group, resource, namespace: metadata.namespace || 'default' }
  return [{ ...defaultUser(), verb: 'create', ...target, ...(bucket && { labels: { [names.label]: bucket } }) }]
}

const GET_PODS = toPolicyRule({ verbs: ['get'], apiGroups: [''], resources: ['pods'] })

/** Returns a request for each rule. If the rules give none, the form still needs a request to start from. */
function requestsFor(rules: readonly PolicyRule[], who: Sender | undefined, namespace: string): ApiRequest[] {
  const toRequest = (rule: PolicyRule) => requestFor(rule, who ?? defaultUser(), namespace) ?? []
  const requests = rules.slice(0, DISPLAY_LIMITS.items).flatMap(toRequest)
  return requests.length > 0 ? requests : [GET_PODS].flatMap(toRequest)
}

/**
 * Narrows a rule to the writes for which the role's label-permission annotation (`entries`) lists a bucket, meaning an
 * allowed label value. Returns undefined if the rule grants no such write.
 */
function narrowToGuardedWrite(
  rule: PolicyRule,
  entries: readonly BucketEntry[],
  names: BucketNames,
): PolicyRule | undefined {
  const verbs = rule.verbs.includes('*') ? ['create'] : rule.verbs.filter(verb => WRITES_WITH_BUCKET.includes(verb))
  const keys = entries.filter(({ values }) => values.length > 0).map(({ key }) => key)
  const resourcesWithBuckets = resourcesMatchingKeys(keys, names)
  const resources = rule.resources.includes('*')
    ? resourcesWithBuckets
    : rule.resources.filter(resource => resourcesWithBuckets.includes(resource))
  if (!ruleHasGuardedGroup(rule, names) || verbs.length === 0 || resources.length === 0) return undefined
  return { ...rule, apiGroups: [names.group], resources, verbs }
}

/** The webhook fails for deletecollection, whatever the bucket is. */
const WRITES_WITH_BUCKET: readonly string[] = ['create', 'update', 'patch', 'delete']

/** Adds a bucket label that the role's annotation allows, if the request is a guarded write. */
function withBucket(request: ApiRequest, entries: readonly BucketEntry[], names: BucketNames): ApiRequest {
  const { apiGroup, resource = '', verb } = request
  const entry = entries.find(
    ({ key, values }) => values.length > 0 && resourcesMatchingKeys([key], names).includes(resource),
  )
  const bucket = entry?.values[0]?.pattern?.replaceAll('*', 'example').replaceAll('?', 'x')
  if (!bucket || apiGroup !== names.group || READ_VERBS.includes(verb)) return request
  return { ...request, labels: { [names.label]: bucket } }
}

const NAMELESS_VERBS: readonly string[] = ['list', 'watch', 'create', 'deletecollection']

/** Builds an example request that the rule matches; undefined if the rule has no concrete verb, resource or name. */
function requestFor(rule: PolicyRule, sender: Sender, namespace: string): ApiRequest | undefined {
  const verb = chooseVerb(rule)
  if (verb === undefined) return undefined
  const path = chooseUrl(rule)
  if (path !== undefined) return { ...sender, verb, path }
  const requestTarget = chooseResource(rule)
  const [resourceName] = rule.resourceNames
  if (!requestTarget || hasPlaceholder(resourceName ?? '')) return undefined
  const [resource = '', subresource] = requestTarget.resource.split('/')
  const isNamespaced = findResourceInGroup(requestTarget.group, resource)?.namespaced ?? true
  return {
    ...sender,
    verb,
    apiGroup: requestTarget.group,
    resource,
    ...(subresource !== undefined && { subresource }),
    ...(isNamespaced && { namespace: isDns1123Label(namespace) ? namespace : 'default' }),
    ...(resourceName !== undefined && { name: resourceName }),
  }
}

/** Picks the example's verb. For a rule with resourceNames, it prefers a verb whose requests have a name. */
function chooseVerb({ verbs, resourceNames }: PolicyRule): string | undefined {
  const candidates = [...verbs.filter(isPlain), ...(verbs.includes('*') ? ['get'] : [])]
  const withName = resourceNames.length > 0 ? candidates.find(verb => !NAMELESS_VERBS.includes(verb)) : undefined
  return withName ?? candidates[0]
}

function chooseUrl({ nonResourceURLs }: PolicyRule): string | undefined {
  const expanded = nonResourceURLs.map(url => (url === '*' ? '/metrics' : url.replace(/\*$/, 'example')))
  return nonResourceURLs.find(isPlain) ?? expanded.find(isPlain)
}

/** Replaces a wildcard with a known resource or API group that the rule covers. */
function chooseResource({ apiGroups, resources }: PolicyRule): { group: string; resource: string } | undefined {
  const namedGroup = apiGroups.find(isPlain)
  const namedResource = resources.find(isPlain)
  if (namedGroup === undefined && !apiGroups.includes('*')) return undefined
  if (namedResource !== undefined)
    return {
      group: namedGroup ?? resolveResourceName(namedResource.split('/')[0] ?? '').apiGroup,
      resource: namedResource,
    }
  if (!resources.includes('*')) return undefined
  if (!namedGroup) return { group: '', resource: 'pods' }
  return {
    group: namedGroup,
    resource: resourcesInGroup(namedGroup).find(({ namespaced }) => namespaced)?.resource ?? 'examples',
  }
}

const isPlain = (text: string): boolean => text !== '*' && !text.includes('*') && !hasPlaceholder(text)

/** Returns the user and groups of the binding's first subject that has a concrete name. */
function findFirstSender(binding: AnyBinding): Sender | undefined {
  for (const subject of binding.subjects) {
    const who = subjectAsUser(subject, binding)
    if (who) return who
  }
  return undefined
}

function subjectAsUser(subject: Subject, binding: AnyBinding): Sender | undefined {
  const { kind, name } = subject
  if (
    name === '' ||
    hasPlaceholder(name) ||
    hasPlaceholder(subject.namespace) ||
    hasPlaceholder(namespaceOfRbacObject(binding))
  )
    return undefined
  if (kind === 'User') return { user: name, groups: impliedGroups(name) }
  if (kind === 'Group') return { user: DEFAULT_USER, groups: [...new Set([name, 'system:authenticated'])] }
  const account = kind === 'ServiceAccount' ? userOfAccountSubject(subject, binding) : undefined
  return account === undefined ? undefined : { user: account, groups: impliedGroups(account) }
}
