/**
 * Offers the edits of `allow` as a quick fix. A fix can only change the checked policy, and add new policies after it.
 */

import { isSameObject } from '../../../../objects/object.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import type { NewObject } from '../../../contract/candidate-edit.ts'
import { formatCandidateEditTitle } from '../../allow/candidate-edits.ts'
import { listSideEdits, type SideEdit } from '../../allow/side-edits.ts'
import { ENDS } from '../../allow/sides.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import type { TrafficSide } from '../../evaluate/selection.ts'
import { type BlockedConnection, type BlockingSide, toCautiousEndpoint } from './denials.ts'

/**
 * Plans the fix for a connection that is reported for `denial`. If the other end also denies it and cannot be changed from
 * here, the title says so. It is not preferred: the author of the policy decides what it allows.
 */
export function planAllowFixes(connection: BlockedConnection, denial: BlockingSide, context: PolicyContext): FixPlan[] {
  const { from, to, port, denials } = connection
  // A selector cannot single out a workload that has no labels.
  if (from.labels.size === 0 || to.labels.size === 0) return []
  const editsOfAllEnds = denials.flatMap(({ side }) => findSideEdit(connection, side, context) ?? [])
  const canFixAllSides = denials.length === 1 || from.namespace === to.namespace
  const edits = canFixAllSides ? editsOfAllEnds : [findSideEdit(connection, denial.side, context) ?? []].flat()
  const ends = { from: toCautiousEndpoint(from, context), to: toCautiousEndpoint(to, context), ports: [port] }
  const newPolicies = listNewPolicies(edits).map(newPolicy => placeLikePolicy(newPolicy, context))
  return [
    {
      title: `${formatCandidateEditTitle(ends, edits)}${canFixAllSides ? '' : ` (only ${denial.side})`}`,
      changes: edits.flatMap(({ edit }) => ('changes' in edit ? edit.changes : [])),
      ...(newPolicies.length > 0 && { beside: newPolicies }),
    },
  ]
}

/** Finds the shortest edit for one end that opens nothing else, and changes no other object than the checked policy. */
function findSideEdit(connection: BlockedConnection, side: TrafficSide, context: PolicyContext): SideEdit | undefined {
  const selectedEnd = toCautiousEndpoint(connection[ENDS[side].selectedEnd], context)
  const peer = toCautiousEndpoint(connection[ENDS[side].peer], context)
  const ports = [connection.port]
  const denying = {
    side,
    selectedEnd,
    peer,
    ports,
    denials: [],
    isPeerNamespaceGiven: true,
    mayDifferInNamespace: false,
  }
  return listSideEdits(denying, context).find(
    ({ edit, reusesPeer }) => !reusesPeer && ('values' in edit || isSameObject(edit.object, context.object)),
  )
}

const listNewPolicies = (edits: readonly SideEdit[]): NewObject[] =>
  edits.flatMap(({ edit }) => ('values' in edit ? edit.values : []))

/** Leaves out the namespace if the checked policy names none, so that both are applied to the same one. */
const placeLikePolicy = (newPolicy: NewObject, { policy }: PolicyContext): NewObject =>
  policy.metadata.namespace ? newPolicy : { ...newPolicy, metadata: { name: newPolicy.metadata.name } }
