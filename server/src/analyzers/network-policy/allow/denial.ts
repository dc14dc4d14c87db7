/**
 * Finds the first requested connection that is denied, with the candidate edits that allow it or the reason why there
 * are none.
 */

import type { Request } from '../../../api/request.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { Denial, DeniedSide } from '../../candidate-edit.ts'
import type { ExplainContext } from '../../context.ts'
import { SIDES } from '../evaluate/selection.ts'
import { findUnknownEnds } from '../explain/unknown-ends.ts'
import { createEvaluatorForObjects, readNetworkPolicyObject } from '../policy-of.ts'
import { indexPolicyPlaces } from '../policy-places.ts'
import { formatRequestWithLabels, whySelectedEndIsUnknown } from './ask-with-labels.ts'
import {
  listCandidateEditsInLists,
  listCandidateEditsWithDns,
  listConnectionCandidateEdits,
  listCorrectingCandidateEdits,
  withDnsEdit,
} from './candidate-edits.ts'
import { editsPolicyWithDns, findMissingDns } from './missing-dns.ts'
import { listNeededConnections, type NeededConnection } from './needed.ts'
import { describeDenyingRule, whyRuleIsUnwritable } from './refusals.ts'
import { lacksLabels } from './selectors.ts'
import type { DenyingSide } from './sides.ts'
import { ENDS, findDenyingSides } from './sides.ts'
import type { EditContext } from './writer.ts'

export function findConnectionDenial(
  objects: readonly KubernetesObject[],
  context: ExplainContext,
  requests: readonly Request[],
): Denial | undefined {
  const { cluster } = context
  const evaluator = createEvaluatorForObjects(objects, context)
  const places = indexPolicyPlaces(objects, object => readNetworkPolicyObject(object, context))
  for (const needed of listNeededConnections(requests, cluster, places)) {
    // Skip a misspelled name: the answer already suggests the correction, and a typo must not open a whole namespace.
    if (findUnknownEnds(needed.request, needed, cluster).some(({ isMistake }) => isMistake)) continue
    const denial = findDenial(needed, { evaluator, cluster })
    if (denial)
      return {
        key: JSON.stringify(needed.request),
        requests: [needed.request],
        sides: findDenyingSides(needed, evaluator).map(toDeniedSide),
        ...denial,
      }
  }
  return undefined
}

/**
 * Collects the candidate edits for one connection, corrections first. Returns undefined if no side denies the
 * connection.
 */
function findDenial(
  needed: NeededConnection,
  context: EditContext,
): Pick<Denial, 'candidateEdits' | 'reason'> | undefined {
  const { evaluator } = context
  const sides = findDenyingSides(needed, evaluator)
  const refusal = describeDenyingRule(sides, ['Admin', 'NetworkPolicy']) ?? whySelectedEndIsUnknown(needed, evaluator)
  if (refusal !== undefined) return { candidateEdits: [], reason: refusal }
  if (sides.length === 0) return undefined
  const missingFact = whyRuleIsUnwritable(needed, sides)
  const dns = findMissingDns(needed, sides, context)
  const corrections = listCorrectingCandidateEdits(needed, sides, context, missingFact === undefined).map(
    candidateEdit =>
      dns && !editsPolicyWithDns(candidateEdit, dns, context)
        ? withDnsEdit(candidateEdit, dns, context)
        : candidateEdit,
  )
  if (missingFact !== undefined) return { candidateEdits: corrections, reason: missingFact }
  // Without the labels of a peer, there is no exact edit.
  const unlabeledSides = SIDES.filter(side => lacksLabels(needed[ENDS[side].selectedEnd]))
  const whyInexact = unlabeledSides.length > 0 ? formatRequestWithLabels(needed, unlabeledSides, evaluator) : undefined
  return {
    candidateEdits: [
      ...corrections,
      ...(dns ? listCandidateEditsWithDns(needed, sides, dns, context) : []),
      ...listConnectionCandidateEdits(needed, sides, context),
      ...listCandidateEditsInLists(needed, sides, context),
    ],
    reason: describeDenyingRule(sides, ['Baseline']) ?? whyInexact,
  }
}

const toDeniedSide = ({ side, selectedEnd, peer }: DenyingSide): DeniedSide => ({
  side,
  selectedEnd: selectedEnd.workload?.object,
  peer:
    peer.type === 'pod'
      ? { type: 'pod', workload: peer.workload?.object }
      : { type: 'address', hasIp: peer.ip !== undefined },
})
