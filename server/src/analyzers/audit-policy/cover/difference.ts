import { groupBy } from '../../../base/group-by.ts'
import { isDns1123Label } from '../../../kubernetes/names.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { type IdentityList, identityMistake } from '../../access-lists/identities.ts'
import { urlReach } from '../../access-lists/url-patterns.ts'
import { canMatch } from '../lint/resources/rule-groups.ts'
import { isResourceRule, isUrlRule } from '../match/conditions.ts'
import type { AuditRule, GroupResources } from '../model.ts'
import { coveredBy } from './covers.ts'
import { resourceCoverer } from './resources-cover.ts'
import { verbsOfRule } from './verbs-of.ts'

const LISTS = ['users', 'userGroups', 'verbs', 'namespaces'] as const

/**
 * Rules that together match every request that `a` matches and `b` does not, and maybe more. A request that `b` leaves
 * out fails one of its conditions, so there is one rule for each condition. Rules that no request can match are
 * omitted.
 */
export function uncoveredParts(a: AuditRule, b: AuditRule, version: Minor): AuditRule[] {
  const parts: AuditRule[] = []
  for (const list of LISTS) {
    if (b[list].length === 0) continue
    const known = new Set(b[list])
    const rest = a[list].filter(text => !known.has(text))
    if (a[list].length === 0 || rest.length > 0) parts.push({ ...a, [list]: rest })
  }
  if (b.resources.length > 0) {
    const rest = entriesWithout(a.resources, b.resources, version)
    if (a.resources.length === 0 || rest.length > 0) parts.push({ ...a, resources: rest })
  }
  if (isUrlRule(b)) {
    const isCovered = coveredBy(b.nonResourceURLs)
    const rest = isResourceRule(a) ? [] : a.nonResourceURLs.filter(url => !isCovered(url))
    if (!isUrlRule(a) || rest.length > 0) parts.push({ ...a, nonResourceURLs: rest })
  }
  return parts.flatMap(part => sent(part, version))
}

/** More items are not looked for among patterns that cover them, such as "pods/*". */
const MAX_ITEMS = 100

function entriesWithout(
  entries: readonly GroupResources[],
  others: readonly GroupResources[],
  version: Minor,
): GroupResources[] {
  const isCovered = resourceCoverer(others, version)
  const alike = groupBy(others, groupAndNames)
  return entries.flatMap(entry => {
    if (isCovered([entry])) return []
    if (entry.resources.length === 0) return [entry]
    const known = new Set(alike.get(groupAndNames(entry))?.flatMap(({ resources }) => resources))
    const left = [...new Set(entry.resources)].filter(item => !known.has(item))
    const rest = left.length > MAX_ITEMS ? left : left.filter(item => !isCovered([{ ...entry, resources: [item] }]))
    return rest.length === 0 ? [] : [{ ...entry, resources: rest }]
  })
}

const groupAndNames = ({ group, resourceNames }: GroupResources): string => [group, ...resourceNames].join()

/** The rule without values that no request has: impossible names, unserved resources. [] if it then matches nothing. */
function sent(rule: AuditRule, version: Minor): AuditRule[] {
  const users = rule.users.filter(user => isSomebody('users', user))
  const userGroups = rule.userGroups.filter(group => isSomebody('userGroups', group))
  const namespaces = rule.namespaces.filter(name => name === '' || isDns1123Label(name))
  const resources = rule.resources.flatMap(entry => aliveIn(entry, version))
  const nonResourceURLs = isUrlRule(rule)
    ? rule.nonResourceURLs.filter(url => url === '*' || (url.startsWith('/') && urlReach(url).kind !== 'resources'))
    : []
  const left = { ...rule, users, userGroups, namespaces, resources, nonResourceURLs }
  const isEmptied =
    LISTS.some(list => rule[list].length > 0 && left[list].length === 0) ||
    (rule.resources.length > 0 && resources.length === 0) ||
    (isUrlRule(rule) && nonResourceURLs.length === 0)
  return isEmptied || !hasVerb(left) ? [] : [left]
}

const isSomebody = (list: IdentityList, name: string): boolean => identityMistake(list, name) === undefined

function aliveIn(entry: GroupResources, version: Minor): GroupResources[] {
  if (entry.resources.length === 0) return canMatch(entry, version) ? [entry] : []
  const resources = entry.resources.filter(item => canMatch({ ...entry, resources: [item] }, version))
  return resources.length === 0 ? [] : [{ ...entry, resources }]
}

const hasVerb = (rule: AuditRule): boolean =>
  (!isUrlRule(rule) && verbsOfRule('resource', rule).length > 0) ||
  (!isResourceRule(rule) && verbsOfRule('url', rule).length > 0)
