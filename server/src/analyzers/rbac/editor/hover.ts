import { joinParagraphs } from '../../../base/markdown.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { Spot } from '../../../yaml/spot.ts'
import { withoutSubresource } from '../../access-lists/access-lists.ts'
import { apiGroupHover } from '../../access-lists/editor/group-hover.ts'
import { resourceHover, resourceNameHover } from '../../access-lists/editor/resource-hover.ts'
import { urlHover } from '../../access-lists/editor/url-hover.ts'
import { verbHover } from '../../access-lists/editor/verb-hover.ts'
import type { CheckContext } from '../../contract/context.ts'
import { isClusterScopedItem } from '../analysis/cluster-scoped.ts'
import { ROLE_FORM } from '../analysis/lists.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import { type GrantedRole, type RbacIndex, toLocatedObject } from '../evaluate/rbac-index.ts'
import {
  type AnyRole,
  type IndexedBinding,
  isBindingModel,
  isRoleModel,
  type LocatedObject,
  type PolicyRule,
} from '../model/model.ts'
import { annotationKeyHover } from './annotations.ts'
import { readUnguardedRbac } from './read-one.ts'
import { bindingHover, formatGrantedRole, roleHover, roleRuleHover } from './role-hover.ts'
import { bucketNameHover } from './sdewan/annotation-hover.ts'
import { serviceAccountHover, subjectHover } from './subject-hover.ts'
import { formatSpecialVerb, requestKindOfRoleRule } from './verbs-for.ts'

type HoverText = string | undefined

const WHOLE: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata', 'metadata.name'])

/** The hover for a place, in addition to the description of its field. */
export function rbacHover(object: KubernetesObject, spot: Omit<Spot, 'span'>, context: CheckContext): HoverText {
  const metadataHover = bucketNameHover(object, spot, context) ?? annotationKeyHover(object, spot)
  if (metadataHover !== undefined) return metadataHover
  const model = readUnguardedRbac(object, context)
  if (!model) return undefined
  const relativePath = spot.path.slice(object.path.length)
  const isOnObjectHeader = WHOLE.has(relativePath.join('.'))
  const locatedObject = toLocatedObject(object, model)
  if (isRoleModel(model)) {
    if (isOnObjectHeader)
      return roleHover(
        indexed({ ...locatedObject, model }, getDeployedRbacIndex(object, context)),
        getDeployedRbacIndex(object, context),
      )
    return relativePath[0] === 'rules' ? inRule(model, relativePath.slice(1), spot, context) : undefined
  }
  if (isBindingModel(model))
    return inBinding({ ...locatedObject, model }, isOnObjectHeader, relativePath, object, context)
  if (!isOnObjectHeader) return undefined
  const user = `system:serviceaccount:${locatedObject.namespace}:${model.metadata.name}`
  return serviceAccountHover(
    locatedObject.title,
    user,
    getDeployedRbacIndex(object, context),
    context.deployed !== undefined,
  )
}

/** Returns the index's instance of the role, which the index's functions expect. */
const indexed = (role: LocatedObject<AnyRole>, index: RbacIndex): LocatedObject<AnyRole> =>
  index.role(role.namespace, role.model.metadata.name) ?? role

/** Returns the hover for a path below a role's `rules`, such as [0, 'verbs', 1]. */
function inRule(
  role: AnyRole,
  [ruleIndex, listKey, itemIndex]: Path,
  { part }: Omit<Spot, 'span'>,
  { version }: CheckContext,
): HoverText {
  const rule = role.rules[Number(ruleIndex)]
  if (!rule || ruleIndex === undefined) return undefined
  if (listKey === undefined) return roleRuleHover(rule)
  if (itemIndex === undefined || part === 'key') return undefined
  return ruleValueHover(String(listKey), Number(itemIndex), rule, role, version)
}

/** Returns the hover for a binding's header (apiVersion, kind or name), its roleRef, or one of its subjects. */
function inBinding(
  binding: IndexedBinding,
  isOnObjectHeader: boolean,
  [field, keyOrIndex]: Path,
  object: KubernetesObject,
  context: CheckContext,
): HoverText {
  const index = getDeployedRbacIndex(object, context)
  const grantedRole = index.roleOf(binding)
  // If a document is checked alone, the contents of other files are unknown.
  const knownRole = context.deployed || grantedRole.isDefault ? grantedRole : undefined
  if (isOnObjectHeader) return bindingHover(binding, index, knownRole)
  if (field === 'roleRef' && (keyOrIndex === undefined || keyOrIndex === 'name'))
    return knownRole && roleRefHover(knownRole, index)
  const subject =
    field === 'subjects' && keyOrIndex !== undefined ? binding.model.subjects[Number(keyOrIndex)] : undefined
  return subject && subjectHover(subject, binding, index, context.deployed !== undefined)
}

const roleRefHover = (given: GrantedRole, index: RbacIndex): string =>
  given.role ? roleHover(given.role, index) : formatGrantedRole(given)

/** The meaning of an entry in one of a rule's lists; undefined if a template fills it in. */
function ruleValueHover(
  list: string,
  index: number,
  rule: PolicyRule,
  role: AnyRole,
  version: Minor,
): string | undefined {
  const text = isList(list) ? rule[list][index] : undefined
  if (text === undefined || hasPlaceholder(text)) return undefined
  switch (list) {
    case 'verbs':
      return verbHover(text, requestKindOfRoleRule(rule), formatSpecialVerb(text))
    case 'apiGroups':
      return apiGroupHover(text, version, ROLE_FORM)
    case 'resources':
      return joinParagraphs(
        resourceHover(text, rule.apiGroups, ROLE_FORM, version),
        formatClusterScopeWarning(text, rule, role),
      )
    case 'nonResourceURLs':
      return urlHover(text, version)
    default:
      return resourceNameHover(text)
  }
}

const LISTS = ['verbs', 'apiGroups', 'resources', 'resourceNames', 'nonResourceURLs'] as const

const isList = (list: string): list is (typeof LISTS)[number] => LISTS.some(listName => listName === list)

/**
 * Returns a warning for a cluster-scoped resource in a Role. "namespaces" is exempt, because a Role can grant get,
 * update, patch and delete on its own namespace.
 */
function formatClusterScopeWarning(item: string, rule: PolicyRule, role: AnyRole): string | undefined {
  return role.kind === 'Role' && withoutSubresource(item) !== 'namespaces' && isClusterScopedItem(rule, item)
    ? 'Cluster-scoped, so a Role cannot grant it. Use a ClusterRole and a ClusterRoleBinding.'
    : undefined
}
