/** The ways to remove a denial, each as the files that it would leave. */

import type { CandidateEdit, Denial } from '../../analyzers/candidate-edit.ts'
import type { Request } from '../../api/request.ts'
import type { Task } from '../../base/task.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { fileOfText } from '../../workspace/source-file.ts'
import { listPolicyKinds } from '../../workspace/target-selection/contents.ts'
import { createPrintableDocument, printDocument } from '../../yaml/print.ts'
import { applyFileEdits } from './file-edit.ts'
import { findPlacements, type Placement } from './files.ts'
import { addsCallerToChart, isInternalToChart, widensNewClusterRole } from './fit.ts'
import { withoutUnknownValues } from './new-objects.ts'
import { type AskedCluster, findQuestionAnalyzer, type Question } from './question.ts'
import { proposeValues, type ValuesCandidateEdit } from './values.ts'

/** What an edit does, in the order in which a maintainer would consider it. See `compareEdits`. */
export const PREFERENCES = [
  'correction',
  'switch',
  'list',
  'object at fault',
  'list for users',
  'new object',
  'unusual',
] as const

export type Preference = (typeof PREFERENCES)[number]

/** The files after some candidate edits. Nothing has shown yet that they allow anything. */
export interface ProposedEdit {
  snapshot: Snapshot
  /** The new text of each edited file. */
  texts: ReadonlyMap<string, string>
  /** The documents that have no place in the files, and count as applied. */
  printed: readonly string[]
  candidateEdits: readonly CandidateEdit[]
  /** The users or sources of the requests that the candidate edits are for. */
  senders: readonly string[]
  /** That of the last candidate edit. */
  preference: Preference
  /** How many candidate edits put one installation's caller into a chart, or change one overlay for a fault in the base. */
  misfits: number
  /** How many candidate edits are written in a base, where an overlay would be better. */
  inBases: number
  /** About how many it adds. */
  lines: number
}

/** A denial, and where it was found. */
export interface DenialContext {
  denial: Denial
  cluster: AskedCluster
  question: Question
}

/** One candidate edit, and each place where it can be written. */
export interface Proposal {
  candidateEdit: CandidateEdit
  preference: Preference
  /** The best place comes first. Each edit is only made when it is needed. */
  edits(): Iterable<ProposedEdit>
}

/** The candidate edits as changes of objects, the preferred one first. They are made on top of the `earlier` edit. */
export function proposeObjectEdits(context: DenialContext, earlier: ProposedEdit, isExact: boolean): Proposal[] {
  const { denial, cluster } = context
  const candidateEdits = listCandidateEdits(denial, isExact).filter(
    candidateEdit => !widensNewClusterRole(candidateEdit, denial, earlier.candidateEdits),
  )
  const proposals = candidateEdits.map((candidateEdit): Proposal => {
    const preference = isExact ? 'unusual' : preferenceOfCandidateEdit(candidateEdit)
    const start = withCandidateEdit(earlier, candidateEdit, preference, denial)
    const isMisfit = ({ edits, missesOtherOverlays }: Placement) =>
      (missesOtherOverlays === true && !isExact) ||
      (edits.some(({ uri }) => earlier.snapshot.project().charts.isOfChart(resolvePath(uri))) &&
        addsCallerToChart(candidateEdit, denial, earlier.snapshot))
    function* edits() {
      const placements = cluster.hasPlace ? findPlacements(candidateEdit.edits, earlier.snapshot, cluster) : []
      for (const placement of placements)
        yield { ...withFileEdits(start, placement), misfits: start.misfits + Number(isMisfit(placement)) }
      if (hasOnlyNewObjects(candidateEdit)) yield withPrintedObjects(start, candidateEdit)
    }
    return { candidateEdit, preference, edits }
  })
  return proposals.sort(comparePreferences)
}

/** The candidate edits that the values of a chart can express, and its switches. */
export function* proposeValuesEdits(
  { denial, question }: DenialContext,
  earlier: ProposedEdit,
  isExact: boolean,
  omissions: Set<string>,
): Task<(Proposal & ValuesCandidateEdit)[]> {
  const { id } = findQuestionAnalyzer(question)
  const candidateEdits = listCandidateEdits(denial, isExact).filter(({ correction }) => !correction)
  const inValues = yield* proposeValues({ ...denial, candidateEdits }, listPolicyKinds(id), earlier.snapshot, omissions)
  const proposals = inValues.map(values => {
    const preference = isExact ? 'unusual' : preferenceOfValues(values, { ...denial, candidateEdits })
    const start = withCandidateEdit(earlier, values.candidateEdit, preference, denial)
    return { ...values, preference, edits: () => [withFileEdits(start, { edits: values.fileEdits, isInBase: false })] }
  })
  return proposals.sort(comparePreferences)
}

export const comparePreferences = (a: { preference: Preference }, b: { preference: Preference }): number =>
  PREFERENCES.indexOf(a.preference) - PREFERENCES.indexOf(b.preference)

/** An exact edit only adds, and opens nothing else. */
const listCandidateEdits = ({ candidateEdits }: Denial, isExact: boolean): CandidateEdit[] =>
  candidateEdits.filter(({ isUsual, correction }) => !(isExact && (isUsual || correction)))

export const hasOnlyNewObjects = ({ edits }: CandidateEdit): boolean => edits.every(edit => 'values' in edit)

function preferenceOfCandidateEdit(candidateEdit: CandidateEdit): Preference {
  if (candidateEdit.correction) return 'correction'
  if (!candidateEdit.isUsual) return 'unusual'
  return hasOnlyNewObjects(candidateEdit) ? 'new object' : 'object at fault'
}

function preferenceOfValues({ ofObject, isDefault, installed }: ValuesCandidateEdit, denial: Denial): Preference {
  if (!ofObject) return 'switch'
  if (!ofObject.isUsual && denial.candidateEdits.some(({ isUsual }) => isUsual)) return 'unusual'
  // The authors of a chart leave its lists of further rules to their users.
  return isDefault && isInternalToChart(denial, installed) ? 'list for users' : 'list'
}

const withCandidateEdit = (
  edit: ProposedEdit,
  candidateEdit: CandidateEdit,
  preference: Preference,
  denial: Denial,
): ProposedEdit => ({
  ...edit,
  candidateEdits: [...edit.candidateEdits, candidateEdit],
  senders: [...edit.senders, senderOfRequest(denial.requests[0])],
  preference,
})

/** Identifies the user of a request, or the source of a connection. */
export function senderOfRequest(request: Request | undefined): string {
  if (!request) return ''
  if ('from' in request) return JSON.stringify(request.from)
  if ('volume' in request) return `${request.pod.namespace}/${request.pod.name}`
  const sender = request.actingAs ?? request.user
  return typeof sender === 'string' ? sender : (sender?.name ?? '')
}

function withFileEdits(edit: ProposedEdit, { edits, isInBase }: Placement): ProposedEdit {
  const { snapshot } = edit
  const texts = applyFileEdits(edits, snapshot)
  const files = Array.from(texts, ([uri, text]) => [uri, fileOfText({ uri, text }, snapshot.settings)] as const)
  return {
    ...edit,
    snapshot: snapshot.withFiles(files),
    texts: new Map([...edit.texts, ...texts]),
    inBases: edit.inBases + Number(isInBase),
    lines: edit.lines + edits.reduce((sum, { newText }) => sum + linesIn(newText), 0),
  }
}

function withPrintedObjects(edit: ProposedEdit, candidateEdit: CandidateEdit): ProposedEdit {
  const values = candidateEdit.edits.flatMap(objectEdit => ('values' in objectEdit ? objectEdit.values : []))
  const printed = values.map(value => printDocument(createPrintableDocument(withoutUnknownValues(value)), {}))
  return { ...edit, printed: [...edit.printed, ...printed], lines: edit.lines + linesIn(printed.join('')) }
}

/** Without separators of documents, so that a new file and a new document have the same length. */
const linesIn = (text: string): number => text.match(/^(?!---).*\S/gm)?.length ?? 0
