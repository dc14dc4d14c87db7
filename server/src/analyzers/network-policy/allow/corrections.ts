/**
 * Plans edits that allow a connection by correcting a port or label that matches nothing, instead of adding a new port
 * or peer.
 */

import type { ConnectionChange, ConnectionEnd } from '../../../api/diff.ts'
import { listAnd } from '../../../base/wording.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { selectsLabels } from '../../../objects/selectors.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { isOnlyPort } from '../../shared/port-ranges.ts'
import { findRuleCorrections, haveEvidence, type RuleCorrection } from '../analysis/diagnosis/corrections.ts'
import { withoutTypo } from '../analysis/diagnosis/label-typo.ts'
import type { PolicySelectorMistake } from '../analysis/diagnosis/policy-selector.ts'
import { diagnosePolicySelector, formatEmptiedSelectors } from '../analysis/diagnosis/policy-selector.ts'
import { correctTypoFix, selectWorkloadFixes, spareSelectorsFixes } from '../analysis/diagnosis/selector-fixes.ts'
import { createContextOfEvaluator, type PolicyInCluster } from '../analysis/pod-policies.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import type { SideEdit } from './side-edits.ts'
import type { DenyingSide } from './sides.ts'
import type { EditContext } from './writer.ts'

interface SideCorrection extends SideEdit {
  /** 'Change "app: countre" to "app: counter" in NetworkPolicy shop/web' */
  title: string
  /** Why it is safe to replace the old value. */
  reason: string
  /** Checks whether the edit is allowed to close a connection, because no known pod uses the connection. */
  mayClose(change: ConnectionChange): boolean
}

/**
 * Finds a correction to a rule, or else to a policy's podSelector, after which one end's policies allow the connection.
 */
export function findSideCorrection(
  denyingSide: DenyingSide,
  { evaluator, cluster }: EditContext,
): SideCorrection | undefined {
  const context = createContextOfEvaluator(evaluator, cluster)
  const { side, selectedEnd: selectedPod } = denyingSide
  const selectingPolicies = evaluator
    .policies(side, selectedPod)
    .flatMap(({ indexed, selects }) => (selects === true ? indexed : []))
  const contextForPolicy = ({ policy, object }: IndexedPolicy) => ({ ...context, policy, object })
  for (const indexed of selectingPolicies) {
    const correction = correctRule(denyingSide, indexed, contextForPolicy(indexed))
    if (correction) return correction
  }
  for (const indexed of evaluator.index.inNamespace(selectedPod.namespace)) {
    const correction = selectingPolicies.includes(indexed)
      ? undefined
      : correctPolicySelector(denyingSide, indexed, contextForPolicy(indexed))
    if (correction) return correction
  }
  return undefined
}

/**
 * Corrects the first rule of the policy that only fails to match the connection because of evident mistakes in labels
 * or ports.
 */
function correctRule(
  denyingSide: DenyingSide,
  indexed: IndexedPolicy,
  context: PolicyInCluster,
): SideCorrection | undefined {
  const { side, selectedEnd: selectedPod, peer, ports } = denyingSide
  const ends = { otherEnd: peer, destination: side === 'egress' ? peer : selectedPod }
  const corrections = indexed.policy[side]
    .flatMap(rule => ports.map(port => findRuleCorrections(rule, { ...ends, port }, context)))
    .find(ruleCorrections => haveEvidence(ruleCorrections, ['warning', 'connection']))
  if (!corrections) return undefined
  const place = `NetworkPolicy ${indexed.title}`
  return {
    place,
    title: `Change ${listAnd(corrections.map(({ written, meant }) => `${written} to ${meant}`))} in ${place}`,
    reason: corrections.map(describeMistake).join('. '),
    edit: { object: indexed.object, changes: corrections.map(({ change }) => change) },
    mayClose: closedConnection =>
      isWithUnseenPods(closedConnection) ||
      corrections.some(correction => closesOnlyPort(closedConnection, correction)),
  }
}

const describeMistake = ({ part, written }: RuleCorrection): string =>
  'port' in part ? `Its pods have no ${written}` : `Nothing in these files has ${written}`

/** Checks whether an end of the connection is in no file, like the pods that only a misspelled label selects. */
const isWithUnseenPods = ({ from, to }: ConnectionChange): boolean => [from, to].some(isUnseen)

const isUnseen = ({ workloads = [], ranges = [], names = [] }: ConnectionEnd): boolean =>
  workloads.length + ranges.length + names.length === 0

/**
 * Checks whether only the replaced port closes. The diagnosis has shown that no destination of the rule serves this
 * port.
 */
const closesOnlyPort = ({ before }: ConnectionChange, { part }: RuleCorrection): boolean =>
  'port' in part && before.every(port => isOnlyPort(port, part.port))

/**
 * Corrects a podSelector that selects no pods. The policy then isolates the pods. If that closes a connection, the edit
 * is left to the quick fix of `check`.
 */
function correctPolicySelector(
  { selectedEnd, side }: DenyingSide,
  indexed: IndexedPolicy,
  context: PolicyInCluster,
): SideCorrection | undefined {
  const { policy, object, title } = indexed
  const mistake = policy[side].length > 0 ? diagnosePolicySelector(context) : undefined
  const fix = mistake && planSelectorFix(mistake, policy.podSelector, selectedEnd)
  if (!fix) return undefined
  const place = `NetworkPolicy ${title}`
  const where =
    mistake.type === 'added-label'
      ? `the kustomization of ${place}${formatEmptiedSelectors(mistake.addedBy, context)}`
      : place
  return {
    place,
    title: `${fix.title} in ${where}`,
    reason: 'It selects no pods in these files',
    edit: {
      object: (mistake.type === 'added-label' && mistake.addedBy.source?.object) || object,
      changes: fix.changes,
    },
    mayClose: isWithUnseenPods,
  }
}

/** Returns the quick fix for a mistake in a policy's podSelector, if the selector was intended for `pod`. */
function planSelectorFix(
  mistake: PolicySelectorMistake,
  selector: LabelSelector,
  pod: PodEndpoint,
): FixPlan | undefined {
  if (mistake.type === 'added-label') return spareSelectorsFixes(mistake.addedBy)[0]
  if (mistake.type !== 'pod-typo')
    return mistake.workload === pod.workload ? selectWorkloadFixes(selector, mistake.workload)[0] : undefined
  const isForPod = mistake.isCertain && selectsLabels(withoutTypo(selector, mistake.typo), pod.labels)
  return isForPod ? correctTypoFix(mistake.typo) : undefined
}
