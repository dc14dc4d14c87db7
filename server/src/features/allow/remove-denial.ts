/**
 * Verifies the proposed edits for one denial. Verification diffs whole targets and is expensive, so proposals that
 * cannot win are skipped.
 */

import type { Task } from '../../base/task.ts'
import {
  comparePreferences,
  type DenialContext,
  hasOnlyNewObjects,
  type Proposal,
  proposeObjectEdits,
  proposeValuesEdits,
} from './proposed-edit.ts'
import { compareEdits, countOpenings, isSweeping, opensMoreThan } from './rank.ts'
import type { ValuesCandidateEdit } from './values.ts'
import { findUnstatedEffects, type Search, type VerifiedEdit, verifyEdit } from './verified-edit.ts'

/** The best verified edit per candidate edit title. */
type EditsByTitle = Map<string, VerifiedEdit>

interface Removal {
  context: DenialContext
  /** The accumulated edit for the previous denials. */
  earlier: VerifiedEdit
  search: Search
}

/**
 * Returns the verified edits that remove a denial, best first. For denials after the first, only the best edit is
 * needed, so the search stops early.
 */
export function* removeDenial(context: DenialContext, earlier: VerifiedEdit, search: Search): Task<VerifiedEdit[]> {
  const removal = { context, earlier, search }
  const ofObjects = yield* verifyObjectEdits(removal)
  const ofValues = yield* verifyValuesEdits(removal, ofObjects)
  const edits = [...ofValues, ...ofObjects.values()].sort(compareEdits)
  return edits.filter((edit, index) => edit.preference !== 'new object' || !hasBetterKind(edit, edits.slice(0, index)))
}

/**
 * Checks whether any edit has a better preference than the proposal. Corrections do not count, so that an additive edit
 * is still offered as an alternative.
 */
const hasBetterKind = (proposal: Pick<Proposal, 'preference'>, edits: readonly VerifiedEdit[]): boolean =>
  edits.some(edit => edit.preference !== 'correction' && comparePreferences(edit, proposal) < 0)

/** Verifies the proposals that edit or add objects directly, in order of preference. */
function* verifyObjectEdits(removal: Removal): Task<EditsByTitle> {
  const { context, earlier, search } = removal
  const byTitle: EditsByTitle = new Map()
  for (const proposal of proposeObjectEdits(context, earlier, search.options.exact ?? false)) {
    const verified = [...byTitle.values()]
    if (earlier !== search.start && verified.some(edit => isUnbeatable(edit, earlier))) break
    if (proposal.preference === 'new object' && hasBetterKind(proposal, verified)) continue
    const best = yield* verifyPlaces(proposal, byTitle, removal)
    if (best) byTitle.set(proposal.candidateEdit.title, best)
  }
  return byTitle
}

/**
 * Verifies a proposal's placements, and returns the best edit with the proposal's title. Further placements are only
 * tried while the proposal can still rank first.
 */
function* verifyPlaces(proposal: Proposal, byTitle: EditsByTitle, removal: Removal): Task<VerifiedEdit | undefined> {
  const { context, earlier, search } = removal
  const fits = ({ misfits }: VerifiedEdit) => misfits === earlier.misfits
  const alternatives = [...byTitle.values()].filter(edit => edit.preference !== 'correction' && fits(edit))
  const hasExactAlternative = proposal.preference === 'unusual' && alternatives.some(edit => isExact(edit, earlier))
  const isGoodEnough = (edit: VerifiedEdit) =>
    hasBetterKind(proposal, alternatives) || edit.preference === 'object at fault' || isExact(edit, earlier)
  let best = byTitle.get(proposal.candidateEdit.title)
  for (const proposed of proposal.edits()) {
    if (best && fits(best) && isGoodEnough(best)) break
    // Objects are only printed if no file is a good place for them.
    if (proposed.printed !== earlier.printed && ((best && fits(best)) || hasExactAlternative)) break
    const verified = yield* verifyEdit(proposed, context, search)
    if (verified && (!best || compareEdits(verified, best) < 0)) best = verified
  }
  return best
}

/** Checks whether an edit is fully written to files and has no more side effects than the earlier edit. */
const isExact = (edit: VerifiedEdit, earlier: VerifiedEdit): boolean =>
  edit.printed === earlier.printed && countOpenings(edit.alsoOpens) <= countOpenings(earlier.alsoOpens)

const isUnbeatable = (edit: VerifiedEdit, earlier: VerifiedEdit): boolean =>
  edit.misfits === earlier.misfits &&
  (edit.preference !== 'unusual' || (isExact(edit, earlier) && edit.inBases === earlier.inBases))

/**
 * Verifies the proposals that edit chart values. An edit that grants too much is still offered, but is demoted to
 * "unusual".
 */
function* verifyValuesEdits(removal: Removal, ofObjects: EditsByTitle): Task<VerifiedEdit[]> {
  const { context, earlier, search } = removal
  const byTitle: EditsByTitle = new Map()
  for (const proposal of yield* proposeValuesEdits(context, earlier, search.options.exact ?? false, search.omissions)) {
    if (earlier !== search.start && [...byTitle.values()].some(edit => isUnbeatable(edit, earlier))) break
    const verified = yield* verifyPlaces(proposal, byTitle, removal)
    if (!verified) continue
    const isTooWide = opensTooMuch(verified, proposal, ofObjects, context)
    const preference = isTooWide ? 'unusual' : verified.preference
    const misfits = verified.misfits + Number(belongsInTemplate(proposal, ofObjects, context))
    byTitle.set(proposal.candidateEdit.title, { ...verified, preference, misfits })
  }
  return [...byTitle.values()]
}

/**
 * Checks whether a values edit should be a template edit instead. A connection between a chart's own pods only goes
 * into a list of extra rules if the policy's template cannot be edited. A per-port peer list is exempt, because the
 * chart's author provided it for this purpose.
 */
function belongsInTemplate(
  proposal: Proposal & ValuesCandidateEdit,
  ofObjects: EditsByTitle,
  { denial }: DenialContext,
): boolean {
  const { preference, ofObject, isPeerList } = proposal
  if (!denial.sides || preference !== 'list for users' || isPeerList) return false
  return ofObject !== undefined && ofObjects.has(ofObject.title)
}

/**
 * Checks whether a values edit grants more than necessary. A list edit is compared with the equivalent object edit, and
 * a toggle with the best edit of an existing object. If there is no equivalent edit, as in a downloaded chart, a list
 * edit must have no effects beyond its title.
 */
function opensTooMuch(
  edit: VerifiedEdit,
  { ofObject }: ValuesCandidateEdit,
  ofObjects: EditsByTitle,
  context: DenialContext,
): boolean {
  const { requests } = context.denial
  if (ofObject) {
    const sameEdit = ofObjects.get(ofObject.title)
    return sameEdit ? opensMoreThan(edit, sameEdit, requests) : countOpenings(findUnstatedEffects(edit)) > 0
  }
  const [bestChange] = [...ofObjects.values()]
    .filter(({ candidateEdits }) => !candidateEdits.slice(-1).every(hasOnlyNewObjects))
    .sort(compareEdits)
  return isSweeping(edit) || (bestChange !== undefined && opensMoreThan(edit, bestChange, requests))
}
