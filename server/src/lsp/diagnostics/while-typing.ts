/**
 * The problems of a file between two pauses in typing. The edited document is checked alone, and what the other files made of
 * its problems at the last pause moves with its lines.
 */

import type { Diagnostic } from 'vscode-languageserver'
import { mapTask, type Task } from '../../base/task.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { splitLinesWithBreaks } from '../edited-text.ts'
import { moveRange } from './to-diagnostic.ts'

/** A document and its diagnostics, in the lines of the file. */
export interface DocumentDiagnostics {
  streamDocument: StreamDocument
  diagnostics: Diagnostic[]
}

/** Checks a document without the other files, as it was at the last pause or as it is now. */
type CheckAlone = (streamDocument: StreamDocument, version: 'before' | 'now') => Task<Diagnostic[]>

/** Returns a list of diagnostics for each document. The first edited document has those of all edited ones. */
export function* updateDiagnostics(
  before: readonly DocumentDiagnostics[],
  documents: readonly StreamDocument[],
  checkAlone: CheckAlone,
): Task<Diagnostic[][]> {
  const checkedBefore = new Map(before.map(checked => [checked.streamDocument.document, checked]))
  const present = new Set(documents.map(({ document }) => document))
  const replaced = before.filter(({ streamDocument }) => !present.has(streamDocument.document))
  const edited = documents.filter(({ document }) => !checkedBefore.has(document))
  const ofEdited = yield* checkEdited(replaced, edited, checkAlone)
  return documents.map(streamDocument => {
    const unchanged = checkedBefore.get(streamDocument.document)
    if (unchanged) return moveAll(unchanged.diagnostics, streamDocument.line - unchanged.streamDocument.line)
    return streamDocument === edited[0] ? ofEdited : []
  })
}

/**
 * Other files can add a problem, such as a missing role. They can also take one away, such as that of a disable comment that
 * seems unused.
 */
function* checkEdited(
  replaced: readonly DocumentDiagnostics[],
  edited: readonly StreamDocument[],
  checkAlone: CheckAlone,
): Task<Diagnostic[]> {
  const oldDocuments = replaced.map(({ streamDocument }) => streamDocument)
  const follow = createEditFollower(oldDocuments, edited)
  const withOtherFiles = replaced.flatMap(({ diagnostics }) => diagnostics)
  const aloneBefore = (yield* mapTask(oldDocuments, streamDocument => checkAlone(streamDocument, 'before'))).flat()
  const added = subtract(withOtherFiles, aloneBefore).flatMap(follow)
  const takenAway = subtract(aloneBefore, withOtherFiles).flatMap(follow)
  const alone = (yield* mapTask(edited, streamDocument => checkAlone(streamDocument, 'now'))).flat()
  return [...subtract(alone, [...takenAway, ...added]), ...added]
}

function subtract(diagnostics: readonly Diagnostic[], others: readonly Diagnostic[]): Diagnostic[] {
  const identify = ({ code, range: { start }, message }: Diagnostic) =>
    `${code} ${start.line}:${start.character} ${message}`
  const otherIds = new Set(others.map(identify))
  return diagnostics.filter(diagnostic => !otherIds.has(identify(diagnostic)))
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

/** Maps the numbers of the lines that are the same at the start and at the end. */
function matchLines(before: readonly Line[], after: readonly Line[]): Map<number, number> {
  const matches = new Map<number, number>()
  const shorterLength = Math.min(before.length, after.length)
  const match = (index: number): boolean => {
    const [oldLine, newLine] = [before.at(index), after.at(index)]
    if (matches.size === shorterLength || !oldLine || oldLine.text !== newLine?.text) return false
    matches.set(oldLine.number, newLine.number)
    return true
  }
  for (let index = 0; match(index); index++);
  for (let index = -1; match(index); index--);
  return matches
}

/** The places in other documents stay as they are until the pause. */
const moveAll = (diagnostics: Diagnostic[], lines: number): Diagnostic[] =>
  lines === 0
    ? diagnostics
    : diagnostics.map(diagnostic => ({ ...diagnostic, range: moveRange(diagnostic.range, lines) }))
