/** The ways to remove an obstacle, each as the files that it would leave. */

import type { Obstacle, Remedy } from '../../analyzers/remedy.ts'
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
import { proposeValues, type ValuesRemedy } from './values.ts'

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

/** The files after some remedies. Nothing has shown yet that they allow anything. */
export interface ProposedEdit {
  snapshot: Snapshot
  /** The new text of each edited file. */
  texts: ReadonlyMap<string, string>
  /** The documents that have no place in the files, and count as applied. */
  printed: readonly string[]
  remedies: readonly Remedy[]
  /** The users or sources of the requests that the remedies are for. */
  senders: readonly string[]
  /** That of the last remedy. */
  preference: Preference
  /** How many remedies put one installation's caller into a chart, or change one overlay for a fault in the base. */
  misfits: number
  /** How many remedies are written in a base, where an overlay would be better. */
  inBases: number
  /** About how many it adds. */
  lines: number
}

/** An obstacle, and where it was found. */
export interface Denial {
  obstacle: Obstacle
  cluster: AskedCluster
  question: Question
}

/** One remedy, and each place where it can be written. */
export interface Proposal {
  remedy: Remedy
  preference: Preference
  /** The best place comes first. Each edit is only made when it is needed. */
  edits(): Iterable<ProposedEdit>
}

/** The remedies as changes of objects, the preferred one first. They are made on top of the `earlier` edit. */
export function proposeObjectEdits(denial: Denial, earlier: ProposedEdit, isExact: boolean): Proposal[] {
  const { obstacle, cluster } = denial
  const remedies = listRemedies(obstacle, isExact).filter(
    remedy => !widensNewClusterRole(remedy, obstacle, earlier.remedies),
  )
  const proposals = remedies.map((remedy): Proposal => {
    const preference = isExact ? 'unusual' : preferenceOfRemedy(remedy)
    const start = withRemedy(earlier, remedy, preference, obstacle)
    const isMisfit = ({ edits, missesOtherOverlays }: Placement) =>
      (missesOtherOverlays === true && !isExact) ||
      (edits.some(({ uri }) => earlier.snapshot.project().charts.isOfChart(resolvePath(uri))) &&
        addsCallerToChart(remedy, obstacle, earlier.snapshot))
    function* edits() {
      const placements = cluster.hasPlace ? findPlacements(remedy.edits, earlier.snapshot, cluster) : []
      for (const placement of placements)
        yield { ...withFileEdits(start, placement), misfits: start.misfits + Number(isMisfit(placement)) }
      if (hasOnlyNewObjects(remedy)) yield withPrintedObjects(start, remedy)
    }
    return { remedy, preference, edits }
  })
  return proposals.sort(comparePreferences)
}

/** The remedies that the values of a chart can express, and its switches. */
export function* proposeValuesEdits(
  { obstacle, question }: Denial,
  earlier: ProposedEdit,
  isExact: boolean,
  omissions: Set<string>,
): Task<(Proposal & ValuesRemedy)[]> {
  const { id } = findQuestionAnalyzer(question)
  const remedies = listRemedies(obstacle, isExact).filter(({ correction }) => !correction)
  const inValues = yield* proposeValues({ ...obstacle, remedies }, listPolicyKinds(id), earlier.snapshot, omissions)
  const proposals = inValues.map(values => {
    const preference = isExact ? 'unusual' : preferenceOfValues(values, { ...obstacle, remedies })
    const start = withRemedy(earlier, values.remedy, preference, obstacle)
    return { ...values, preference, edits: () => [withFileEdits(start, { edits: values.fileEdits, isInBase: false })] }
  })
  return proposals.sort(comparePreferences)
}

export const comparePreferences = (a: { preference: Preference }, b: { preference: Preference }): number =>
  PREFERENCES.indexOf(a.preference) - PREFERENCES.indexOf(b.preference)

/** An exact edit only adds, and opens nothing else. */
const listRemedies = ({ remedies }: Obstacle, isExact: boolean): Remedy[] =>
  remedies.filter(({ isUsual, correction }) => !(isExact && (isUsual || correction)))

export const hasOnlyNewObjects = ({ edits }: Remedy): boolean => edits.every(edit => 'values' in edit)

function preferenceOfRemedy(remedy: Remedy): Preference {
  if (remedy.correction) return 'correction'
  if (!remedy.isUsual) return 'unusual'
  return hasOnlyNewObjects(remedy) ? 'new object' : 'object at fault'
}

function preferenceOfValues({ ofObject, isDefault, installed }: ValuesRemedy, obstacle: Obstacle): Preference {
  if (!ofObject) return 'switch'
  if (!ofObject.isUsual && obstacle.remedies.some(({ isUsual }) => isUsual)) return 'unusual'
  // The authors of a chart leave its lists of further rules to their users.
  return isDefault && isInternalToChart(obstacle, installed) ? 'list for users' : 'list'
}

const withRemedy = (edit: ProposedEdit, remedy: Remedy, preference: Preference, obstacle: Obstacle): ProposedEdit => ({
  ...edit,
  remedies: [...edit.remedies, remedy],
  senders: [...edit.senders, senderOfRequest(obstacle.requests[0])],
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

function withPrintedObjects(edit: ProposedEdit, remedy: Remedy): ProposedEdit {
  const values = remedy.edits.flatMap(objectEdit => ('values' in objectEdit ? objectEdit.values : []))
  const printed = values.map(value => printDocument(createPrintableDocument(withoutUnknownValues(value)), {}))
  return { ...edit, printed: [...edit.printed, ...printed], lines: edit.lines + linesIn(printed.join('')) }
}

/** Without separators of documents, so that a new file and a new document have the same length. */
const linesIn = (text: string): number => text.match(/^(?!---).*\S/gm)?.length ?? 0
