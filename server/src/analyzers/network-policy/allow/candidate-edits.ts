/**
 * Combines the edits for the sides (egress, ingress) that deny a connection into candidate edits, and formats their
 * titles.
 */

import type { ConnectionChange } from '../../../api/diff.ts'
import { listAnd } from '../../../base/wording.ts'
import type { CandidateEdit } from '../../candidate-edit.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { writeDnsLookupRules } from './cilium-writer.ts'
import { findSideCorrection } from './corrections.ts'
import { findListedPeerEdit } from './listed-peers.ts'
import { formatNeededPort, type NeededConnection } from './needed.ts'
import { lacksLabels } from './selectors.ts'
import { listSideEdits, type SideEdit } from './side-edits.ts'
import type { DenyingSide } from './sides.ts'
import type { EditContext } from './writer.ts'

/**
 * Lists candidate edits that correct a mistake, such as a label typo, on at least one side. A side without a mistake
 * needs an addition instead, so the result is then empty unless `canAdd` is set.
 */
export function listCorrectingCandidateEdits(
  needed: NeededConnection,
  sides: readonly DenyingSide[],
  context: EditContext,
  canAdd: boolean,
): CandidateEdit[] {
  const correctionsOfSides = sides.map(side => findSideCorrection(side, context))
  const corrections = correctionsOfSides.flatMap(correction => correction ?? [])
  const otherSides = sides.filter((_, index) => !correctionsOfSides[index])
  if (corrections.length === 0 || (otherSides.length > 0 && !canAdd)) return []
  const additions =
    otherSides.length > 0
      ? joinSides(
          needed,
          otherSides.map(side => listExactEdits(side, context)),
        )
      : [undefined]
  return additions.map(addition => ({
    title: [...corrections.flatMap(({ title, reason }) => [title, reason]), ...(addition ? [addition.title] : [])].join(
      '. ',
    ),
    edits: [...corrections.map(({ edit }) => edit), ...(addition?.edits ?? [])],
    correction: { mayClose: change => 'side' in change && corrections.some(({ mayClose }) => mayClose(change)) },
  }))
}

const listExactEdits = (side: DenyingSide, context: EditContext): SideEdit[] =>
  listSideEdits(side, context).filter(({ reusesPeer }) => !reusesPeer)

/**
 * Returns at most one candidate edit that adds the peer to an existing peer list. A side without such a list gets its
 * shortest exact edit.
 */
export function listCandidateEditsInLists(
  needed: NeededConnection,
  sides: readonly DenyingSide[],
  context: EditContext,
): CandidateEdit[] {
  const entries = sides.map(side => findListedPeerEdit(side, context))
  if (entries.every(entry => entry === undefined)) return []
  const editsOfSides = sides.map((side, index) => [entries[index] ?? listExactEdits(side, context)].flat())
  return joinSides(needed, editsOfSides).slice(0, 1)
}

/** Lists the candidate edits that allow the connection by adding a port, peer, rule or policy on each denying side. */
export function listConnectionCandidateEdits(
  needed: NeededConnection,
  sides: readonly DenyingSide[],
  context: EditContext,
): CandidateEdit[] {
  if (sides.some(({ peer }) => lacksLabels(peer))) return usualCandidateEdits(needed, sides, context)
  const editsOfSides = sides.map(side => listSideEdits(side, context))
  const narrowCandidateEdits = joinSides(needed, editsOfSides)
  // A dns rule opens more than the request, but no narrower edit works. So the edits are offered both with and without
  // `isUsual`.
  if (context.evaluator.index.isCilium && sides.some(side => writeDnsLookupRules(side, context).length > 0))
    return [...usualCandidateEdits(needed, sides, context), ...narrowCandidateEdits]
  return narrowCandidateEdits
}

/** Lists candidate edits that also allow DNS. The DNS rule goes next to the new egress rule, if there is one. */
export function listCandidateEditsWithDns(
  needed: NeededConnection,
  sides: readonly DenyingSide[],
  dns: DenyingSide,
  context: EditContext,
): CandidateEdit[] {
  if (!sides.some(({ side }) => side === 'egress'))
    return usualCandidateEdits(needed, sides, context).map(candidateEdit => withDnsEdit(candidateEdit, dns, context))
  const sidesWithDns = sides.map(side => ({ ...side, addsDns: side.side === 'egress' }))
  return usualCandidateEdits(needed, sidesWithDns, context).map(candidateEdit => ({
    ...candidateEdit,
    title: `${candidateEdit.title}. Also allow DNS for ${dns.selectedEnd.title}`,
    isConnectionStated: onlyOpensDns,
  }))
}

/** Adds a separate edit for DNS to a candidate edit. */
export function withDnsEdit(candidateEdit: CandidateEdit, dns: DenyingSide, context: EditContext): CandidateEdit {
  const dnsEdits = listExactEdits(dns, context).slice(0, 1)
  return {
    ...candidateEdit,
    title: `${candidateEdit.title}. Also allow DNS for ${dns.selectedEnd.title} in ${formatPlaces(dnsEdits)}`,
    edits: [...candidateEdit.edits, ...dnsEdits.map(({ edit }) => edit)],
    isConnectionStated: onlyOpensDns,
  }
}

const onlyOpensDns = ({ side, before, after, workload }: ConnectionChange): boolean =>
  side === 'egress' && !workload && before.length === 0 && after.every(({ first, last }) => first === 53 && last === 53)

/**
 * Lists candidate edits marked `isUsual`. These are not ranked by how much they open, so none may open more than its
 * title says.
 */
function usualCandidateEdits(
  needed: NeededConnection,
  sides: readonly DenyingSide[],
  context: EditContext,
): CandidateEdit[] {
  const editsOfSides = sides.map(side => listExactEdits(side, context))
  return joinSides(needed, editsOfSides).map(candidateEdit => ({ ...candidateEdit, isUsual: true }))
}

/**
 * Zips the sides' edit lists, each ordered from the shortest edit to a new policy, into candidate edits. A shorter list
 * repeats its last edit.
 */
function joinSides(needed: NeededConnection, editsOfSides: readonly SideEdit[][]): CandidateEdit[] {
  const length = Math.max(...editsOfSides.map(edits => edits.length))
  return Array.from({ length }, (_, rank) => {
    const chosenEdits = editsOfSides.flatMap(edits => edits[rank] ?? edits.slice(-1))
    return { title: formatCandidateEditTitle(needed, chosenEdits), edits: chosenEdits.map(({ edit }) => edit) }
  })
}

export function formatCandidateEditTitle(
  { from, to, ports }: Pick<NeededConnection, 'from' | 'to' | 'ports'>,
  edits: readonly SideEdit[],
): string {
  const connection = `${listAnd(ports.map(formatNeededPort))} from ${formatEnd(from)} to ${formatEnd(to)}`
  const unlabeled = [from, to].find(lacksLabels)
  const note = unlabeled ? ` (no file shows the labels of ${unlabeled.title})` : ''
  return `Allow ${connection} in ${formatPlaces(edits)}${note}`
}

const formatEnd = (end: Endpoint): string =>
  end.type === 'pod' && lacksLabels(end) ? `all pods of namespace ${end.namespace}` : end.title

function formatPlaces(edits: readonly SideEdit[]): string {
  const places = [...new Set(edits.map(({ place }) => place))]
  const newKinds = edits.flatMap(({ edit }) => ('values' in edit ? edit.values.map(({ kind }) => `${kind}`) : []))
  const [firstKind, secondKind] = newKinds
  if (firstKind !== undefined && firstKind === secondKind) return `two new ${firstKind.replace(/y$/, 'ies')}`
  return listAnd(places)
}
