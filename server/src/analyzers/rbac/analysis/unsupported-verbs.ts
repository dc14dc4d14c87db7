import { quotedOr } from '../../../base/wording.ts'
import { findGroupAbsence } from '../../../kubernetes/api-groups.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue, type Place } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { AccessLists } from '../../access-lists/access-lists.ts'
import { findFaultyResources } from '../../access-lists/faulty-items.ts'
import { defineCheck } from '../../contract/rule.ts'
import { joinShortList, quoteValue } from '../../shared/quoting.ts'
import type { PolicyRule } from '../model/model.ts'
import { removeRoleRuleItems } from './edit-rule.ts'
import { findAbsentResources } from './gone.ts'
import { accessListsOfRole } from './lists.ts'
import type { RbacContext } from './rbac-context.ts'
import type { RuleOfRole, RuleResources } from './resource-rules.ts'
import { findGroupOfSpecialVerb, isKnownVerb, isVerbForAnyResource, verbsOfResource } from './verbs.ts'

/** Verbs that no resource of a rule supports, or a resource or a whole rule for which no verb is supported. */
interface UnsupportedVerbs {
  what: keyof typeof MESSAGES
  at: Place
  data: Record<string, string>
  fixes: FixPlan[]
  /** Whether the whole rule grants nothing, and its verbs do not look copied out of habit. */
  isMistake: boolean
}

const MESSAGES = {
  verb: '{verbs} {grants} nothing here: "{item}"{group} supports {has}.',
  item: 'This rule {matches} nothing on "{item}"{group}, which supports {has}.',
  rule: 'This rule {matches} nothing: "{item}"{group} supports {has}.',
  group:
    'This rule {matches} nothing on "{item}": "{verb}" is only checked in the API group "{group}". Use that group.',
}

/**
 * Creates the check for unsupported verbs. `isMistake` selects the real mistakes, for the recommended rule, or else the
 * harmless clutter.
 */
export const createUnsupportedVerbsCheck = ({ isMistake }: { isMistake: boolean }) =>
  defineCheck<RbacContext>()({
    messages: MESSAGES,
    check(_, { report, memo }) {
      for (const problem of memo(accessListsOfRole).memo(findUnsupportedVerbs)) {
        if (problem.isMistake === isMistake) report(problem.what, problem.at, problem.data, { fixes: problem.fixes })
      }
    },
  })

function findUnsupportedVerbs({ resources, memo }: AccessLists<RuleResources>, version: Minor): UnsupportedVerbs[] {
  const faultyItems = memo(findFaultyResources).map(({ list, index }) => ({ rule: list.rule, index }))
  const reportedItemKeys = new Set(
    [...faultyItems, ...memo(findAbsentResources)].map(({ rule, index }) => `${rule.index} ${index}`),
  )
  return resources.flatMap(roleRule => {
    const { rule } = roleRule
    if (!hasCheckableVerbs(rule, version)) return []
    const items = rule.resources.flatMap((item, index) =>
      reportedItemKeys.has(`${rule.index} ${index}`) ? [] : [{ item, index, verbs: verbsOfResource(rule, item) }],
    )
    return checkResourceItems(roleRule, items)
  })
}

/** An entry in the resources of a rule. */
interface ResourceItem {
  item: string
  index: number
  /** The verbs that the resource supports; undefined if they are unknown. */
  verbs: ReadonlySet<string> | undefined
}

function hasCheckableVerbs({ verbs, apiGroups }: PolicyRule, version: Minor): boolean {
  if (verbs.some(verb => verb === '*' || hasPlaceholder(verb) || isVerbForAnyResource(verb))) return false
  if (!verbs.some(isKnownVerb)) return false
  // No verb has a meaning in a group that is not served.
  return !apiGroups.every(group => findGroupAbsence(group, version))
}

/** Reports the whole rule if it grants nothing, or else the resources and verbs that have no effect. */
function checkResourceItems(roleRule: RuleOfRole, items: readonly ResourceItem[]): UnsupportedVerbs[] {
  const { rule } = roleRule
  const [firstItem] = items
  if (!firstItem?.verbs) return []
  // Proxies in front of Prometheus authorize a query that is sent with POST as "create" in the metrics API.
  if (isForMetricsApi(rule) && rule.verbs.includes('create')) return []
  const deadItems = items.filter(({ verbs }) => verbs && !rule.verbs.some(verb => verbs.has(verb)))
  if (deadItems.length === items.length) return [describeDeadItem('rule', rule, firstItem)]
  return [...deadItems.map(item => describeDeadItem('item', rule, item)), ...findIdleVerbs(roleRule, items, firstItem)]
}

/**
 * Describes a resource that supports no verb of its rule. `extent` is 'rule' if that is true of all the rule's
 * resources.
 */
function describeDeadItem(
  extent: 'rule' | 'item',
  rule: PolicyRule,
  { item, index, verbs: supportedVerbs }: ResourceItem,
): UnsupportedVerbs {
  // Read-only roles often list every resource, even unreadable ones, as "view" does with "bindings".
  const isCopiedByHabit =
    isCopiedToStatus(rule, item) || (rule.verbs.every(verb => READS.has(verb)) && rule.verbs.length === READS.size)
  const at = atValue([...rule.path, 'resources', index])
  const isMistake = extent === 'rule' && !isCopiedByHabit
  // Naming the supported verbs would steer from constrained impersonation to the much stronger verb impersonate.
  for (const verb of rule.verbs.filter(name => name.startsWith('impersonate:'))) {
    const group = findGroupOfSpecialVerb(verb, item)
    if (group !== undefined) return { what: 'group', at, data: { item, verb, group }, fixes: [], isMistake }
  }
  const supportedText = (supportedVerbs?.size ?? 0) < 4 ? formatSupported(supportedVerbs) : `no ${quotedOr(rule.verbs)}`
  const data = { item, group: formatGroupSuffix(rule), has: supportedText }
  return { what: extent, at, data, fixes: [], isMistake }
}

/** Finds the verbs that no resource of the rule supports, and reports them as one problem. */
function findIdleVerbs(
  roleRule: RuleOfRole,
  items: readonly ResourceItem[],
  example: ResourceItem,
): UnsupportedVerbs[] {
  // A resource whose verbs are unknown may support any verb.
  if (items.some(({ verbs }) => !verbs)) return []
  const { rule } = roleRule
  const idleVerbs = rule.verbs.filter(verb => isKnownVerb(verb) && !items.some(({ verbs }) => verbs?.has(verb)))
  const [firstVerb] = idleVerbs
  if (firstVerb === undefined) return []
  const data = {
    verbs: joinShortList(idleVerbs, 'and', quoteValue),
    grants: idleVerbs.length > 1 ? 'grant' : 'grants',
    item: example.item,
    group: formatGroupSuffix(rule),
    has: formatSupported(example.verbs),
  }
  return [{ what: 'verb', at: atVerb(rule, firstVerb), data, fixes: removal(roleRule, idleVerbs), isMistake: false }]
}

const isForMetricsApi = ({ apiGroups }: PolicyRule): boolean => apiGroups.join() === 'metrics.k8s.io'

/** The pods and nodes of the metrics API are easily taken for those of the core group. */
const formatGroupSuffix = (rule: PolicyRule): string => (isForMetricsApi(rule) ? ' in metrics.k8s.io' : '')

/** Many roles list them together out of habit. */
const READS: ReadonlySet<string> = new Set(['get', 'list', 'watch'])

/** Roles repeat an object's verbs for its status, as "view" does. Only "create" alone is a failed attempt to write it. */
const isCopiedToStatus = ({ verbs }: PolicyRule, item: string): boolean =>
  item.endsWith('/status') && (!verbs.includes('create') || verbs.includes('update') || verbs.includes('patch'))

const atVerb = ({ path, verbs }: PolicyRule, verb: string) => atValue([...path, 'verbs', verbs.indexOf(verb)])

const formatSupported = (verbs: ReadonlySet<string> = new Set()): string =>
  verbs.size < 4 ? `only ${joinShortList([...verbs], 'and')}` : joinShortList([...verbs], 'and')

function removal(roleRule: RuleOfRole, verbs: readonly string[]): FixPlan[] {
  const indexes = roleRule.rule.verbs.flatMap((verb, index) => (verbs.includes(verb) ? [index] : []))
  const changes = removeRoleRuleItems(roleRule, 'verbs', indexes)
  return changes ? [{ title: `Remove ${joinShortList(verbs, 'and')} (no effect)`, preferred: true, changes }] : []
}
