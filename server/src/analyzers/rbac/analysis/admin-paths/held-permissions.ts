/** Looks up the permissions of one identity, with the rule and the binding that grant each. */

import { memoize, memoizeByObject } from '../../../../base/memoize.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { EffectiveRule } from '../../evaluate/aggregate.ts'
import { patternsForResource } from '../../evaluate/match.ts'
import type { PolicyRule } from '../../model/model.ts'
import type { Grant } from '../grants/grants.ts'

/** One verb on one resource. `namespace` is "" for all namespaces. */
export interface HeldPermission {
  grant: Grant
  effective: EffectiveRule
  verb: string
  resource: string
  namespace: string
  /** False if a template decides where or to whom the binding grants it. */
  isCertain: boolean
}

interface WantedPermission {
  group: string
  resource: string
  verbs: readonly string[]
  /** The name of the object; "" for a request without one. By default, a rule counts whatever its resourceNames are. */
  name?: string
}

/** The namespace of a grant that a RoleBinding can make in each namespace. It has no cluster-scoped permissions. */
export const EACH_NAMESPACE = '*'

export const isHeldEverywhere = ({ grant }: Pick<HeldPermission, 'grant'>): boolean => grant.namespace === ''

export function toHeldPermission(
  grant: Grant,
  effective: EffectiveRule,
  verb: string,
  resource: string,
): HeldPermission {
  const { binding, subject } = grant.bound ?? {}
  const isNamespaceKnown = !hasPlaceholder(grant.namespace)
  const texts = [binding?.object.kind, binding?.model.roleRef.name, subject?.kind]
  const isCertain = isNamespaceKnown && !texts.some(text => text !== undefined && hasPlaceholder(text))
  const namespace = isNamespaceKnown && grant.namespace !== EACH_NAMESPACE ? grant.namespace : ''
  return { grant, effective, verb, resource, namespace, isCertain }
}

export const hasVerbOn = (rule: PolicyRule, verb: string, group: string, resource: string): boolean =>
  rule.verbs.some(item => item === '*' || item === verb) &&
  rule.apiGroups.some(item => item === '*' || item === group) &&
  patternsForResource(resource).some(pattern => rule.resources.includes(pattern))

/** Many identities have the same role. */
const findRule = memoizeByObject((rules: readonly EffectiveRule[]) =>
  memoize((json: string) => {
    const { group, resource, verbs, name }: WantedPermission = JSON.parse(json)
    const hasName = ({ resourceNames }: PolicyRule) =>
      name === undefined || resourceNames.length === 0 || resourceNames.includes(name)
    for (const verb of verbs) {
      const effective = rules.find(({ rule }) => hasVerbOn(rule, verb, group, resource) && hasName(rule))
      if (effective) return { effective, verb }
    }
    return undefined
  }),
)

/** Lists where an identity has a permission, once for each namespace. If `namespace` is not "", only there. */
export type FindPermissions = (wanted: WantedPermission, namespace?: string) => HeldPermission[]

export function createPermissionFinder(grants: readonly Grant[]): FindPermissions {
  const findByNamespace = memoize((json: string) => {
    const { resource }: WantedPermission = JSON.parse(json)
    const byNamespace = new Map<string, HeldPermission>()
    for (const grant of grants) {
      const match = findRule(grant.given.rules)(json)
      const held = match && toHeldPermission(grant, match.effective, match.verb, resource)
      if (held && !byNamespace.get(held.namespace)?.isCertain) byNamespace.set(held.namespace, held)
    }
    return byNamespace
  })
  return (wanted, namespace = '') => {
    const byNamespace = findByNamespace(JSON.stringify(wanted))
    return namespace === '' ? [...byNamespace.values()] : [namespace, ''].flatMap(key => byNamespace.get(key) ?? [])
  }
}
