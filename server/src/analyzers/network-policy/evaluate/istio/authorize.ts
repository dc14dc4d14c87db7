/** Decides a connection whose proxies are known: first mTLS, then the actions CUSTOM, DENY and ALLOW. */

import { allHold, type Condition, hasConditions, holdsOnlyIf, type Truth } from '../../../contract/truth.ts'
import type { MeshPolicy } from '../../model/istio/read.ts'
import type { Verdict } from '../decision.ts'
import { type MeshConnection, type MeshRuleResult, matchMeshRule } from './match.ts'
import { type AppliedPolicy, describeUnreadPolicy } from './policies.ts'

export interface MeshPolicyResult extends AppliedPolicy {
  rules: MeshRuleResult[]
}

export type MeshCause =
  /** No proxy sees the connection, or no policy is against it. */
  | { type: 'no-proxy' | 'bypassed' | 'open'; policy?: undefined }
  | { type: 'strict' | 'no-rule' | 'unread' | 'waypoint' | 'behind-waypoint'; policy: MeshPolicy }
  | { type: 'rule'; policy: MeshPolicy; result: MeshRuleResult }

export interface Authorization {
  verdict: Verdict
  /** The verdict if `conditions` hold. Undefined if a policy that is not evaluated decides. */
  likely: 'allowed' | 'denied' | undefined
  conditions: readonly Condition[]
  cause: MeshCause
  policies: MeshPolicyResult[]
}

type Decision = Omit<Authorization, 'policies'>

export const decideAs = (likely: 'allowed' | 'denied', cause: MeshCause, holds: Truth = true): Decision => ({
  verdict: hasConditions(holds) ? 'depends' : likely,
  likely,
  conditions: hasConditions(holds) ? holds : [],
  cause,
})

export const leaveOpen = (cause: MeshCause, on: string): Decision => ({
  verdict: 'depends',
  likely: undefined,
  conditions: holdsOnlyIf(on, ''),
  cause,
})

export function applyAuthorizations(applied: readonly AppliedPolicy[], connection: MeshConnection): Authorization {
  const policies = applied
    .filter(({ policy }) => policy.action !== 'CUSTOM' || !connection.isZtunnel)
    .map(({ policy, selects }) => ({
      policy,
      selects,
      rules: policy.unreadPart ? [] : policy.rules.map(rule => matchMeshRule(rule, policy, connection)),
    }))
  const withAction = (action: string) => policies.filter(({ policy }) => policy.action === action)
  const byAllow = decideByAllow(withAction('ALLOW'))
  const objections = [...withAction('DENY'), ...withAction('CUSTOM')].flatMap(listObjections)
  const decisions = [...objections, byAllow]
  const decision =
    decisions.find(({ verdict }) => verdict === 'denied') ?? decisions.find(({ verdict }) => verdict === 'depends')
  return { ...(decision ?? byAllow), policies }
}

const leaveToUnread = (policy: MeshPolicy): Decision =>
  leaveOpen({ type: 'unread', policy }, describeUnreadPolicy(policy))

function listObjections({ policy, selects, rules }: MeshPolicyResult): Decision[] {
  if (policy.unreadPart) return [leaveToUnread(policy)]
  return rules
    .filter(({ matches }) => matches !== false)
    .map(result =>
      policy.action === 'DENY'
        ? decideAs('denied', { type: 'rule', policy, result }, allHold([selects, result.matches]))
        : leaveOpen({ type: 'rule', policy, result }, `the external authorizer of ${policy.title}`),
    )
}

function decideByAllow(policies: readonly MeshPolicyResult[]): Decision {
  const allowing = policies.flatMap(({ policy, selects, rules }) =>
    rules
      .filter(({ matches }) => matches !== false)
      .map(result => decideAs('allowed', { type: 'rule', policy, result }, allHold([selects, result.matches]))),
  )
  const certain = allowing.find(({ verdict }) => verdict === 'allowed')
  if (certain) return certain
  const restricting = policies.filter(({ rules }) => !rules.some(({ matches }) => matches === true))
  const isolating = restricting.find(({ selects }) => selects === true) ?? restricting[0]
  if (!isolating) return decideAs('allowed', allowing[0]?.cause ?? { type: 'open' })
  const unread = policies.find(({ policy }) => policy.unreadPart)
  if (unread) return leaveToUnread(unread.policy)
  return allowing[0] ?? decideAs('denied', { type: 'no-rule', policy: isolating.policy }, isolating.selects)
}
