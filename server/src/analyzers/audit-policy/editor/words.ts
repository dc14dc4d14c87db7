import { appendMore, cutList, PHRASES_LIMIT } from '../../../base/wording.ts'
import { findResourceInGroup } from '../../../kubernetes/resources.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { joinUrlPatterns, joinVerbs } from '../../shared/permission-words.ts'
import { joinShortList, quoteIfNeeded, unquoted } from '../../shared/quoting.ts'
import { hasTemplatedConditions } from '../evaluate/answer.ts'
import { apiGroupMatches, isResourceRule, isUrlRule } from '../evaluate/conditions.ts'
import type { AuditRule, GroupResources } from '../model/model.ts'

/**
 * What a rule matches, as part of a sentence: "get, list and watch on pods/log (core) in any namespace, by anyone in
 * group dev". Ignores the rules before it.
 */
export function formatAuditRule(rule: AuditRule, version: Minor): string {
  const what = `${formatVerbs(rule)}${formatTarget(rule, version)}`
  const who = formatUsers(rule)
  const template = hasTemplatedConditions(rule) ? ', apart from what template values change' : ''
  return `${what}${who === '' ? '' : `, by ${who}`}${template}`
}

const formatVerbs = ({ verbs }: AuditRule): string => (verbs.length === 0 ? 'every request' : joinVerbs(verbs))

function formatTarget(rule: AuditRule, version: Minor): string {
  if (isUrlRule(rule)) return ` ${rule.verbs.length === 0 ? 'for' : 'on'} ${formatUrls(rule.nonResourceURLs)}`
  if (!isResourceRule(rule)) return rule.verbs.length === 0 ? '' : ' on everything'
  const place = formatNamespaces(rule)
  const on = rule.verbs.length === 0 ? 'for' : 'on'
  return ` ${on} ${formatResources(rule, version)}${place === '' ? '' : ` ${place}`}`
}

/**
 * Formats the rule's `resources`, with whole API groups first. Entries are separated by semicolons because they contain
 * commas.
 */
function formatResources({ resources }: AuditRule, version: Minor): string {
  if (resources.length === 0) return 'any resource'
  const whole = resources.filter(isWholeGroup)
  const parts = resources.filter(entry => !isWholeGroup(entry)).map(entry => formatEntry(entry, version))
  const words = whole.length > 0 ? [`any resource of ${formatGroups(whole, version)}`, ...parts] : parts
  const { shown, more } = cutList(words, { ...PHRASES_LIMIT, noun: 'entry' })
  return appendMore(shown.join('; '), more)
}

const isWholeGroup = ({ resources, resourceNames }: GroupResources): boolean =>
  resources.length === 0 || (resources.includes('*') && resourceNames.length === 0)

/** "the core group", "group apps", "the core group, apps and batch" */
function formatGroups(entries: readonly GroupResources[], version: Minor): string {
  const groups = entries.map(({ group }) => {
    if (group === '') return 'the core group'
    return isAnyGroup(group, version) ? 'any group' : quoteIfNeeded(group)
  })
  const [first, ...others] = groups
  const alone = others.length === 0 && entries.every(({ group }) => group !== '' && !isAnyGroup(group, version))
  return alone ? `group ${first}` : joinShortList(groups, 'and', unquoted)
}

const isAnyGroup = (group: string, version: Minor): boolean => group === '*' && apiGroupMatches(group, '', version)

const formatUrls = (urls: readonly string[]): string =>
  urls.includes('*') ? 'any non-resource URL' : joinUrlPatterns(urls)

/** "pods and pods/log (core)", "secrets (core) named db", "anything (core) named db" */
function formatEntry({ group, resources, resourceNames }: GroupResources, version: Minor): string {
  const names = resourceNames.length > 0 ? ` named ${joinShortList(resourceNames, 'or', formatName)}` : ''
  const what = resources.includes('*') ? 'anything' : joinShortList(resources, 'and', formatPattern)
  return `${what} (${formatGroupName(group, version)})${names}`
}

function formatGroupName(group: string, version: Minor): string {
  if (group === '') return 'core'
  return isAnyGroup(group, version) ? 'any group' : quoteIfNeeded(group)
}

function formatPattern(pattern: string): string {
  const [resource = '', subresource, ...more] = pattern.split('/')
  if (subresource === undefined || more.length > 0 || subresource === '' || resource === '')
    return quoteIfNeeded(pattern)
  if (resource === '*' && subresource !== '*') return `the subresource ${quoteIfNeeded(subresource)} of anything`
  return subresource === '*' && resource !== '*'
    ? `${quoteIfNeeded(resource)} with all subresources`
    : quoteIfNeeded(pattern)
}

const formatName = (name: string): string => (name === '' ? 'nothing (requests without a name)' : quoteIfNeeded(name))

/** Formats the namespace condition. Returns "" if there is none and all resources are known to be cluster-scoped. */
function formatNamespaces({ namespaces, resources }: AuditRule): string {
  if (namespaces.length === 0) return isClusterScoped(resources) ? '' : 'in any namespace'
  const named = namespaces.filter(namespace => namespace !== '')
  const outside = namespaces.includes('') ? ['without a namespace'] : []
  return joinShortList([...(named.length > 0 ? [`in ${joinShortList(named, 'or')}`] : []), ...outside], 'or', unquoted)
}

function isClusterScoped(entries: readonly GroupResources[]): boolean {
  const namespacedFlags = entries.flatMap(({ group, resources }) =>
    resources.map(resource => findResourceInGroup(group, resource.split('/', 1)[0] ?? '')?.namespaced ?? true),
  )
  return (
    namespacedFlags.length > 0 &&
    !namespacedFlags.includes(true) &&
    entries.every(({ resources }) => resources.length > 0)
  )
}

function formatUsers({ users, userGroups }: AuditRule): string {
  const named = joinShortList(users, 'or')
  if (userGroups.length === 0) return named
  const groups = `in ${userGroups.length > 1 ? 'one of the groups' : 'group'} ${joinShortList(userGroups, 'and')}`
  return users.length === 0 ? `anyone ${groups}` : `${named} if ${groups}`
}
