/**
 * Permissions that lead to others are one table, `escalations.json`. `escalating-grants.ts` decides where they are dangerous,
 * and `strong-targets.ts` computes which roles and identities have them, for rules that name one.
 */

import { memoizeByObject } from '../../../base/memoize.ts'
import { canBecomeText, hasPlaceholder } from '../../../yaml/placeholder.ts'
import { formatGrantedVerbs } from '../../permission-words.ts'
import { patternsForResource } from '../evaluate/match.ts'
import type { PolicyRule } from '../model.ts'
import table from './escalations.json' with { type: 'json' }

/** A permission that lets its holder gain others, which no rule lists. */
export interface Escalation {
  groups: readonly string[]
  resources: readonly string[]
  verbs: readonly string[]
  /** A rule limited by resourceNames does not count, except with these names, which hardly limit it. */
  names?: readonly string[]
  /** resourceNames do not limit these verbs: one role can get any permission, one workload any account, and one pod can have a strong account. */
  verbsDespiteNames?: readonly string[]
  /** With resourceNames, it reaches only the accounts of the named objects, so `diff` counts another name as a new danger. */
  isPerObject?: boolean
  /** The danger is the content of the objects, so listing them reveals more than reading one by name. */
  readsObjects?: boolean
  /** An id for rows that have the same effect, but not the same `what`. `diff` counts one effect as one danger. */
  effect?: string
  /** What resourceNames refer to: a User, Group, ServiceAccount, Role or ClusterRole. A strong one does not limit the rule. */
  target?: string
  /** It only works together with the same verb on one of these resources. */
  needs?: readonly string[]
  traits: readonly string[]
  /** What its holder can do, after "can". */
  what: string
  /** "CIS" is the CIS Kubernetes Benchmark. */
  source: string
  /** For a rule that names a service account: the name, and the namespaces in which such an account is strong. */
  account?: { name: string; namespaces: ReadonlySet<string> }
}

type Trait =
  /** Only a ClusterRoleBinding can grant it. */
  | 'cluster'
  /** It leads to the service accounts of a namespace. */
  | 'accounts'
  /** The default role "edit" can already do as much. */
  | 'edit'
  /** It lifts limits that others have set for a namespace. */
  | 'isolation'

export const hasEscalationTrait = ({ traits }: Escalation, trait: Trait): boolean => traits.includes(trait)

/** Whether a binding in this namespace can grant it; "" for a ClusterRoleBinding. */
export const canGrantEscalation = (namespace: string, escalation: Escalation): boolean =>
  namespace === '' ||
  (!hasEscalationTrait(escalation, 'cluster') && (escalation.account?.namespaces.has(namespace) ?? true))

/** The strongest comes first. */
export const ESCALATIONS: readonly Escalation[] = table

/** An escalation, with the entries of the rule that grant it. */
export interface Escalating {
  escalation: Escalation
  rule: PolicyRule
  verb: string
  resource: string
}

/** The escalation that remains of a row if a rule limits it to one name. */
export type LimitToName = (row: Escalation, name: string) => Escalation | undefined

/** Each escalation of the rules once, the strongest first. */
export function findEscalations(rules: readonly PolicyRule[], limit?: LimitToName): Escalating[] {
  const permissionByEscalation = new Map<Escalation, Escalating>()
  const matches = rules.flatMap(matchEscalationTable)
  for (const row of ESCALATIONS) {
    const ofRow = matches.filter(({ escalation }) => escalation === row)
    const { needs } = row
    if (needs && ofRow.length > 0 && !rules.some(rule => match({ ...row, resources: needs }, rule))) continue
    for (const permission of ofRow.flatMap(matched => applyResourceNames(matched, limit)))
      if (!permissionByEscalation.has(permission.escalation))
        permissionByEscalation.set(permission.escalation, permission)
  }
  return [...permissionByEscalation.values()]
}

/** What remains of a match with the table if the resourceNames of its rule count. */
function applyResourceNames(permission: Escalating, limit: LimitToName | undefined): Escalating[] {
  const { escalation: row, rule } = permission
  const names = rule.resourceNames
  if (names.length === 0 || names.some(name => row.names?.includes(name))) return [permission]
  const verb = row.verbsDespiteNames && findEntry(rule.verbs, row.verbsDespiteNames)
  if (verb !== undefined) return [{ ...permission, verb }]
  return names.flatMap(name => limit?.(row, name) ?? []).map(escalation => ({ ...permission, escalation }))
}

/** The escalations that some values for the placeholders of a rule give it in this namespace. */
export function findPossibleEscalations(rule: PolicyRule, namespace: string): Escalation[] {
  const { verbs, apiGroups, resources, resourceNames } = rule
  if (![verbs, apiGroups, resources, resourceNames].flat().some(hasPlaceholder)) return []
  const canMatch = (entries: readonly string[], wanted: readonly string[]) =>
    entries.some(entry => ['*', ...wanted].some(text => canBecomeText(entry, text)))
  const escalatingVerbs = (row: Escalation) => {
    const isDecidedByName = row.target !== undefined || row.names !== undefined
    return resourceNames.length === 0 || isDecidedByName ? row.verbs : row.verbsDespiteNames
  }
  return ESCALATIONS.filter(row => {
    const rowVerbs = escalatingVerbs(row)
    const patterns = row.resources.flatMap(resource => patternsForResource(resource))
    const isMatch = rowVerbs && canMatch(verbs, rowVerbs) && canMatch(apiGroups, row.groups)
    return isMatch && canMatch(resources, patterns) && canGrantEscalation(namespace, row)
  })
}

export const matchEscalationTable = memoizeByObject((rule: PolicyRule) =>
  ESCALATIONS.flatMap(row => match(row, rule) ?? []),
)

function match(escalation: Escalation, rule: PolicyRule): Escalating | undefined {
  const verb = findEntry(rule.verbs, escalation.verbs)
  if (verb === undefined || rule.incomplete || findEntry(rule.apiGroups, escalation.groups) === undefined)
    return undefined
  const patterns = escalation.resources.flatMap(escalationResource => patternsForResource(escalationResource))
  const resource = findEntry(rule.resources, patterns)
  return resource === undefined ? undefined : { escalation, rule, verb, resource }
}

const findEntry = (entries: readonly string[], wanted: readonly string[]): string | undefined =>
  entries.find(entry => entry === '*' || wanted.includes(entry))

/** "get on secrets". The resource is the item of the rule that the problem marks, as it is written. */
export const describePermission = ({ verb, resource }: Pick<Escalating, 'verb' | 'resource'>): string =>
  `${formatGrantedVerbs([verb])} on ${resource === '*' ? '"*"' : resource}`
