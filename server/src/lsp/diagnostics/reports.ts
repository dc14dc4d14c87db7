import type { Diagnostic } from 'vscode-languageserver'
import type { CheckOptions } from '../../api/problem.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import type { Client } from '../connection/client.ts'
import { documentAtLine } from '../connection/convert.ts'
import { runCancellable } from '../connection/turn.ts'
import type { OpenDocument, OpenDocuments } from '../files/documents.ts'
import type { Workspace } from '../files/workspace.ts'
import type { FileSettings } from '../settings/scopes.ts'
import type { Checked, Checker, FileContext } from './checker.ts'
import {
  createChecker,
  createFileContext,
  fileContextWithoutBuild,
  type LookupSources,
  withoutUnfinishedProblems,
} from './checker.ts'
import { limitDiagnostics } from './limit-diagnostics.ts'
import { moveDiagnostics } from './place-diagnostic.ts'
import type { DiagnosticWriter } from './to-diagnostic.ts'
import { type DocumentDiagnostics, keepVisible, updateAfterKeystroke } from './while-typing.ts'

/** The diagnostics of one version of a file. */
export interface Report {
  version: number
  /** Equal for reports with the same problems for the same text. */
  id: string
  items: Diagnostic[]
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
 * pause in typing, and holds back new problems of the line being typed.
 */
export function createDiagnosticReports(client: Client, sources: Sources): Reports {
  const { documents } = sources
  const canSendLater = acceptsLaterProblems(client)
  const lastReports = new Map<string, { id: string; checked: readonly DocumentDiagnostics[] }>()
  const { checkAfterKeystroke, checkWithRelatedFiles } = createFileChecks(sources)
  let lastId = 0

  /** Creates a report. It reuses the previous ID if the diagnostics are unchanged. */
  function toReport({ uri, version }: OpenDocument, checked: readonly DocumentDiagnostics[]): Report {
    const visibleDiagnostics = listVisible(checked)
    const lastReport = lastReports.get(uri)
    const id =
      lastReport && areSameDiagnostics(listVisible(lastReport.checked), visibleDiagnostics)
        ? lastReport.id
        : String(++lastId)
    lastReports.set(uri, { id, checked })
    return { version, id, items: limitDiagnostics(visibleDiagnostics.flat()) }
  }

  /** The state that decides how a file is checked. A running check is outdated when any part of it changes. */
  const readState = ({ uri, revision }: OpenDocument) => ({
    revision,
    typedLine: canSendLater ? documents.typedLineIn(uri) : undefined,
    isKeystroke: canSendLater && documents.typing.isActive() && lastReports.has(uri),
  })

  /** Runs the quick check during typing, or else the full check. Returns undefined if the result became stale. */
  async function check(document: OpenDocument, options: CheckOptions, isStale: () => boolean) {
    const { revision, typedLine, isKeystroke } = readState(document)
    const mustStop = () => {
      const currentState = readState(document)
      return (
        isStale() ||
        currentState.revision !== revision ||
        currentState.typedLine !== typedLine ||
        currentState.isKeystroke !== isKeystroke
      )
    }
    const input = { document, options, typedLine, previous: lastReports.get(document.uri)?.checked ?? [] }
    if (!isKeystroke && !(await sources.workspace.whenBuilt(document.uri, mustStop))) return undefined
    const checked = await runCancellable(
      isKeystroke ? checkAfterKeystroke(input) : checkWithRelatedFiles(input),
      mustStop,
    )
    return checked && !mustStop() ? toReport(document, checked) : undefined
  }

  return {
    async make(document, { options, isDisabled }, isStale) {
      if (isDisabled || documents.get(document.uri)?.isDeleted()) return toReport(document, [])
      while (!isStale()) {
        const report = await check(document, options, isStale)
        if (report) return report
      }
      return undefined
    },
    forget: uri => void lastReports.delete(uri),
  }
}

interface CheckInput {
  document: OpenDocument
  options: CheckOptions
  /** The line whose new problems are held back. */
  typedLine: number | undefined
  /** The diagnostics of the file's previous report. */
  previous: readonly DocumentDiagnostics[]
}

/** Creates the two checks of an open file: the quick check after a keystroke, and the full check. */
function createFileChecks(sources: Sources) {
  // The quick check has a separate cache, so that it does not evict the results of full checks.
  const standaloneChecker = createChecker(sources.converter, sources.writer)
  const toFileDiagnostics = createDiagnosticMover()

  /** Checks one YAML document, and separates the diagnostics that the line being typed causes. */
  function* checkDocument(
    { document: { uri, stream }, typedLine }: CheckInput,
    streamDocument: StreamDocument,
    checker: Checker,
    fileContext: FileContext,
  ): Task<DocumentDiagnostics> {
    const checkResult = yield* checker.getTask(uri, streamDocument, fileContext)
    const diagnostics = toFileDiagnostics(checkResult, streamDocument.line, fileContext)
    if (typedLine === undefined || documentAtLine(stream(), typedLine)?.document !== streamDocument.document)
      return { streamDocument, visible: diagnostics, heldBack: [] }
    const line = typedLine - streamDocument.line
    const problemsToShow = new Set(
      yield* withoutUnfinishedProblems(uri, streamDocument, fileContext, line, checkResult.problems),
    )
    const isVisibleByIndex = checkResult.problems.map(problem => problemsToShow.has(problem))
    return {
      streamDocument,
      visible: diagnostics.filter((_, index) => isVisibleByIndex[index]),
      heldBack: diagnostics.filter((_, index) => !isVisibleByIndex[index]),
    }
  }

  function checkAfterKeystroke(input: CheckInput): Task<DocumentDiagnostics[]> {
    const { document, options, previous: previousResults } = input
    const fileContext = fileContextWithoutBuild(sources, document.uri, options)
    return updateAfterKeystroke(previousResults, document.stream().documents, {
      now: streamDocument => checkDocument(input, streamDocument, standaloneChecker, fileContext),
      *before(streamDocument) {
        const checkResult = yield* standaloneChecker.getTask(document.uri, streamDocument, fileContext)
        return toFileDiagnostics(checkResult, streamDocument.line, fileContext)
      },
    })
  }

  function* checkWithRelatedFiles(input: CheckInput): Task<DocumentDiagnostics[]> {
    const { document, options, typedLine, previous: previousResults } = input
    const fileContext = createFileContext(sources, document.uri, options)
    const checkResult = yield* mapTask(document.stream().documents, streamDocument =>
      checkDocument(input, streamDocument, sources.checker, fileContext),
    )
    return typedLine === undefined ? checkResult : keepVisible(previousResults, checkResult)
  }

  return { checkAfterKeystroke, checkWithRelatedFiles }
}

const listVisible = (checked: readonly DocumentDiagnostics[]): Diagnostic[][] =>
  checked.map(({ visible }) => visible).filter(({ length }) => length > 0)

/**
 * Creates a function that converts document-relative diagnostics to file lines. Results are cached, because an edit
 * does not move most documents.
 */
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
 * Compares the diagnostics of two reports, document by document. An edited document usually has the same problems as
 * before, and then the client needs no new report.
 */
const areSameDiagnostics = (a: readonly Diagnostic[][], b: readonly Diagnostic[][]): boolean =>
  a.length === b.length &&
  a.every((diagnostics, i) => diagnostics === b[i] || JSON.stringify(diagnostics) === JSON.stringify(b[i]))
