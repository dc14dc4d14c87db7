import { formatNamespacedName } from '../../objects/applied-to.ts'
import { urlPatternPrefix } from '../access-lists/url-patterns.ts'
import { formatShortList, joinShortList, quoteIfNeeded, unquoted } from '../quoting.ts'
import type { PolicyRule, Subject } from './model.ts'

/** What a rule grants, for a sentence: "get, list and watch on pods and pods/log (core)", "get on the URL /metrics". */
export function roleRuleInWords(rule: PolicyRule): string {
  const template = rule.incomplete ? ', partly unknown' : ''
  return `${verbsInWords(rule)} on ${roleRuleTargetInWords(rule)}${template}`
}

/** Lists of five to eight verbs are common and not shortened. */
function verbsInWords({ verbs }: PolicyRule): string {
  if (verbs.length === 0) return 'no verb'
  if (verbs.includes('*')) return 'every verb'
  if (verbs.length < 5 || verbs.length > 8) return joinShortList(verbs, 'and')
  const words = verbs.map(quoteIfNeeded)
  return `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`
}

export function roleRuleTargetInWords({
  resources,
  apiGroups,
  resourceNames,
  nonResourceURLs,
}: Pick<PolicyRule, 'resources' | 'apiGroups' | 'resourceNames' | 'nonResourceURLs'>): string {
  if (nonResourceURLs.length > 0) return urlsInWords(nonResourceURLs)
  const names = resourceNames.length > 0 ? ` named ${joinShortList(resourceNames, 'or', nameInWords)}` : ''
  if (!resources.includes('*')) return `${resourcesInWords(resources)} (${groupsInWords(apiGroups)})${names}`
  const of = apiGroups.includes('*')
    ? 'every group'
    : apiGroups.length === 1
      ? groupInSentence(apiGroups[0] ?? '')
      : groupsInWords(apiGroups)
  return `every resource of ${of}${names}`
}

const resourcesInWords = (resources: readonly string[]): string =>
  resources.length === 0 ? 'no resource' : joinShortList(resources, 'and', resourceInWords)

function resourceInWords(resource: string): string {
  const isPattern = resource.startsWith('*/') && !resource.includes('*', 1)
  return isPattern ? `the subresource ${quoteIfNeeded(resource.slice(2))} of any resource` : quoteIfNeeded(resource)
}

const nameInWords = (name: string): string => (name === '' ? 'nothing' : quoteIfNeeded(name))

function groupsInWords(groups: readonly string[]): string {
  if (groups.includes('*')) return 'any group'
  return groups.length === 0
    ? 'no group'
    : formatShortList(
        groups.map(group => (group === '' ? 'core' : quoteIfNeeded(group))),
        unquoted,
      )
}

const groupInSentence = (group: string): string => (group === '' ? 'the core group' : `group ${quoteIfNeeded(group)}`)

function urlsInWords(urls: readonly string[]): string {
  if (urls.includes('*')) return 'every non-resource URL'
  const paths = urls.filter(url => urlPatternPrefix(url) === undefined).map(quoteIfNeeded)
  const prefixes = urls.flatMap(url => urlPatternPrefix(url) ?? [])
  const below = prefixes.length > 0 ? [`any URL that starts with ${joinShortList(prefixes, 'or')}`] : []
  return joinShortList([...paths, ...below], 'and', unquoted)
}

/** "User alice", "Group dev", "ServiceAccount shop/web"; `home` is the namespace of the binding, "" if it has none. */
export function subjectInWords({ kind, name, namespace }: Subject, home: string): string {
  const accountNamespace = namespace || home
  const full =
    kind === 'ServiceAccount' && accountNamespace !== '' ? formatNamespacedName(accountNamespace, name) : name
  return `${quoteIfNeeded(kind === '' ? 'subject' : kind)} ${quoteIfNeeded(full)}`
}

/** "User bob, Group dev and 3 more", or "no one". */
export function subjectsInWords(subjects: readonly Subject[], home: string): string {
  return subjects.length === 0
    ? 'no one'
    : formatShortList(
        subjects.map(subject => subjectInWords(subject, home)),
        unquoted,
      )
}
