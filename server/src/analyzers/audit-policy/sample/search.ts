import type { ApiRequest } from '../../../api/request.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { normalizeRequest } from '../../../request/normalize.ts'
import { conditionAnswer, ruleAnswer } from '../match/answer.ts'
import { CONDITIONS, type ConditionName, type RuleCondition } from '../match/conditions.ts'
import type { AuditRule } from '../model.ts'
import type { Domain } from './domain.ts'
import {
  complete,
  completeRequest,
  namesFor,
  type PartialRequest,
  requestNamespaces,
  verbsOfTarget,
} from './partial-request.ts'

/** The rules to search, of one policy. */
export interface SearchSpace {
  rules: readonly AuditRule[]
  version: Minor
}

/** The default limit of requests to try for one rule. */
export const MAX_TRIES = 200

export interface SampleRequest {
  request: ApiRequest | undefined
  /** How many requests were tried: a measure of the work. */
  tries: number
}

/** The number of tries after which the search starts again with the next target. */
const SEED_EACH = 5

/** The limit of replacements for one part of a request. */
const MAX_CHANGES = 6

/**
 * A request from the domain for which the rule certainly decides. If an earlier rule matches the request, the parts
 * that it matches are replaced, one at a time, until no earlier rule matches. From time to time it starts with another
 * target.
 */
export function search(
  rule: AuditRule,
  domain: Domain,
  ground: SearchSpace,
  most = MAX_TRIES,
  isWanted: (request: ApiRequest) => boolean = () => true,
): SampleRequest {
  const seeds = seedsOf(domain)
  const near: PartialRequest[] = []
  const seen = new Set<string>()
  let tries = 0
  for (let at = 0; tries < most; tries++) {
    const fromNear = at < near.length && tries % SEED_EACH !== 0
    const draft = (fromNear ? near[at++] : seeds.next().value) ?? near[at++]
    if (draft === undefined) break
    const request = completeRequest(draft)
    if (!isNew(seen, request)) continue
    const first = decidingRule(request, ground)
    if (first === rule && isCertain(rule, request, ground) && isWanted(request)) return { request, tries: tries + 1 }
    if (first !== undefined && first.index < rule.index) near.push(...deployedFor(first, draft, domain, ground))
  }
  return { request: undefined, tries }
}

function isNew(seen: Set<string>, request: ApiRequest): boolean {
  const key = JSON.stringify(request)
  if (seen.has(key)) return false
  seen.add(key)
  return true
}

/** The first rule that matches, or may match. */
function decidingRule(request: ApiRequest, { rules, version }: SearchSpace): AuditRule | undefined {
  const attributes = normalizeRequest(request)
  return rules.find(rule => ruleAnswer(rule, attributes, version) !== 'no')
}

const isCertain = (rule: AuditRule, request: ApiRequest, { version }: SearchSpace): boolean =>
  ruleAnswer(rule, normalizeRequest(request), version) === 'yes'

/** A draft for each target, then one for each further verb of it. */
function* seedsOf(domain: Domain): Generator<PartialRequest, undefined> {
  const [principal] = domain.principals
  if (principal === undefined) return undefined
  for (const target of domain.targets) {
    const draft = verbsOfTarget(domain, target).flatMap(verb => complete(domain, principal, target, verb) ?? [])[0]
    if (draft !== undefined) yield draft
  }
  for (const target of domain.targets) {
    for (const verb of verbsOfTarget(domain, target).slice(1)) {
      const draft = complete(domain, principal, target, verb)
      if (draft !== undefined) yield draft
    }
  }
  return undefined
}

/** Drafts with one changed part, which the earlier rule no longer matches. */
function deployedFor(
  inTheWay: AuditRule,
  draft: PartialRequest,
  domain: Domain,
  { version }: SearchSpace,
): PartialRequest[] {
  return CONDITIONS.filter(condition => condition.given(inTheWay)).flatMap(condition => {
    const past = changedRequests(condition.name, draft, domain).filter(changed =>
      passes(condition, inTheWay, changed, version),
    )
    return past.slice(0, MAX_CHANGES)
  })
}

const passes = (condition: RuleCondition, rule: AuditRule, draft: PartialRequest, version: Minor): boolean =>
  conditionAnswer(condition, rule, normalizeRequest(completeRequest(draft)), version) === 'no'

/** Drafts that differ in the part that a condition compares. */
function changedRequests(condition: ConditionName, draft: PartialRequest, domain: Domain): PartialRequest[] {
  const { target, verb, name } = draft
  switch (condition) {
    case 'users':
    case 'userGroups':
      return domain.principals.map(principal => ({ ...draft, principal }))
    case 'verbs':
      return verbsOfTarget(domain, target).flatMap(other => complete(domain, draft.principal, target, other) ?? [])
    case 'namespaces':
      return requestNamespaces(domain, target, verb, name).map(namespace => ({ ...draft, namespace }))
    case 'resources':
      return [...otherNames(draft, domain), ...otherTargets(draft, domain)]
    case 'nonResourceURLs':
      return otherTargets(draft, domain)
  }
}

function otherNames(draft: PartialRequest, domain: Domain): PartialRequest[] {
  const { target, verb } = draft
  return namesFor(domain, target, verb).flatMap(name =>
    requestNamespaces(domain, target, verb, name)
      .slice(0, 1)
      .map(namespace => ({ ...draft, name, namespace })),
  )
}

/** With the same verb if the target supports it. */
function otherTargets({ principal, verb }: PartialRequest, domain: Domain): PartialRequest[] {
  return domain.targets.flatMap(target => {
    const verbs = verbsOfTarget(domain, target)
    const chosen = verbs.includes(verb) ? verb : verbs[0]
    return chosen === undefined ? [] : (complete(domain, principal, target, chosen) ?? [])
  })
}
