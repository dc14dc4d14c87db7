/**
 * Decides which diagnostics of a file are visible until typing is finished. A visible diagnostic on an unedited line
 * stays until a full check removes it. A new diagnostic is held back if the line being typed causes it.
 */

import type { Diagnostic } from 'vscode-languageserver'
import { mapTask, type Task } from '../../base/task.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { moveRange } from '../connection/convert.ts'
import { splitLinesWithBreaks } from '../connection/edited-text.ts'

/** A document and its diagnostics, in the lines of the file. */
export interface DocumentDiagnostics {
  streamDocument: StreamDocument
  visible: Diagnostic[]
  heldBack: Diagnostic[]
}

/** Checks a document without the other files, as it was in the previous report or as it is now. */
interface StandaloneCheck {
  before(streamDocument: StreamDocument): Task<Diagnostic[]>
  now(streamDocument: StreamDocument): Task<DocumentDiagnostics>
}

/**
 * Updates a file's diagnostics after a keystroke. Only the edited YAML documents are checked, without the other files,
 * and the false positives of that quick check are removed. Diagnostics on unedited lines move with their lines.
 * `heldBack` diagnostics are hidden until the user has finished typing the line.
 */
export function* updateAfterKeystroke(
  previousResults: readonly DocumentDiagnostics[],
  documents: readonly StreamDocument[],
  check: StandaloneCheck,
): Task<DocumentDiagnostics[]> {
  const {
    previousByDocument,
    replaced: outdatedResults,
    edited: editedDocuments,
    follow: moveToNewLine,
  } = compareDocuments(previousResults, documents)
  const survivingDiagnostics = outdatedResults.flatMap(({ visible }) => visible).flatMap(moveToNewLine)
  const falsePositives = (yield* mapTask(outdatedResults, outdatedResult => findFalsePositives(outdatedResult, check)))
    .flat()
    .flatMap(moveToNewLine)
  return yield* mapTask(documents, function* (streamDocument) {
    const reusableResult = previousByDocument.get(streamDocument.document)
    if (reusableResult) return moveDocument(reusableResult, streamDocument)
    const keptDiagnostics = survivingDiagnostics.filter(
      ({ range }) => editedDocuments.findLast(({ line }) => line <= range.start.line) === streamDocument,
    )
    const { visible, heldBack } = yield* check.now(streamDocument)
    const diagnosticsToSkip = [...keptDiagnostics, ...falsePositives]
    return {
      streamDocument,
      visible: [...keptDiagnostics, ...subtract(visible, diagnosticsToSkip)],
      heldBack: subtract(heldBack, diagnosticsToSkip),
    }
  })
}

/**
 * Moves the diagnostics that the user already sees from `heldBack` (hidden while a line is being typed) to `visible`,
 * so that they do not flicker.
 */
export function keepVisible(
  previousResults: readonly DocumentDiagnostics[],
  currentResults: readonly DocumentDiagnostics[],
): DocumentDiagnostics[] {
  const documents = currentResults.map(({ streamDocument }) => streamDocument)
  const {
    previousByDocument,
    replaced: outdatedResults,
    follow: moveToNewLine,
  } = compareDocuments(previousResults, documents)
  return currentResults.map(result => {
    const { streamDocument, visible, heldBack } = result
    if (heldBack.length === 0) return result
    const previousResult = previousByDocument.get(streamDocument.document)
    const previouslyVisibleDiagnostics = previousResult
      ? moveDocument(previousResult, streamDocument).visible
      : outdatedResults.flatMap(outdatedResult => outdatedResult.visible).flatMap(moveToNewLine)
    const stillHeldBack = subtract(heldBack, previouslyVisibleDiagnostics)
    return { streamDocument, visible: [...visible, ...subtract(heldBack, stillHeldBack)], heldBack: stillHeldBack }
  })
}

/** Finds the documents that were edited since the previous report. `follow` moves a diagnostic of a replaced document. */
function compareDocuments(previous: readonly DocumentDiagnostics[], documents: readonly StreamDocument[]) {
  const previousByDocument = new Map(previous.map(checked => [checked.streamDocument.document, checked]))
  const present = new Set(documents.map(({ document }) => document))
  const replaced = previous.filter(({ streamDocument }) => !present.has(streamDocument.document))
  const edited = documents.filter(({ document }) => !previousByDocument.has(document))
  const oldDocuments = replaced.map(({ streamDocument }) => streamDocument)
  return { previousByDocument, replaced, edited, follow: createEditFollower(oldDocuments, edited) }
}

/**
 * Finds the false positives of the standalone check: diagnostics that the previous report did not have, such as a
 * disable comment that seems unused without the other files.
 */
function* findFalsePositives(
  { streamDocument, visible, heldBack }: DocumentDiagnostics,
  check: StandaloneCheck,
): Task<Diagnostic[]> {
  return subtract(yield* check.before(streamDocument), [...visible, ...heldBack])
}

function subtract(diagnostics: readonly Diagnostic[], others: readonly Diagnostic[]): Diagnostic[] {
  const identify = ({ code, range: { start } }: Diagnostic) => `${code} ${start.line}:${start.character}`
  const otherIds = new Set(others.map(identify))
  return diagnostics.filter(diagnostic => !otherIds.has(identify(diagnostic)))
}

function moveDocument(unchanged: DocumentDiagnostics, streamDocument: StreamDocument): DocumentDiagnostics {
  const lines = streamDocument.line - unchanged.streamDocument.line
  return { streamDocument, visible: moveAll(unchanged.visible, lines), heldBack: moveAll(unchanged.heldBack, lines) }
}

/** Returns a function that moves a diagnostic to where its first line is now. It returns none if that line was edited. */
function createEditFollower(
  before: readonly StreamDocument[],
  after: readonly StreamDocument[],
): (diagnostic: Diagnostic) => Diagnostic[] {
  const newLineByOld = matchLines(before.flatMap(listLines), after.flatMap(listLines))
  return diagnostic => {
    const { line } = diagnostic.range.start
    const newLine = newLineByOld.get(line)
    return newLine === undefined ? [] : moveAll([diagnostic], newLine - line)
  }
}

interface Line {
  text: string
  /** In the file. */
  number: number
}

const listLines = ({ document, line }: StreamDocument): Line[] =>
  splitLinesWithBreaks(document.text)
    .filter(text => text !== '')
    .map((text, i) => ({ text: text.trimEnd(), number: line + i }))

/** Maps the old numbers of the unedited lines to their new numbers. */
function matchLines(before: readonly Line[], after: readonly Line[]): Map<number, number> {
  const matches = new Map<number, number>()
  const shorterLength = Math.min(before.length, after.length)
  const match = (index: number): boolean => {
    const oldLine = before.at(index)
    const newLine = after.at(index)
    if (matches.size === shorterLength || !oldLine || oldLine.text !== newLine?.text) return false
    matches.set(oldLine.number, newLine.number)
    return true
  }
  let head = 0
  while (match(head)) head++
  let tail = 0
  while (match(-1 - tail)) tail++
  const middleOf = (lines: readonly Line[]) => lines.slice(head, lines.length - tail)
  return new Map([...matches, ...matchByText(middleOf(before), middleOf(after))])
}

/** Matches lines with the same text in their order. It finds the unedited lines between two edits, as with several cursors. */
function matchByText(before: readonly Line[], after: readonly Line[]): [number, number][] {
  const candidatesByText = Map.groupBy(after.toReversed(), ({ text }) => text)
  return before.flatMap(({ text, number }): [number, number][] => {
    const newLine = candidatesByText.get(text)?.pop()
    return newLine ? [[number, newLine.number]] : []
  })
}

/** Shifts diagnostics by `lines`. Their related locations are not updated until the next full check. */
const moveAll = (diagnostics: Diagnostic[], lines: number): Diagnostic[] =>
  lines === 0
    ? diagnostics
    : diagnostics.map(diagnostic => ({ ...diagnostic, range: moveRange(diagnostic.range, lines) }))
