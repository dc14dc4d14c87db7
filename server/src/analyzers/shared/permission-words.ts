/**
 * Formats permissions as text: "get and list on pods (core) named web". Audit rules reuse the formatting of verbs and
 * URLs.
 */
import { listAnd, listOr } from '../../base/wording.ts'
import { urlPatternPrefix } from '../../kubernetes/url-patterns.ts'
import { formatShortList, joinShortList, quoteIfNeeded, unquoted } from './quoting.ts'

type PermissionTarget = Record<'apiGroups' | 'resources' | 'resourceNames' | 'nonResourceURLs', readonly string[]>

interface PermissionStyle {
  joinList: typeof joinShortList
  namesCoreGroup: boolean
}

/** For a rule of a role, whose lists can be long and can mix API groups. */
const SHORTENED: PermissionStyle = { joinList: joinShortList, namesCoreGroup: true }

/** For the heading of a table's row. */
export const WITHOUT_CORE_GROUP: PermissionStyle = { ...SHORTENED, namesCoreGroup: false }

/**
 * For diffs. Lists are never shortened, because a reviewer has to see each item. "(core)" is omitted, because there are
 * many lines and each has one API group.
 */
export const COMPLETE: PermissionStyle = {
  joinList: (texts, last, formatted = quoteIfNeeded) => (last === 'and' ? listAnd : listOr)(texts.map(formatted)),
  namesCoreGroup: false,
}

/** People write out all the verbs of the API, so a list of this length is never shortened. */
const USUAL_VERBS = 8

export const formatPermission = (
  permission: PermissionTarget & { verbs: readonly string[] },
  style = SHORTENED,
): string => `${formatGrantedVerbs(permission.verbs, style)} on ${formatPermissionTarget(permission, style)}`

/** The verbs of a role, where "*" is a wildcard. In an audit policy it is not. */
export function formatGrantedVerbs(verbs: readonly string[], style = SHORTENED): string {
  if (verbs.length === 0) return 'no verb'
  return verbs.includes('*') ? 'every verb' : joinVerbs(verbs, style)
}

/** "get, list and watch" */
export const joinVerbs = (verbs: readonly string[], style = SHORTENED): string =>
  (verbs.length <= USUAL_VERBS ? COMPLETE : style).joinList(verbs, 'and')

/** "pods and pods/log (core)", "every resource of group apps", "/metrics" */
export function formatPermissionTarget(permissionTarget: PermissionTarget, style = SHORTENED): string {
  const { resourceNames, nonResourceURLs } = permissionTarget
  if (nonResourceURLs.includes('*')) return 'every non-resource URL'
  if (nonResourceURLs.length > 0) return joinUrlPatterns(nonResourceURLs, style)
  const names = resourceNames.length > 0 ? ` named ${style.joinList(resourceNames, 'or', formatName)}` : ''
  return `${formatResources(permissionTarget, style)}${names}`
}

/** "/healthz and any URL that starts with /metrics/" */
export function joinUrlPatterns(urls: readonly string[], { joinList } = SHORTENED): string {
  const paths = urls.filter(url => urlPatternPrefix(url) === undefined).map(quoteIfNeeded)
  const prefixes = urls.flatMap(url => urlPatternPrefix(url) ?? [])
  const below = prefixes.length > 0 ? [`any URL that starts with ${joinList(prefixes, 'or')}`] : []
  return joinList([...paths, ...below], 'and', unquoted)
}

function formatResources({ resources, apiGroups }: PermissionTarget, style: PermissionStyle): string {
  if (resources.includes('*')) return `every resource of ${groupsInSentence(apiGroups)}`
  const listed = resources.length === 0 ? 'no resource' : style.joinList(resources, 'and', formatResource)
  const isOnlyCore = apiGroups.length === 1 && apiGroups[0] === ''
  return isOnlyCore && !style.namesCoreGroup ? listed : `${listed} (${formatGroups(apiGroups)})`
}

function formatResource(resource: string): string {
  const isPattern = resource.startsWith('*/') && !resource.includes('*', 1)
  return isPattern ? `the subresource ${quoteIfNeeded(resource.slice(2))} of any resource` : quoteIfNeeded(resource)
}

const formatName = (name: string): string => (name === '' ? 'nothing' : quoteIfNeeded(name))

function formatGroups(groups: readonly string[]): string {
  if (groups.includes('*')) return 'any group'
  if (groups.length === 0) return 'no group'
  return formatShortList(groups, formatGroup)
}

/** A group that is written as "core" is a mistake, and must not look like the core group. */
function formatGroup(group: string): string {
  if (group === '') return 'core'
  return group === 'core' ? '"core"' : quoteIfNeeded(group)
}

function groupsInSentence(groups: readonly string[]): string {
  if (groups.includes('*')) return 'every group'
  const [group] = groups
  if (group === undefined || groups.length > 1) return formatGroups(groups)
  return group === '' ? 'the core group' : `group ${quoteIfNeeded(group)}`
}
