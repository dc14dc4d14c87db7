/** Verifies the proposed edits for one denial. Each verification compares whole targets, so hopeless ones are skipped. */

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

/** The best edit for each title of a candidate edit. */
type EditsByTitle = Map<string, VerifiedEdit>

interface Removal {
  context: DenialContext
  /** The edit for the denials before this one. */
  earlier: VerifiedEdit
  search: Search
}

/** The edits without the denial, the best first. After an earlier edit, only the best one is needed. */
export function* removeDenial(context: DenialContext, earlier: VerifiedEdit, search: Search): Task<VerifiedEdit[]> {
  const removal = { context, earlier, search }
  const ofObjects = yield* verifyObjectEdits(removal)
  const ofValues = yield* verifyValuesEdits(removal, ofObjects)
  const edits = [...ofValues, ...ofObjects.values()].sort(compareEdits)
  return edits.filter((edit, index) => edit.preference !== 'new object' || !hasBetterKind(edit, edits.slice(0, index)))
}

/** A correction is not counted, so that adding next to it is still offered. */
const hasBetterKind = (proposal: Pick<Proposal, 'preference'>, edits: readonly VerifiedEdit[]): boolean =>
  edits.some(edit => edit.preference !== 'correction' && comparePreferences(edit, proposal) < 0)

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

/** The best edit with the title of a proposal. Only what can come first is tried in further places. */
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

/** Whether it is written into files, and opens no more than the edits before it. */
const isExact = (edit: VerifiedEdit, earlier: VerifiedEdit): boolean =>
  edit.printed === earlier.printed && countOpenings(edit.alsoOpens) <= countOpenings(earlier.alsoOpens)

const isUnbeatable = (edit: VerifiedEdit, earlier: VerifiedEdit): boolean =>
  edit.misfits === earlier.misfits &&
  (edit.preference !== 'unusual' || (isExact(edit, earlier) && edit.inBases === earlier.inBases))

/** An edit of values that opens too much is still offered, but loses its preference. */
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
 * A connection between a chart's own pods only goes into a list of further rules if the policy's template cannot take it. A list
 * of peers for the port is the place that the chart's author has made for it.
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
 * Compares a list with the same edit of the object, and a switch with the best edit of an object that exists. If there is
 * none, as in a downloaded chart, a list may only open what its title says.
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
