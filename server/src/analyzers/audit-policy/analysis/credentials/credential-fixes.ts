import { listAnd } from '../../../../base/wording.ts'
import type { Change, FixPlan, Json } from '../../../../yaml/change.ts'
import type { AuditPolicy, AuditRule, GroupResources } from '../../model/model.ts'
import type { Leak } from './credential-leaks.ts'
import { CREDENTIALS, type Credential } from './credentials.ts'

/**
 * Returns up to two fixes for all of a policy's leaks: a preferred fix for definite credentials, and one that also
 * covers ConfigMaps. `leaks` is grouped by rule, in rule order.
 */
export function credentialLeakFixes(policy: AuditPolicy, leaks: readonly Leak[][]): FixPlan[] {
  const sure = fixFor(policy, leaks, isCertainLeak)
  const completeFix = fixFor(policy, leaks, () => true)
  return [
    ...(sure ? [{ ...sure, preferred: true }] : []),
    ...(completeFix && completeFix.title !== sure?.title ? [completeFix] : []),
  ]
}

/**
 * Builds one fix for the selected leaks. Rules that list only credentials are lowered to Metadata. All other leaking
 * rules are shielded by one guard rule at level Metadata, placed before the first of them.
 */
function fixFor(
  policy: AuditPolicy,
  leaksByRule: readonly Leak[][],
  isIncluded: (leak: Leak) => boolean,
): FixPlan | undefined {
  const leaksToLower = leaksByRule.filter(isCredentialOnlyRule)
  const leaksToGuard = leaksByRule
    .filter(ruleLeaks => !isCredentialOnlyRule(ruleLeaks))
    .flatMap(ruleLeaks => ruleLeaks.filter(isIncluded))
  const fixes = [...leaksToLower.map(loweredLevel), ...guardAgainst(policy, leaksToGuard)]
  if (fixes.length < 2) return fixes[0]
  const names = formatCredentials(credentialsOf([...leaksToLower.flat(), ...leaksToGuard]))
  return { title: `Log ${names} at level Metadata only`, changes: fixes.flatMap(({ changes }) => changes) }
}

const credentialsOf = (leaks: readonly Leak[]): Credential[] =>
  CREDENTIALS.filter(knownCredential => leaks.some(({ credential }) => credential === knownCredential))

export const isCertainLeak = ({ credential }: Leak): boolean => credential.always

/** Checks whether the leaking rule lists only the leaked resources. */
function isCredentialOnlyRule(leaks: readonly Leak[]): boolean {
  const entries = leaks[0]?.rule.resources ?? []
  const names = (group: string, name: string) =>
    leaks.some(({ credential }) => credential.group === group && credential.name === name)
  return (
    entries.length > 0 &&
    entries.every(({ group, resources }) => resources.length > 0 && resources.every(name => names(group, name)))
  )
}

function loweredLevel(leaks: readonly Leak[]): FixPlan {
  const path = [...(leaks[0]?.rule.path ?? []), 'level']
  const names = listAnd(leaks.map(({ credential }) => credential.name))
  return { title: `Log ${names} at level Metadata only`, changes: [{ op: 'set', path, value: 'Metadata' }] }
}

function guardAgainst(policy: AuditPolicy, leaks: readonly Leak[]): FixPlan[] {
  const [first] = leaks
  return first ? [guardFix(policy, first.rule, credentialsOf(leaks))] : []
}

/**
 * Puts a guard rule at level Metadata ahead of the rule `before`. It extends an earlier guard, moves a later guard up,
 * or inserts a new one.
 */
function guardFix(policy: AuditPolicy, before: AuditRule, credentials: readonly Credential[]): FixPlan {
  const guards = policy.rules.filter(isGuard)
  const late = guards.find(
    rule => rule.index > before.index && credentials.every(credential => ruleNamesCredential(rule, credential)),
  )
  const early = guards.find(rule => rule.index < before.index)
  if (early) return extendGuardFix(early, credentials)
  return late ? moveGuardFix(late, before) : insertGuardFix(policy, before, credentials)
}

const formatCredentials = (credentials: readonly Credential[]): string => listAnd(credentials.map(({ name }) => name))

/**
 * Checks whether the rule is a guard: it has level Metadata, lists secrets or configmaps, and has no conditions other
 * than `resources`.
 */
function isGuard(rule: AuditRule): boolean {
  const { users, userGroups, verbs, namespaces, nonResourceURLs } = rule
  const unconditional = [users, userGroups, verbs, namespaces, nonResourceURLs].every(list => list.length === 0)
  const named = rule.resources.some(
    ({ resources }) => resources.includes('secrets') || resources.includes('configmaps'),
  )
  return rule.level === 'Metadata' && unconditional && named
}

const ruleNamesCredential = ({ resources }: AuditRule, { group, name }: Credential): boolean =>
  resources.some(entry => entry.group === group && isOpenList(entry) && entry.resources.includes(name))

const isOpenList = ({ resources, resourceNames }: GroupResources): boolean =>
  resources.length > 0 && resourceNames.length === 0

function extendGuardFix(guard: AuditRule, credentials: readonly Credential[]): FixPlan {
  const changes = [...byGroup(credentials)].flatMap(([group, names]): Change[] => {
    const entry = guard.resources.find(resourceEntry => resourceEntry.group === group && isOpenList(resourceEntry))
    if (entry) return names.map(value => ({ op: 'append', path: [...entry.path, 'resources'], value }))
    return [{ op: 'append', path: [...guard.path, 'resources'], value: { group, resources: names } }]
  })
  return { title: `Add ${formatCredentials(credentials)} to rule ${guard.index + 1} (level Metadata)`, changes }
}

const moveGuardFix = (guard: AuditRule, before: AuditRule): FixPlan => ({
  title: `Move rule ${guard.index + 1} (level Metadata) before rule ${before.index + 1}`,
  changes: [{ op: 'move', path: guard.path, before: before.index }],
})

/** Inserts a new guard rule. It omits the same stages as the leaking rule, so that the log does not grow. */
function insertGuardFix({ path }: AuditPolicy, before: AuditRule, credentials: readonly Credential[]): FixPlan {
  const resources = [...byGroup(credentials)].map(([group, names]): Json => ({ group, resources: names }))
  const { index, omitStages } = before
  const value = { level: 'Metadata', resources, ...(omitStages.length > 0 && { omitStages }) }
  return {
    title: `Log ${formatCredentials(credentials)} at level Metadata only (new rule before rule ${index + 1})`,
    changes: [{ op: 'append', path: [...path, 'rules'], value, index }],
  }
}

function byGroup(credentials: readonly Credential[]): Map<string, string[]> {
  const groups = new Map<string, string[]>()
  for (const { group, name } of credentials) groups.set(group, [...(groups.get(group) ?? []), name])
  return groups
}
