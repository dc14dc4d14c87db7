/** Computes the changes that remove a role's unused permissions. Names, namespaces and API groups stay as they are. */

import type { Change } from '../../../../yaml/change.ts'
import { type PolicyRule, ruleItemPath } from '../../model/model.ts'
import type { JudgedPermission, JudgedRole } from './judge.ts'

export const isUnused = ({ status }: Pick<JudgedPermission, 'status'>): boolean => status === 'unused'

/** Resources that keep the same verbs. */
interface Remainder {
  resources: string[]
  verbs: string[]
}

export function listPruneChanges({ role: { model }, permissions }: JudgedRole): Change[] {
  const rules = Array.from(Map.groupBy(permissions, ({ rule }) => rule))
    .filter(([, ofRule]) => ofRule.some(isUnused))
    .map(([rule, ofRule]) => ({ rule, remainders: listRemainders(rule, ofRule) }))
  const rulesPath = [...model.path, 'rules']
  return rules.flatMap(({ rule, remainders: [inPlace, ...others] }): Change[] => {
    if (!inPlace) return [{ op: 'remove', path: rule.path }]
    const { apiGroups, resourceNames } = rule
    // New rules come last, because a patch can name a rule by its index.
    const added = others.map(({ resources, verbs }): Change => {
      const value = { apiGroups, resources, ...(resourceNames.length > 0 && { resourceNames }), verbs }
      return { op: 'append', path: rulesPath, value }
    })
    return [...narrowList(rule, 'resources', inPlace.resources), ...narrowList(rule, 'verbs', inPlace.verbs), ...added]
  })
}

/** The first remainder is the one that changes the rule least. */
function listRemainders(rule: PolicyRule, permissions: readonly JudgedPermission[]): Remainder[] {
  const ofResources = Array.from(
    Map.groupBy(permissions, ({ resource }) => resource),
    ([resource, ofResource]) => ({
      resource,
      verbs: ofResource.some(isUnused)
        ? ofResource.filter(each => !isUnused(each)).map(({ verb }) => verb)
        : rule.verbs,
    }),
  ).filter(({ verbs }) => verbs.length > 0)
  return Array.from(Map.groupBy(ofResources, ({ verbs }) => verbs.toSorted().join()).values(), same => ({
    resources: same.map(({ resource }) => resource),
    verbs: same[0]?.verbs ?? [],
  })).sort((a, b) => Number(b.verbs === rule.verbs) - Number(a.verbs === rule.verbs))
}

function narrowList(rule: PolicyRule, list: 'resources' | 'verbs', kept: string[]): Change[] {
  if (kept.some(item => !rule[list].includes(item))) return [{ op: 'set', path: [...rule.path, list], value: kept }]
  return rule[list].flatMap((item, i) =>
    kept.includes(item) ? [] : { op: 'remove', path: ruleItemPath(rule, list, i) },
  )
}
