/**
 * Finds requests for the sensitive operations that certain rules decide. The built-in samples have only a few users,
 * namespaces and names, so they would miss a rule for any other. Unlike `search/`, this only tries the values that these
 * rules list and one unlisted value. That is also exact, and fast enough for each rule on each keystroke.
 */
import { distinctBy } from '../../../../base/distinct-by.ts'
import { INPUT_LIMITS } from '../../../../base/limits.ts'
import { memoize, once } from '../../../../base/memoize.ts'
import { isDns1123Label } from '../../../../kubernetes/names.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { quoteShellWord } from '../../../../request/model/words.ts'
import { auditRuleMatches, resourceEntryMatches, senderMatches } from '../../evaluate/conditions.ts'
import type { AuditRule } from '../../model/model.ts'
import { isNamespaceRequest } from '../search/all-requests.ts'
import { listAuditOperations, listEquivalentRequests, type Operation, type TypicalRequest } from './operations.ts'
import { generateSenders, isLeaderElection, type Sender } from './senders.ts'

interface OperationRequest {
  operation: Operation
  request: TypicalRequest
}

interface ReachingRequest extends OperationRequest {
  /** The listed user or group that sends it. */
  senderName: string | undefined
}

/**
 * "all" is every request. "alarming" leaves out what policies usually drop for good reasons: Kubernetes' components,
 * single objects other than Secrets, and the operations that are no blind spots.
 */
export type Interest = 'all' | 'alarming'

const listSamples = once((): OperationRequest[] =>
  listAuditOperations().flatMap(operation =>
    listEquivalentRequests(operation)
      .filter(({ sender }) => sender === 'person')
      .map(request => ({ operation, request })),
  ),
)

interface Search {
  interest: Interest
  version: Minor
  invent(example: string): string
  /** Only repeated attempts count, so that the number of rules alone never ends a search. */
  comparisonsLeft: number
}

/** Creates a search among `allRules`. Its calls of `find` share one limit. */
export function createRequestSearch(allRules: readonly AuditRule[], interest: Interest, version: Minor) {
  const comparisonsLeft: number = INPUT_LIMITS.auditComparisons
  const search = { interest, version, invent: createNameInventor(allRules), comparisonsLeft }
  return {
    /** Returns one request for each sample that all `rules` match, and none of the `earlier` rules. */
    find: (rules: readonly AuditRule[], earlier: readonly AuditRule[]) => findRequests(rules, earlier, search),
    isComplete: () => search.comparisonsLeft >= 0,
  }
}

function createNameInventor(rules: readonly AuditRule[]): (example: string) => string {
  const listNames = once(() => {
    const names = rules.flatMap(({ users, userGroups, namespaces, resources }) => [
      ...users,
      ...userGroups.map(group => group.replace('system:serviceaccounts:', '')),
      ...namespaces,
      ...resources.flatMap(({ resourceNames }) => resourceNames),
    ])
    return new Set(names)
  })
  return memoize((example: string) => {
    let name = example
    for (let number = 2; listNames().has(name); number++) name = `${example}-${number}`
    return name
  })
}

function findRequests(rules: readonly AuditRule[], earlier: readonly AuditRule[], search: Search): ReachingRequest[] {
  const includesComponents = search.interest === 'all'
  const listPending = once(() => new Set(listPossibleSamples(rules, search)))
  const requests: ReachingRequest[] = []
  let isFirst = true
  for (const sender of generateSenders(rules, { includesComponents, invent: search.invent })) {
    const pending = listPending()
    if (pending.size === 0 || (!isFirst && search.comparisonsLeft < 0)) break
    if (!isFirst) search.comparisonsLeft -= earlier.length + pending.size * ATTEMPT_COST
    isFirst = false
    if (!rules.every(rule => senderMatches(rule, sender))) continue
    const senderRules = earlier.filter(rule => senderMatches(rule, sender))
    const listRulesIn = memoize((namespace: string) =>
      senderRules.filter(({ namespaces }) => namespaces.length === 0 || namespaces.includes(namespace)),
    )
    for (const possible of pending) {
      const request = findUnmatched(possible.generate, sender, listRulesIn, search)
      if (!request) continue
      pending.delete(possible)
      requests.push(describeRequest(possible.sample, request, sender))
    }
  }
  return distinctBy(requests, ({ operation, request }) => `${operation.id} ${request.text}`)
}

/** The approximate cost of trying one request, measured in comparisons with a rule. */
const ATTEMPT_COST = 50

const matchesAllVariants = ({ namespaces, resources }: AuditRule): boolean =>
  namespaces.length === 0 && resources.every(({ resourceNames }) => resourceNames.length === 0)

function findUnmatched(
  generate: () => Iterable<RequestAttributes>,
  { user, groups }: Sender,
  listRulesIn: (namespace: string) => readonly AuditRule[],
  search: Search,
): RequestAttributes | undefined {
  for (const variant of generate()) {
    const request = { ...variant, user, groups }
    if (search.interest === 'alarming' && isLeaderElection(request)) continue
    const rules = listRulesIn(request.namespace)
    const earlierRule = rules.find(rule => auditRuleMatches(rule, request, search.version))
    if (!earlierRule) return request
    if (matchesAllVariants(earlierRule)) break
    search.comparisonsLeft -= rules.length + ATTEMPT_COST
    if (search.comparisonsLeft < 0) break
  }
  return undefined
}

/** Returns the samples that the rules match in some namespace and with some name, each with a generator of these variants. */
function listPossibleSamples(rules: readonly AuditRule[], search: Search) {
  const forAnyone = rules.map(rule => ({ ...rule, users: [], userGroups: [] }))
  const namespaces = intersect(rules.map(rule => rule.namespaces))?.filter(name => name === '' || isDns1123Label(name))
  return listSamples().flatMap(sample => {
    const { request } = sample.request
    if (search.interest === 'alarming' && !(sample.operation.isBlindSpot && request.resourceRequest)) return []
    if (!rules.every(rule => canMatchAction(rule, request, search.version))) return []
    const generate = function* () {
      for (const variant of generateVariants(request, namespaces, listNames(rules, request, search), search))
        if (forAnyone.every(rule => auditRuleMatches(rule, variant, search.version))) yield variant
    }
    return generate().next().done ? [] : [{ sample, generate }]
  })
}

const listEntries = ({ resources }: AuditRule, request: RequestAttributes, version: Minor) =>
  resources.filter(entry => resourceEntryMatches(entry, { ...request, name: entry.resourceNames[0] ?? '' }, version))

const canMatchAction = (rule: AuditRule, request: RequestAttributes, version: Minor): boolean =>
  (rule.verbs.length === 0 || rule.verbs.includes(request.verb)) &&
  (rule.resources.length === 0 || listEntries(rule, request, version).length > 0)

/** Returns the values that all lists accept, or undefined if they are all empty, and so accept everything. */
function intersect(lists: readonly (readonly string[])[]): readonly string[] | undefined {
  const [first, ...others] = lists.filter(({ length }) => length > 0)
  const sets = others.map(list => new Set(list))
  return first?.filter(value => sets.every(set => set.has(value)))
}

/** Returns the object names to which the rules limit a request, or undefined if any name matches. */
function listNames(rules: readonly AuditRule[], request: RequestAttributes, { interest, version }: Search) {
  const isNameless = request.subresource === '' && (request.verb === 'create' || request.verb === 'deletecollection')
  // One named ConfigMap is usually noise that is dropped on purpose. One named Secret, or a shell in one pod, is not.
  const isNameSensitive = request.resource === 'secrets' || request.subresource !== ''
  if (isNameless || (interest === 'alarming' && !isNameSensitive)) return undefined
  const lists = rules.map(rule => {
    const entries = listEntries(rule, request, version)
    const isForAll = entries.some(entry => entry.resources.length === 0 || entry.resourceNames.length === 0)
    return isForAll ? [] : entries.flatMap(({ resourceNames }) => resourceNames)
  })
  return intersect(lists)?.filter(name => !name.includes('*'))
}

/** Yields a request with each listed namespace and name. Without a list, it has its own value and an unlisted one. */
function* generateVariants(
  request: RequestAttributes,
  namespaces: readonly string[] | undefined,
  names: readonly string[] | undefined,
  { invent }: Search,
): Generator<RequestAttributes> {
  const vary = (value: string) => (value === '' ? [value] : new Set([value, invent(value)]))
  if (isNamespaceRequest(request) && request.name !== '') {
    for (const name of names ?? namespaces ?? vary(request.name)) if (name) yield { ...request, namespace: name, name }
    return
  }
  const canBeClusterWide = request.namespace === '' || request.verb === 'list' || request.verb === 'watch'
  for (const namespace of (request.namespace !== '' && namespaces) || vary(request.namespace)) {
    if (namespace === '' && !canBeClusterWide) continue
    for (const name of names ?? vary(request.name)) yield { ...request, namespace, name }
  }
}

/** Writes the request like its sample. It is not parsed again, because this can run for thousands of rules. */
function describeRequest(sample: OperationRequest, request: RequestAttributes, sender: Sender): ReachingRequest {
  const sampleAction = sample.request.action
  const [verb, requestTarget] = sampleAction.split(' ')
  const scope = request.namespace === '' ? '-A' : `-n ${request.namespace}`
  const words = [
    verb,
    requestTarget,
    request.name && quoteShellWord(request.name),
    / -[nA]/.test(sampleAction) && scope,
  ]
  const action = words.filter(Boolean).join(' ')
  const flags = request.resourceRequest ? sender.flags : sender.flags.replace('--as', 'as')
  return {
    operation: sample.operation,
    request: { text: `${action} ${flags}`, action, sender: 'person', request },
    senderName: sender.name,
  }
}
