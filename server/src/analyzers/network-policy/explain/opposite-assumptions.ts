/**
 * Finds out whether a verdict depends on an assumption, by evaluating the connection again with the opposite
 * assumption.
 */

import { listAnd } from '../../../base/wording.ts'
import { allHold, type Condition, formatConditions, hasConditions } from '../../contract/truth.ts'
import { isDoubt } from '../evaluate/doubts.ts'
import type { EvaluatedConnection } from './outcome.ts'
import type { SideResult } from './results.ts'
import { findClosestNetworkRule } from './trace/closest-rule.ts'

/** An evaluation, with the reasons why its verdict is uncertain. */
export interface DoubtedConnection {
  evaluated: EvaluatedConnection
  /** Empty if the verdict stands. `on` follows "depends on", and `holdsIf` is the case that is shown. */
  doubts: { on: string; holdsIf: string }[]
  notes: string[]
}

/**
 * Compares an evaluation with one in which the assumptions about its ends are unknown facts. If only the first is
 * definite, it is still the one to explain, because the assumed case is the likelier one.
 */
export function doubtAssumptions(
  evaluated: EvaluatedConnection,
  evaluateDoubted: () => EvaluatedConnection,
): DoubtedConnection {
  const unchanged = { evaluated, doubts: [], notes: [] }
  const { allowed } = evaluated.outcome
  if (allowed === 'depends') return unchanged
  const doubted = evaluateDoubted()
  // Without a port in the request, the verdict can stay while some ports become uncertain.
  if (doubted.outcome.allowed !== 'depends')
    return doubted.ports && allowed ? { ...unchanged, evaluated: doubted } : unchanged
  const sides = [doubted.egress, doubted.ingress].filter(({ verdict }) => verdict === 'depends')
  const denyingSide = sides.find(({ likely }) => likely === 'denied')
  const conditions =
    denyingSide?.conditions ??
    sides.flatMap(side => findNearPeerConditions(evaluated[side.side], side) ?? side.conditions)
  const doubts = sides.flatMap(side => side.conditions).filter(isDoubt)
  const isOpposite = allowed === (denyingSide !== undefined)
  const assumed = listAnd([...new Set(doubts.map(doubt => doubt.assumed))]) || 'the files are complete'
  const holdsIf = isOpposite ? assumed : formatConditions(conditions)
  const ports = doubted.ports ? ` on ${doubted.ports.words}` : ''
  return {
    evaluated: withoutAssumptionNotes(evaluated),
    doubts: doubted.outcome.dependsOn.map(on => ({ on, holdsIf })),
    notes: [
      ...(isOpposite ? [`It is ${allowed ? 'denied' : 'allowed'}${ports} if ${formatConditions(conditions)}`] : []),
      ...new Set(doubts.map(({ advice }) => advice)),
    ],
  }
}

/**
 * Returns the conditions under which the peer that the answer calls the near miss allows the connection. The evaluator
 * only knows those of the first peer that may match, which is usually meant for another namespace.
 */
function findNearPeerConditions(assumed: SideResult, doubted: SideResult): readonly Condition[] | undefined {
  if (assumed.verdict !== 'denied' || doubted.why !== 'policies' || doubted.ruling) return undefined
  const closest = findClosestNetworkRule(assumed)
  if (!closest?.nearPeer) return undefined
  const policy = doubted.policies.find(({ indexed }) => indexed === closest.policy.indexed)
  const evaluation = policy?.rules.find(({ rule }) => rule === closest.evaluation.rule)
  const peer = evaluation?.peers.find(({ peer }) => peer === closest.nearPeer?.peer)
  if (!policy || !evaluation || !peer) return undefined
  const allows = allHold([policy.selects, peer.matches, evaluation.rule.when ?? true, evaluation.portMatches])
  // The answer names what it depends on, such as a script that sets a label, and the advice must be about the same facts.
  const listFacts = (conditions: readonly Condition[]) => [...new Set(conditions.map(({ on }) => on))].join()
  return hasConditions(allows) && listFacts(allows) === listFacts(doubted.conditions) ? allows : undefined
}

/** These assumptions are conditions of an uncertain answer, so it does not also state them. */
const REPLACED: readonly string[] = ['ipBlock-pod-ip', 'service-ip', 'public-address']

const withoutAssumptionNotes = (evaluated: EvaluatedConnection): EvaluatedConnection => ({
  ...evaluated,
  outcome: { ...evaluated.outcome, assumes: evaluated.outcome.assumes.filter(name => !REPLACED.includes(name)) },
})
