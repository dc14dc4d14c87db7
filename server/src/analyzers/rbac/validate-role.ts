import { invalidValueError, requiredError } from '../../kubernetes/field-error.ts'
import { validateSelector } from '../../objects/validate-selector.ts'
import { atEntry, atKey, atValue } from '../../yaml/path.ts'
import type { AnyRbacError, RbacError } from './faults.ts'
import type { AggregationRule, AnyRole, PolicyRule } from './model.ts'

export interface RoleValidationOptions {
  /** Whether the values of matchExpressions are validated. */
  selectorValues: boolean
}

/** ValidateRole and ValidateClusterRole in pkg/apis/rbac/validation/validation.go. */
export function validateRole(role: AnyRole, options: RoleValidationOptions): AnyRbacError[] {
  const ofRules = role.rules.flatMap((rule, i) => ruleErrors(rule, `rules[${i}]`, role.kind === 'Role'))
  const aggregation = role.kind === 'ClusterRole' ? role.aggregationRule : undefined
  return [
    ...ofRules.map((error): AnyRbacError => ({ of: 'rbac', error })),
    ...(aggregation ? aggregationErrors(aggregation, options) : []),
  ]
}

/** ValidatePolicyRule. Errors about nonResourceURLs omit the message of kube-apiserver, which contains the whole list. */
function ruleErrors(rule: PolicyRule, path: string, isNamespaced: boolean): RbacError[] {
  const errors = [...missing(rule, 'verbs', path, 'verbs must contain at least one value')]
  const urls = {
    type: 'Invalid' as const,
    path: `${path}.nonResourceURLs`,
    at: atEntry([...rule.path, 'nonResourceURLs']),
  }
  if (rule.nonResourceURLs.length > 0) {
    if (isNamespaced) errors.push({ fault: 'urls-in-role', rule, ...urls })
    const { apiGroups, resources, resourceNames } = rule
    const isMixed = [apiGroups, resources, resourceNames].some(list => list.length > 0)
    return isMixed ? [...errors, { fault: 'urls-with-resources', rule, ...urls }] : errors
  }
  return [
    ...errors,
    ...missing(rule, 'apiGroups', path, 'resource rules must supply at least one api group'),
    ...missing(rule, 'resources', path, 'resource rules must supply at least one resource'),
  ]
}

/** Nothing is reported as missing in a rule that could not be read completely. */
function missing(
  rule: PolicyRule,
  list: 'verbs' | 'apiGroups' | 'resources',
  path: string,
  words: string,
): RbacError[] {
  if (rule[list].length > 0 || rule.incomplete) return []
  return [
    { fault: 'list-missing', rule, list, ...requiredError(`${path}.${list}`, atEntry([...rule.path, list]), words) },
  ]
}

/** ValidateClusterRole reports an invalid selector twice. */
function aggregationErrors(aggregation: AggregationRule, { selectorValues }: RoleValidationOptions): AnyRbacError[] {
  const { clusterRoleSelectors: selectors, incomplete } = aggregation
  const path = 'aggregationRule.clusterRoleSelectors'
  if (selectors.length === 0) {
    if (incomplete) return []
    const words = 'at least one clusterRoleSelector required if aggregationRule is non-nil'
    return [
      {
        of: 'rbac',
        error: { fault: 'selectors-missing', aggregation, ...requiredError(path, atKey(aggregation.path), words) },
      },
    ]
  }
  return selectors.flatMap((selector, i): AnyRbacError[] => {
    const selectorPath = `${path}[${i}]`
    const errors = validateSelector(selector, selectorPath, { values: selectorValues })
    // When converting it to a selector, every version validates the values.
    const isUseless = errors.length > 0 || validateSelector(selector, selectorPath, { values: true }).length > 0
    return [
      ...errors.map((error): AnyRbacError => ({ of: 'selector', error })),
      ...(isUseless ? [useless(selectorPath, selector.path)] : []),
    ]
  })
}

function useless(path: string, at: AggregationRule['path']): AnyRbacError {
  const { type } = invalidValueError(path, atValue(at), '', '')
  return { of: 'rbac', error: { fault: 'selector-useless', type, path, at: atValue(at) } }
}
