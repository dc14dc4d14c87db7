/** Builds the branch of a trace for Istio's check. */

import { moveToFront } from '../../../../base/move-to-front.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import type { Path } from '../../../../yaml/path.ts'
import { atEntry, atValue, type Place } from '../../../../yaml/path.ts'
import { type StepDraft, truthToStepResult } from '../../../contract/explanation.ts'
import { formatConditions, hasConditions } from '../../../contract/truth.ts'
import type { MeshPolicyResult } from '../../evaluate/istio/authorize.ts'
import type { MeshReading, MeshResult } from '../../evaluate/istio/check.ts'
import type { MeshRuleResult } from '../../evaluate/istio/match.ts'
import type { MeshPolicy } from '../../model/istio/read.ts'
import { VERDICT_RESULTS } from '../results.ts'
import {
  describeMeshCause,
  describeMeshMismatch,
  findClosestMeshRule,
  formatMeshRule,
  isMeshNearMiss,
  MESH_EFFECTS,
} from './words.ts'

/** The policy that the reason names. */
export function findDecidingMeshPolicy({ shown }: MeshResult): MeshPolicy | undefined {
  return (shown.cause.type === 'no-rule' && findClosestMeshRule(shown)?.policy) || shown.cause.policy
}

const SUMMARIES: Readonly<Record<MeshReading['cause']['type'], string>> = {
  'no-proxy': 'the pod is outside the mesh',
  bypassed: 'the port bypasses the sidecar',
  open: 'no policy denies it',
  strict: 'requires mTLS',
  'no-rule': 'no rule allows it',
  unread: 'a policy cannot be read',
  waypoint: 'a waypoint or gateway decides',
  'behind-waypoint': "the pod sees its waypoint's identity",
  rule: 'a rule matches',
}

export function buildMeshStep(result: MeshResult, fallback: KubernetesObject): StepDraft {
  const { verdict, shown, to } = result
  const deciding = findDecidingMeshPolicy(result)
  const evaluated = moveToFront(shown.policies, ({ policy }) => policy === deciding)
  const isEvaluated = !deciding || evaluated[0]?.policy === deciding
  const steps = [
    ...(isEvaluated ? [] : [buildPolicyHead(deciding, result, VERDICT_RESULTS[verdict], SUMMARIES[shown.cause.type])]),
    ...evaluated.map(policy => buildPolicyStep(policy, result)),
  ]
  const place = to.workload
    ? { object: to.workload.object, at: atEntry([...to.workload.podPath, 'labels']) }
    : { object: fallback, at: atValue(fallback.path) }
  const { object = place.object, at = place.at } = steps[0] ?? {}
  return {
    role: steps.length > 0 ? 'group' : 'rule',
    label: formatBranch(result),
    result: VERDICT_RESULTS[verdict],
    reason: verdict === 'depends' && shown.likely ? `may be ${shown.likely}` : SUMMARIES[shown.cause.type],
    object,
    at,
    ...(verdict === 'denied' && { cause: describeMeshCause(result) }),
    ...(steps.length > 0 && { steps }),
  }
}

const formatBranch = ({ to }: MeshResult): string => `Istio at ${to.title}`

const buildPolicyHead = (
  policy: MeshPolicy,
  mesh: MeshResult,
  result: StepDraft['result'],
  reason: string,
): StepDraft => ({
  role: 'policy',
  subject: formatBranch(mesh),
  label: policy.title,
  result,
  reason,
  object: policy.object,
  at: atEntry(findPolicyPath(policy, mesh)),
})

/** The part of a policy that decides, if no rule does. */
export function findPolicyPath({ object, modes, rules }: MeshPolicy, { shown }: MeshResult): Path {
  const port = String(shown.connection.port)
  const spec = [...object.path, 'spec']
  if ((modes.get(port) ?? 'UNSET') !== 'UNSET') return [...spec, 'portLevelMtls', port]
  if (modes.get('') !== 'UNSET') return [...spec, 'mtls', 'mode']
  return rules.length > 0 ? [...spec, 'rules'] : spec
}

function buildPolicyStep({ policy, selects, rules }: MeshPolicyResult, mesh: MeshResult): StepDraft {
  if (policy.unreadPart) return buildPolicyHead(policy, mesh, 'depends', `has ${policy.unreadPart}`)
  const steps = rules.map(rule => buildRuleStep(rule, policy, mesh))
  const best = steps.find(({ result }) => result === 'match') ?? steps.find(({ result }) => result === 'depends')
  const failure = rules.length > 0 ? 'no rule matches' : 'has no rules'
  const reason = best ? `${best.label} ${best.result === 'match' ? MESH_EFFECTS[policy.action] : 'may match'}` : failure
  const head = hasConditions(selects)
    ? buildPolicyHead(policy, mesh, 'depends', `if ${formatConditions(selects)}, ${reason}`)
    : buildPolicyHead(policy, mesh, best?.result ?? 'no-match', reason)
  return { ...head, ...(steps.length > 0 && { steps }) }
}

function buildRuleStep(result: MeshRuleResult, policy: MeshPolicy, { shown }: MeshResult): StepDraft {
  const { rule, matches, failures, skippedFor } = result
  const step = { role: 'rule' as const, label: formatMeshRule(result), result: truthToStepResult(matches) }
  const effect = MESH_EFFECTS[policy.action] ?? ''
  if (matches === false) {
    const reason = describeMeshMismatch(result, policy, shown)
    const isNear = shown.cause.type === 'no-rule' && policy.action === 'ALLOW' && isMeshNearMiss(result)
    const isClosest = isNear && findClosestMeshRule(shown)?.result === result
    const at = atEntry((skippedFor ?? failures[0] ?? rule).path)
    if (!isNear) return { ...step, reason, at }
    return {
      ...step,
      reason: `${reason} (near miss)`,
      brief: reason,
      at,
      near: true,
      ...(isClosest && { decides: true }),
    }
  }
  const at: Place = atEntry(rule.path)
  // A DENY rule wins.
  if (policy.action === 'ALLOW' && shown.verdict === 'denied')
    return { ...step, result: 'not-reached', reason: 'would allow it', at }
  const reason = hasConditions(matches) ? `${effect} if ${formatConditions(matches)}` : effect
  return { ...step, reason, brief: reason, at, ...(matches === true && policy.action === 'DENY' && { denies: true }) }
}
