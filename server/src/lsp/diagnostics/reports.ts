import type { Diagnostic } from 'vscode-languageserver'
import type { CheckOptions } from '../../api/problem.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Client } from '../client.ts'
import { documentAtLine } from '../convert.ts'
import type { OpenDocument, OpenDocuments } from '../files/documents.ts'
import type { Workspace } from '../files/workspace.ts'
import type { FileSettings } from '../scopes.ts'
import { runCancellable } from '../turn.ts'
import type { Checked, Checker, FileContext } from './checker.ts'
import { createChecker, createFileContext, fileContextWithoutBuild, type LookupSources } from './checker.ts'
import { limitDiagnostics } from './most-diagnostics.ts'
import { moveDiagnostics } from './place-diagnostic.ts'
import type { DiagnosticWriter } from './to-diagnostic.ts'
import { type DocumentDiagnostics, updateDiagnostics } from './while-typing.ts'

/** The problems of a file in one of its states. */
export interface Report {
  version: number
  /** Equal for reports with the same problems for the same text. */
  id: string
  items: Diagnostic[]
}

/** The result of the last check of a file with all related files. */
interface FullCheck {
  documents: DocumentDiagnostics[]
  writingIn: FileContext['writingIn']
}

interface Sources extends LookupSources {
  workspace: Workspace
  documents: OpenDocuments
  checker: Checker
  writer: DiagnosticWriter
}

export interface Reports {
  /** Reports on the file's latest state. Returns undefined if `isStale` says that the answer is no longer needed. */
  make(document: OpenDocument, scope: FileSettings, isStale: () => boolean): Promise<Report | undefined>
  forget(uri: string): void
}

/**
 * Whether the server can update the diagnostics after it has answered. A client that cannot be notified of further
 * problems has to wait for all of them.
 */
const acceptsLaterProblems = ({ pullsDiagnostics, refreshes }: Client): boolean =>
  !pullsDiagnostics || refreshes.diagnostics

/**
 * Creates the reports on the problems of open files. If the client accepts later updates, a report does not wait for a
 * pause in typing, and holds back problems of the line being typed.
 */
export function createDiagnosticReports(client: Client, sources: Sources): Reports {
  const { workspace, checker, documents } = sources
  const canSendLater = acceptsLaterProblems(client)
  const lastReports = new Map<string, { id: string; items: readonly Diagnostic[][] }>()
  const fullChecks = new Map<string, FullCheck>()
  // Its results must not replace those with the related files.
  const standaloneChecker = createChecker(sources.converter, sources.writer)
  const toFileDiagnostics = createDiagnosticMover()
  let lastId = 0

  /** The report has the id of the last one if the problems are the same. */
  function toReport({ uri, version }: OpenDocument, lists: readonly Diagnostic[][]): Report {
    const items = lists.filter(({ length }) => length > 0)
    const lastReport = lastReports.get(uri)
    const id = lastReport && areSameDiagnostics(lastReport.items, items) ? lastReport.id : String(++lastId)
    lastReports.set(uri, { id, items })
    return { version, id, items: limitDiagnostics(items.flat()) }
  }

  function checkWhileTyping(document: OpenDocument, options: CheckOptions, last: FullCheck): Task<Diagnostic[][]> {
    const withoutBuild = fileContextWithoutBuild(sources, document.uri, options)
    const writingIn = { before: last.writingIn, now: createWritingLineFinder(document) }
    return updateDiagnostics(last.documents, document.stream().documents, function* (streamDocument, version) {
      const fileContext = { ...withoutBuild, writingIn: writingIn[version] }
      const checked = yield* standaloneChecker.getTask(document.uri, streamDocument, fileContext)
      return toFileDiagnostics(checked, streamDocument.line, fileContext)
    })
  }

  function* checkFile(document: OpenDocument, options: CheckOptions): Task<FullCheck> {
    const fileContext = {
      ...createFileContext(sources, document.uri, options),
      ...(canSendLater && { writingIn: createWritingLineFinder(document) }),
    }
    const checkedDocuments = yield* mapTask(document.stream().documents, function* (streamDocument) {
      const checked = yield* checker.getTask(document.uri, streamDocument, fileContext)
      return { streamDocument, diagnostics: toFileDiagnostics(checked, streamDocument.line, fileContext) }
    })
    return { documents: checkedDocuments, writingIn: fileContext.writingIn }
  }

  /** Returns undefined if it was stopped. */
  async function checkWithRelatedFiles(document: OpenDocument, options: CheckOptions, mustStop: () => boolean) {
    if (!(await workspace.whenBuilt(document.uri, mustStop))) return undefined
    const fullCheck = await runCancellable(checkFile(document, options), mustStop)
    if (!fullCheck || mustStop()) return undefined
    fullChecks.set(document.uri, fullCheck)
    return fullCheck.documents.map(({ diagnostics }) => diagnostics)
  }

  return {
    async make(document, { options, isDisabled }, isStale) {
      if (isDisabled) return toReport(document, [])
      const findCheckToUpdate = () =>
        canSendLater && documents.typing.isActive() ? fullChecks.get(document.uri) : undefined
      while (!isStale()) {
        const { revision } = document
        const lastCheck = findCheckToUpdate()
        const isOutdated = () => isStale() || document.revision !== revision
        const lists = lastCheck
          ? await runCancellable(checkWhileTyping(document, options, lastCheck), isOutdated)
          : await checkWithRelatedFiles(document, options, () => isOutdated() || findCheckToUpdate() !== undefined)
        if (lists && !isOutdated()) return toReport(document, lists)
      }
      return undefined
    },
    forget(uri) {
      lastReports.delete(uri)
      fullChecks.delete(uri)
    },
  }
}

/** Converts diagnostics to the lines of the file. It keeps the results, because an edit does not move most documents. */
function createDiagnosticMover(): (checked: Checked, line: number, fileContext: FileContext) => Diagnostic[] {
  const moved = new WeakMap<Diagnostic[], { line: number; items: Diagnostic[] }>()
  return (checked, line, { locate }) => {
    const previous = moved.get(checked.diagnostics)
    if (previous?.line === line && checked.relatedDocuments.length === 0) return previous.items
    const items = moveDiagnostics(checked, line, locate)
    moved.set(checked.diagnostics, { line, items })
    return items
  }
}

/**
 * Returns a function that finds the line being typed, counted from its document's first line. For the file's other
 * documents, that function returns undefined.
 */
function createWritingLineFinder({ writingLine, stream }: OpenDocument): FileContext['writingIn'] {
  if (writingLine === undefined) return () => undefined
  const edited = documentAtLine(stream(), writingLine)
  return document => (edited?.document === document ? writingLine - edited.line : undefined)
}

/**
 * Compares the diagnostics of two reports, document by document. An edited document usually has the same problems as
 * before, and then the client needs no new report.
 */
const areSameDiagnostics = (a: readonly Diagnostic[][], b: readonly Diagnostic[][]): boolean =>
  a.length === b.length &&
  a.every((diagnostics, i) => diagnostics === b[i] || JSON.stringify(diagnostics) === JSON.stringify(b[i]))
