import { INPUT_LIMITS } from '../../../base/limits.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { ResourceList } from '../../access-lists/access-lists.ts'
import { type AnyRole, isRoleModel, type PolicyRule } from '../model/model.ts'
import type { RbacContext } from './rbac-context.ts'

/**
 * Checks whether a rule's `resources` are not API resources. With the kubelet verbs, they are audiences (KEP-4412) or
 * signers. Calico's API server checks synthetic resources and names, such as "tier.networkpolicies" and "default.*".
 */
const hasOwnSyntax = ({ verbs, apiGroups, resources }: PolicyRule): boolean =>
  verbs.includes('request-serviceaccounts-token-audience') ||
  verbs.includes('request-podcertificate-signer') ||
  (apiGroups.includes('projectcalico.org') && resources.some(item => item.startsWith('tier.')))

export interface RuleOfRole {
  role: AnyRole
  rule: PolicyRule
}

/** The resources of a rule. */
export interface RuleResources extends ResourceList, RuleOfRole {}

/** The rules of a role that are not partly written by a template. */
export const listUntemplatedRules = ({ model }: RbacContext): RuleOfRole[] =>
  isRoleModel(model) ? model.rules.filter(({ incomplete }) => !incomplete).map(rule => ({ role: model, rule })) : []

/** Each resource is looked up in each group. rbac/unknown-resource reports the rules that are too large for that. */
export const hasTooManyResourcePairs = ({ apiGroups, resources }: PolicyRule): boolean =>
  apiGroups.length * resources.length > INPUT_LIMITS.resourcePairs

/** The rules for resources whose groups are not filled in by a template. */
export const listResourceRules = (context: RbacContext): RuleOfRole[] =>
  listUntemplatedRules(context).filter(
    ({ rule }) =>
      rule.resources.length > 0 &&
      !hasTooManyResourcePairs(rule) &&
      !rule.apiGroups.some(hasPlaceholder) &&
      !hasOwnSyntax(rule),
  )

export const listUrlRules = (context: RbacContext): RuleOfRole[] =>
  listUntemplatedRules(context).filter(({ rule }) => rule.resources.length === 0 && rule.nonResourceURLs.length > 0)
