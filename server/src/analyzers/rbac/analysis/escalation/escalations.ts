/**
 * Matches rules against `escalations.json`, the table of permissions that allow privilege escalation.
 * `escalating-grants.ts` decides which grants of them are dangerous. `strong-targets.ts` handles rules whose
 * resourceNames name a privileged role or identity.
 */

import { memoizeByObject } from '../../../../base/memoize.ts'
import { canBecomeText, hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { formatGrantedVerbs } from '../../../shared/permission-words.ts'
import { patternsForResource } from '../../evaluate/match.ts'
import type { PolicyRule } from '../../model/model.ts'
import table from './escalations.json' with { type: 'json' }

/** A permission that lets its holder gain others, which no rule lists. */
export interface Escalation {
  /** The position in the table. */
  rank: number
  groups: readonly string[]
  resources: readonly string[]
  verbs: readonly string[]
  /** resourceNames normally prevent the escalation, but these names do not. */
  names?: readonly string[]
  /**
   * Verbs that escalate even with resourceNames: a single role can be given any permission, a single workload can be
   * given any account, a single pod can have a privileged account, and a single namespace can lose its labels.
   */
  verbsDespiteNames?: readonly string[]
  /** With resourceNames, it reaches only the accounts of the named objects, so `diff` counts another name as a new danger. */
  isPerObject?: boolean
  /** resourceNames are namespaces. A RoleBinding only reaches its own, whether or not the rule names it. */
  areNamesNamespaces?: boolean
  /** The only namespaces in which a RoleBinding can grant it, if the rule's resourceNames limit them. */
  namespaces?: ReadonlySet<string>
  /** The danger is the content of the objects, so listing them reveals more than reading one by name. */
  readsObjects?: boolean
  /** An id for rows that have the same effect, but not the same `what`. `diff` counts one effect as one danger. */
  effect?: string
  /** The `effect` of a weaker row that this row also has. `diff` does not count that row as a new danger next to this one. */
  furtherEffect?: string
  /**
   * The kind that resourceNames refer to: User, Group, ServiceAccount, Role or ClusterRole. Naming a privileged role or
   * identity does not prevent the escalation.
   */
  target?: string
  /** It only works together with the same verb on one of these resources. */
  needs?: readonly string[]
  /**
   * Marks the permission for an identity in constrained impersonation. It only escalates together with an action, which
   * is another row of the table with this prefix before its verb.
   */
  actionPrefix?: string
  /** It only escalates as such an action, because escalation prevention then checks the impersonated identity. */
  needsImpersonation?: boolean
  /** For an action of constrained impersonation, the row of its identity. */
  identity?: Escalation
  traits: readonly string[]
  /** What its holder can do, after "can". */
  what: string
  /** Set if it can be a step on a path to cluster-admin. */
  step?: StepDefinition
  /** "CIS" is the CIS Kubernetes Benchmark. */
  source: string
  /**
   * For a rule that names a service account: the name, and the namespaces in which an account with that name is
   * privileged.
   */
  account?: { name: string; namespaces: ReadonlySet<string> }
}

interface StepDefinition {
  /** A key of STEP_LISTERS in `admin-paths/steps.ts`. */
  type: string
  /** What the step does with its pod or account, after "can". */
  what?: string
  /** A further permission that the step needs, with one of these verbs. */
  needs?: { group: string; resource: string; verbs: readonly string[] }
  /** With these resources of the row, the step is only possible. */
  uncertainResources?: readonly string[]
  /** It starts a container, which is privileged unless Pod Security prevents that. */
  canBePrivileged?: boolean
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
  (!hasEscalationTrait(escalation, 'cluster') &&
    ((escalation.account ?? escalation).namespaces?.has(namespace) ?? true))

/** The strongest comes first. */
export const ESCALATIONS: readonly Escalation[] = table.map((row, rank) => ({ ...row, rank }))

/** An escalation, with the entries of the rule that grant it. */
export interface Escalating {
  escalation: Escalation
  rule: PolicyRule
  verb: string
  resource: string
}

/** Narrows a table row to one entry of resourceNames. Returns undefined if that name allows no escalation. */
export type LimitToName = (row: Escalation, name: string) => Escalation | undefined

/**
 * Returns the privilege escalations that the rules grant, the strongest first. `limitToName` decides which escalation
 * remains if a rule has resourceNames.
 */
export const findEscalations = (rules: readonly PolicyRule[], limitToName?: LimitToName): Escalating[] =>
  findTableRows(rules, limitToName).flatMap(permission => {
    const { actionPrefix, needsImpersonation } = permission.escalation
    if (actionPrefix) return rules.flatMap(rule => findImpersonatedActions(permission, actionPrefix, rule))
    return needsImpersonation ? [] : permission
  })

/**
 * Returns the escalations that a rule allows under constrained impersonation. Each is listed for the action and for
 * the identity, because a change can add either half.
 */
function findImpersonatedActions(identity: Escalating, prefix: string, rule: PolicyRule): Escalating[] {
  // RBAC has no wildcard inside a verb.
  const verbs = rule.verbs.flatMap(verb =>
    verb.startsWith(prefix) && !verb.endsWith('*') ? verb.slice(prefix.length) : [],
  )
  if (verbs.length === 0) return []
  return findTableRows([{ ...rule, verbs }]).flatMap(({ escalation: row, verb, resource }) => {
    const what = `use impersonation to ${row.what}`
    const escalation = { ...row, what, effect: effectOfEscalation(row), identity: identity.escalation }
    return [
      { escalation, rule, verb: prefix + verb, resource },
      { ...identity, escalation },
    ]
  })
}

export const effectOfEscalation = ({ effect, what, target = '' }: Escalation): string => effect ?? `${what} ${target}`

/** Checks whether the rule's escalations can depend on the other rules of its holder. */
export const needsOtherRules = (rule: PolicyRule): boolean =>
  rule.verbs.some(verb => verb.startsWith('impersonate-on:')) ||
  matchEscalationTable(rule).some(({ escalation }) => escalation.needs ?? escalation.actionPrefix)

/** Returns the rows that the rules match, each with the first rule that does. */
function findTableRows(rules: readonly PolicyRule[], limitToName?: LimitToName): Escalating[] {
  const permissionByEscalation = new Map<Escalation, Escalating>()
  const matches = rules.flatMap(matchEscalationTable)
  for (const tableEntry of ESCALATIONS) {
    const entryMatches = matches.filter(({ escalation }) => escalation === tableEntry)
    const { needs: companionResources } = tableEntry
    // Some escalations only work together with the same verb on a second resource.
    if (
      companionResources &&
      entryMatches.length > 0 &&
      !rules.some(rule => match({ ...tableEntry, resources: companionResources }, rule))
    )
      continue
    for (const permission of entryMatches.flatMap(entryMatch => applyResourceNames(entryMatch, limitToName)))
      if (!permissionByEscalation.has(permission.escalation))
        permissionByEscalation.set(permission.escalation, permission)
  }
  return [...permissionByEscalation.values()]
}

/** Returns the escalations that remain of a table match after the rule's resourceNames are applied. */
function applyResourceNames(permission: Escalating, limit: LimitToName | undefined): Escalating[] {
  const { escalation: row, rule } = permission
  const names = rule.resourceNames
  if (names.length === 0 || names.some(name => row.names?.includes(name))) return [permission]
  const verb = row.verbsDespiteNames && findEntry(rule.verbs, row.verbsDespiteNames)
  if (verb !== undefined) {
    const escalation = row.areNamesNamespaces ? { ...row, namespaces: new Set(names) } : row
    return [{ ...permission, escalation, verb }]
  }
  return names.flatMap(name => limit?.(row, name) ?? []).map(escalation => ({ ...permission, escalation }))
}

/**
 * Returns the escalations that a templated rule could grant in the namespace, depending on the values of its
 * placeholders.
 */
export function findPossibleEscalations(rule: PolicyRule, namespace: string): Escalation[] {
  const { verbs, apiGroups, resources, resourceNames } = rule
  if (![verbs, apiGroups, resources, resourceNames].flat().some(hasPlaceholder)) return []
  const canMatch = (entries: readonly string[], dangerousValues: readonly string[]) =>
    entries.some(entry => ['*', ...dangerousValues].some(text => canBecomeText(entry, text)))
  // resourceNames make most verbs harmless, unless a name can itself be dangerous, as with bind on cluster-admin.
  const escalatingVerbs = (escalation: Escalation) => {
    const isDecidedByName = escalation.target !== undefined || escalation.names !== undefined
    return resourceNames.length === 0 || isDecidedByName ? escalation.verbs : escalation.verbsDespiteNames
  }
  return ESCALATIONS.filter(escalation => {
    if (escalation.actionPrefix || escalation.needsImpersonation) return false
    const dangerousVerbs = escalatingVerbs(escalation)
    const patterns = escalation.resources.flatMap(resource => patternsForResource(resource))
    const isMatch = dangerousVerbs && canMatch(verbs, dangerousVerbs) && canMatch(apiGroups, escalation.groups)
    return isMatch && canMatch(resources, patterns) && canGrantEscalation(namespace, escalation)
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
