import { invalidValueError, requiredError } from '../../../kubernetes/field-error.ts'
import { validateSelector } from '../../../objects/validate-selector.ts'
import { atEntry, atKey, atValue } from '../../../yaml/path.ts'
import type { AggregationRule, AnyRole, PolicyRule } from '../model/model.ts'
import type { AnyRbacError, RbacError } from './faults.ts'

interface RoleValidationOptions {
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
  const errors = [...missingListErrors(rule, 'verbs', path, 'verbs must contain at least one value')]
  const urlsError = {
    type: 'Invalid' as const,
    path: `${path}.nonResourceURLs`,
    at: atEntry([...rule.path, 'nonResourceURLs']),
  }
  if (rule.nonResourceURLs.length > 0) {
    if (isNamespaced) errors.push({ fault: 'urls-in-role', rule, ...urlsError })
    const { apiGroups, resources, resourceNames } = rule
    const isMixed = [apiGroups, resources, resourceNames].some(list => list.length > 0)
    return isMixed ? [...errors, { fault: 'urls-with-resources', rule, ...urlsError }] : errors
  }
  return [
    ...errors,
    ...missingListErrors(rule, 'apiGroups', path, 'resource rules must supply at least one api group'),
    ...missingListErrors(rule, 'resources', path, 'resource rules must supply at least one resource'),
  ]
}

/** Nothing is reported as missing in a rule that could not be read completely. */
function missingListErrors(
  rule: PolicyRule,
  list: 'verbs' | 'apiGroups' | 'resources',
  path: string,
  serverMessage: string,
): RbacError[] {
  if (rule[list].length > 0 || rule.incomplete) return []
  return [
    {
      fault: 'list-missing',
      rule,
      list,
      ...requiredError(`${path}.${list}`, atEntry([...rule.path, list]), serverMessage),
    },
  ]
}

/**
 * Validates an aggregationRule like ValidateClusterRole, which reports an invalid selector twice: for its fields, and
 * for the failed conversion.
 */
function aggregationErrors(aggregation: AggregationRule, { selectorValues }: RoleValidationOptions): AnyRbacError[] {
  const { clusterRoleSelectors: selectors, incomplete } = aggregation
  const path = 'aggregationRule.clusterRoleSelectors'
  if (selectors.length === 0) {
    if (incomplete) return []
    const serverMessage = 'at least one clusterRoleSelector required if aggregationRule is non-nil'
    return [
      {
        of: 'rbac',
        error: {
          fault: 'selectors-missing',
          aggregation,
          ...requiredError(path, atKey(aggregation.path), serverMessage),
        },
      },
    ]
  }
  return selectors.flatMap((selector, i): AnyRbacError[] => {
    const selectorPath = `${path}[${i}]`
    const errors = validateSelector(selector, selectorPath, { values: selectorValues })
    // When converting it to a selector, every version validates the values.
    const failsConversion = errors.length > 0 || validateSelector(selector, selectorPath, { values: true }).length > 0
    return [
      ...errors.map((error): AnyRbacError => ({ of: 'selector', error })),
      ...(failsConversion ? [useless(selectorPath, selector.path)] : []),
    ]
  })
}

function useless(path: string, at: AggregationRule['path']): AnyRbacError {
  const { type } = invalidValueError(path, atValue(at), '', '')
  return { of: 'rbac', error: { fault: 'selector-useless', type, path, at: atValue(at) } }
}
