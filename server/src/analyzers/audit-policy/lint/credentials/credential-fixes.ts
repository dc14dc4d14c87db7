import { listAnd } from '../../../../base/wording.ts'
import type { Change, FixPlan, Json } from '../../../../yaml/change.ts'
import type { AuditPolicy, AuditRule, GroupResources } from '../../model.ts'
import type { Leak } from './credential-leaks.ts'
import { CREDENTIALS, type Credential } from './credentials.ts'

/** Fixes for all leaks of a policy, which are in the order of the rules: without and with ConfigMaps. */
export function credentialLeakFixes(policy: AuditPolicy, leaks: readonly Leak[][]): FixPlan[] {
  const sure = fixFor(policy, leaks, isCertainLeak)
  const completeFix = fixFor(policy, leaks, () => true)
  return [
    ...(sure ? [{ ...sure, preferred: true }] : []),
    ...(completeFix && completeFix.title !== sure?.title ? [completeFix] : []),
  ]
}

/** Lowers the level of rules for nothing else. One guard before the first other rule that leaks protects all of these. */
function fixFor(
  policy: AuditPolicy,
  leaks: readonly Leak[][],
  isSuggested: (leak: Leak) => boolean,
): FixPlan | undefined {
  const lowered = leaks.filter(isMadeForThem)
  const guarded = leaks
    .filter(ruleLeaks => !isMadeForThem(ruleLeaks))
    .flatMap(ruleLeaks => ruleLeaks.filter(isSuggested))
  const fixes = [...lowered.map(loweredLevel), ...guardAgainst(policy, guarded)]
  if (fixes.length < 2) return fixes[0]
  const names = formatCredentials(credentialsOf([...lowered.flat(), ...guarded]))
  return { title: `Log ${names} at level Metadata only`, changes: fixes.flatMap(({ changes }) => changes) }
}

const credentialsOf = (leaks: readonly Leak[]): Credential[] =>
  CREDENTIALS.filter(knownCredential => leaks.some(({ credential }) => credential === knownCredential))

export const isCertainLeak = ({ credential }: Leak): boolean => credential.always

/** The rule names these credentials and nothing else. */
function isMadeForThem(leaks: readonly Leak[]): boolean {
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

/** Keeps credentials out of the log, by a rule at level Metadata before the first rule that logs one of them. */
function guardFix(policy: AuditPolicy, before: AuditRule, credentials: readonly Credential[]): FixPlan {
  const guards = policy.rules.filter(isGuard)
  const late = guards.find(
    rule => rule.index > before.index && credentials.every(credential => ruleNamesCredential(rule, credential)),
  )
  const early = guards.find(rule => rule.index < before.index)
  if (early) return extended(early, credentials)
  return late ? moved(late, before) : inserted(policy, before, credentials)
}

const formatCredentials = (credentials: readonly Credential[]): string => listAnd(credentials.map(({ name }) => name))

/** A rule for this purpose: level Metadata for resources, some with credentials, and for any user. */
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

function extended(guard: AuditRule, credentials: readonly Credential[]): FixPlan {
  const changes = [...byGroup(credentials)].flatMap(([group, names]): Change[] => {
    const entry = guard.resources.find(resourceEntry => resourceEntry.group === group && isOpenList(resourceEntry))
    if (entry) return names.map(value => ({ op: 'append', path: [...entry.path, 'resources'], value }))
    return [{ op: 'append', path: [...guard.path, 'resources'], value: { group, resources: names } }]
  })
  return { title: `Add ${formatCredentials(credentials)} to rule ${guard.index + 1} (level Metadata)`, changes }
}

const moved = (guard: AuditRule, before: AuditRule): FixPlan => ({
  title: `Move rule ${guard.index + 1} (level Metadata) before rule ${before.index + 1}`,
  changes: [{ op: 'move', path: guard.path, before: before.index }],
})

/** Omits the same stages as the rule that leaks, so that the log does not grow. */
function inserted({ path }: AuditPolicy, before: AuditRule, credentials: readonly Credential[]): FixPlan {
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
