import { quotedOr } from '../../../base/wording.ts'
import { findGroupAbsence } from '../../../kubernetes/api-groups.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue, type Place } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { AccessLists } from '../../access-lists/access-lists.ts'
import { findFaultyResources } from '../../access-lists/faulty-items.ts'
import { joinShortList, quoteValue } from '../../quoting.ts'
import { defineCheck } from '../../rule.ts'
import { accessListsOfRole } from '../lists.ts'
import type { PolicyRule } from '../model.ts'
import type { RbacContext } from '../rbac-context.ts'
import { removeRoleRuleItems } from './edit-rule.ts'
import { findAbsentResources } from './gone.ts'
import type { RuleOfRole, RuleResources } from './resource-rules.ts'
import { isKnownVerb, isVerbForAnyResource, verbsOfResource } from './verbs.ts'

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
  const problems: UnsupportedVerbs[] = []
  const faulty = memo(findFaultyResources).map(({ list, index }) => ({ rule: list.rule, index }))
  const alreadyReported = new Set(
    [...faulty, ...memo(findAbsentResources)].map(({ rule, index }) => `${rule.index} ${index}`),
  )
  for (const resourceList of resources) {
    const { rule } = resourceList
    if (
      rule.verbs.some(verb => verb === '*' || hasPlaceholder(verb) || isVerbForAnyResource(verb)) ||
      !rule.verbs.some(isKnownVerb)
    )
      continue
    // No verb has a meaning in a group that is not served.
    if (rule.apiGroups.every(group => findGroupAbsence(group, version))) continue
    const items = rule.resources.flatMap((item, index) =>
      alreadyReported.has(`${rule.index} ${index}`) ? [] : [{ item, index, verbs: verbsOfResource(rule, item) }],
    )
    const [first] = items
    if (!first?.verbs) continue
    // The pods and nodes of the metrics API are easily taken for those of the core group.
    const group = rule.apiGroups.join() === 'metrics.k8s.io' ? ' in metrics.k8s.io' : ''
    // Proxies in front of Prometheus authorize a query that is sent with POST as "create" in the metrics API.
    if (group !== '' && rule.verbs.includes('create')) continue
    const dead = items.filter(({ verbs }) => verbs && !rule.verbs.some(verb => verbs.has(verb)))
    const isWhole = dead.length === items.length
    for (const { item, index, verbs } of isWhole ? dead.slice(0, 1) : dead) {
      // Read-only roles often list every resource, even unreadable ones, as "view" does with "bindings".
      const isCopied =
        isCopiedToStatus(rule, item) || (rule.verbs.every(verb => READS.has(verb)) && rule.verbs.length === READS.size)
      const at = atValue([...rule.path, 'resources', index])
      const has = (verbs?.size ?? 0) < 4 ? formatSupported(verbs) : `no ${quotedOr(rule.verbs)}`
      const data = { item, group, has }
      problems.push({ what: isWhole ? 'rule' : 'item', at, data, fixes: [], isMistake: isWhole && !isCopied })
    }
    if (dead.length === items.length || items.some(({ verbs }) => !verbs)) continue
    const idle = rule.verbs.filter(verb => isKnownVerb(verb) && !items.some(({ verbs }) => verbs?.has(verb)))
    const [verb] = idle
    if (verb === undefined) continue
    const data = {
      verbs: joinShortList(idle, 'and', quoteValue),
      grants: idle.length > 1 ? 'grant' : 'grants',
      item: first.item,
      group,
      has: formatSupported(first.verbs),
    }
    problems.push({ what: 'verb', at: atVerb(rule, verb), data, fixes: removal(resourceList, idle), isMistake: false })
  }
  return problems
}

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
