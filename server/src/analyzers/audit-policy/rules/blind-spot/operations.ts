import { uncapitalize } from '../../../../base/wording.ts'
import { AUTHENTICATED } from '../../../../kubernetes/identities.ts'
import { joinSubresource } from '../../../../kubernetes/resources.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { atEntry, atKey, type Path } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { listAuditOperations, type SenderType } from '../../analysis/coverage/operations.ts'
import {
  findBlindSpots,
  findDecidedOperations,
  findDroppedSystemChanges,
  type RecordedOperation,
} from '../../analysis/coverage/recorded.ts'
import { isAdministrator } from '../../analysis/coverage/senders.ts'
import { missedVerbFixes } from '../../analysis/missed-verbs.ts'
import type { AuditPolicy, AuditRule } from '../../model/model.ts'

const MAY_BE_INTENDED = { preset: 'security' } as const

export const operationsNotLoggedCheck = defineCheck<AuditPolicy>()({
  messages: {
    drops: 'Because of this rule, {what} are not logged, for example "{request}".',
    unmatched:
      'No rule matches {what}, for example "{request}", so they are not logged. Add a last rule without conditions.',
  },
  check(policy, { report, version, memo }) {
    if (policy.incomplete || policy.rules.length === 0) return
    const typicalSpots = memo(findBlindSpots)
    const { spots, mayBeIntended } = withScopedBlindSpots(typicalSpots, policy, version)
    for (const { rule, what, text } of findDroppedSystemChanges(policy, version)) {
      if (spots.has(rule.index)) continue
      report('drops', atEntry(rule.path), { what, request: text }, { ...MAY_BE_INTENDED, fixes: dropReads(rule) })
    }
    for (const [ruleIndex, missing] of spots) {
      const data = describeBlindSpot(missing, typicalSpots.get(ruleIndex) ?? [])
      const rulesPath = [...policy.path, 'rules']
      const rule = policy.rules[ruleIndex]
      const verbFixes = missedVerbFixes(policy, missing, version)
      if (rule) {
        const fixes = [...verbFixes, logBefore(missing, rulesPath, rule)]
        report('drops', atEntry(rule.path), data, { ...(mayBeIntended.has(ruleIndex) && MAY_BE_INTENDED), fixes })
      } else {
        report('unmatched', atKey(rulesPath), data, { fixes: [...verbFixes, logRest(rulesPath)] })
      }
    }
  },
})

/** The operations that are not logged, by the index of the rule that drops them. */
type BlindSpots = ReadonlyMap<number, readonly RecordedOperation[]>

/**
 * Extends the blind spots of typical requests with the operations that a rule drops for a user, group or namespace that
 * it lists. Excluding a team's own users or namespaces may be deliberate, so `mayBeIntended` has the indexes of these
 * rules, which only the preset security reports.
 */
function withScopedBlindSpots(typicalSpots: BlindSpots, policy: AuditPolicy, version: Minor) {
  const spots = new Map(typicalSpots)
  const mayBeIntended = new Set<number>()
  const scopedRules = policy.rules.filter(rule => rule.level === 'None' && isScoped(rule) && !rule.hasMisspelledKey)
  for (const { rule, operations: missing } of findDecidedOperations(policy, scopedRules, 'alarming', version).byRule) {
    const [first] = missing
    if (!first) continue
    const alreadyMissing = spots.get(rule.index)
    spots.set(rule.index, [...(alreadyMissing ?? []), ...missing])
    if (alreadyMissing) continue
    const isForEveryone = first.senderName === undefined || first.senderName === AUTHENTICATED
    const isPrivilegedScope = isForEveryone
      ? rule.namespaces.includes('kube-system')
      : isAdministrator(first.senderName)
    if (!isPrivilegedScope) mayBeIntended.add(rule.index)
  }
  return { spots, mayBeIntended }
}

const isScoped = ({ users, userGroups, namespaces }: AuditRule): boolean =>
  users.length + userGroups.length + namespaces.length > 0

/** Returns the message data: a summary of the missing operations, and an example, preferably a person's request. */
function describeBlindSpot(missing: readonly RecordedOperation[], typical: readonly RecordedOperation[]) {
  const example = missing.find(({ request }) => request.sender === 'person') ?? (missing[0] as RecordedOperation)
  const senders = formatSenders(typical)
  if (senders) return { what: senders, request: example.request.action }
  return { what: formatOperations(missing, typical), request: example.request.text }
}

const SENDERS: Partial<Record<SenderType, string>> = {
  admin: 'requests of administrators',
  workload: 'requests of service accounts',
  anonymous: 'anonymous requests',
}

function formatSenders(missing: readonly RecordedOperation[]): string | undefined {
  const senders = new Set(missing.map(({ request }) => request.sender))
  const [sender] = senders
  return senders.size === 1 && sender ? SENDERS[sender] : undefined
}

/**
 * Summarizes what is not logged: the title of a single operation, or a count. If the built-in sample requests go
 * unlogged for all operations, for both people and workloads, it says "requests of authenticated users".
 */
function formatOperations(
  unloggedOperations: readonly RecordedOperation[],
  unloggedSamples: readonly RecordedOperation[],
): string {
  const titles = [...new Set(unloggedOperations.map(({ operation }) => operation.title))]
  const isEverything = () =>
    listAuditOperations().every(
      ({ isBlindSpot, title, requests }) =>
        !isBlindSpot ||
        unloggedSamples.some(({ operation }) => operation.title === title) ||
        requests.every(request => request.sender === 'anonymous'),
    )
  const isEveryone = ['person', 'workload'].every(sender =>
    unloggedSamples.some(({ request }) => request.sender === sender),
  )
  if (isEveryone && isEverything()) return 'requests of authenticated users'
  const [title = ''] = titles
  return titles.length === 1 ? `requests to ${uncapitalize(title)}` : `${titles.length} security-relevant operations`
}

/**
 * The conditions that the new rule copies from the rule with level None. Without them, it would also lower the level of
 * requests that later rules log.
 */
const KEPT = ['users', 'userGroups', 'verbs', 'namespaces'] as const

/** Returns a fix that logs the `missing` requests with a new Metadata rule before `rule`. */
function logBefore(missing: readonly RecordedOperation[], rulesPath: Path, rule: AuditRule): FixPlan {
  const { index } = rule
  const copiedConditions = Object.fromEntries(
    KEPT.filter(name => rule[name].length > 0).map(name => [name, rule[name]]),
  )
  const byGroup = Map.groupBy(missing, ({ request: { request } }) => request.apiGroup)
  const resources = Array.from(byGroup, ([group, groupOperations]) => ({
    group,
    resources: [...new Set(groupOperations.map(({ request: { request } }) => patternFor(request)))],
  }))
  return {
    title: `Log them at level Metadata (new rule before rule ${index + 1})`,
    changes: [{ op: 'append', path: rulesPath, index, value: { level: 'Metadata', ...copiedConditions, resources } }],
  }
}

const patternFor = ({ resource, subresource }: RequestAttributes): string => joinSubresource(resource, subresource)

const dropReads = ({ path, verbs }: AuditRule): FixPlan[] =>
  verbs.length > 0
    ? []
    : [
        {
          title: 'Drop only read requests',
          changes: [{ op: 'insert', path, key: 'verbs', value: ['get', 'list', 'watch'] }],
        },
      ]

const logRest = (rules: Path): FixPlan => ({
  title: 'Append a rule that logs everything else at level Metadata',
  changes: [{ op: 'append', path: rules, value: { level: 'Metadata' } }],
})
