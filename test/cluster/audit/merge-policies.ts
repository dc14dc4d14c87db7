/**
 * Merges many audit policies into one, each restricted to its own users, because kube-apiserver loads a single policy
 * and starts slowly.
 */

export interface PolicyRule {
  readonly level: string
  readonly users?: readonly string[]
  readonly omitStages?: readonly string[]
  readonly omitManagedFields?: boolean
  readonly [field: string]: unknown
}

export interface Policy {
  readonly rules: readonly PolicyRule[]
  readonly omitStages?: readonly string[]
  readonly omitManagedFields?: boolean
}

export const formatPolicy = (policy: Policy): string =>
  JSON.stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', ...policy })

/** The user who represents `name` in the policy with this index. */
export const scopeUser = (index: number, name: string): string => `policy-${index}:${name}`

/** The rules of all policies, each limited to its own copies of the users. What they do not match is not logged. */
export const mergePolicies = (policies: readonly Policy[], names: readonly string[]): PolicyRule[] =>
  policies.flatMap(({ rules, omitStages, omitManagedFields }, index) =>
    [...rules, { level: 'None' }].map((rule: PolicyRule) => ({
      ...rule,
      users: (rule.users?.length ? rule.users : names).map(name => scopeUser(index, name)),
      omitStages: [...(omitStages ?? []), ...(rule.omitStages ?? [])],
      omitManagedFields: rule.omitManagedFields ?? omitManagedFields ?? false,
    })),
  )
