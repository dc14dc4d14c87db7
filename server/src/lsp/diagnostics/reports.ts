import type { Diagnostic } from 'vscode-languageserver'
import type { Task } from '../../base/task.ts'
import type { Client } from '../client.ts'
import { documentAtLine } from '../convert.ts'
import type { OpenDocument } from '../files/documents.ts'
import type { Workspace } from '../files/workspace.ts'
import type { FileSettings } from '../scopes.ts'
import { runCancellable, yieldToEventLoop } from '../turn.ts'
import type { Checked, Checker, FileContext } from './checker.ts'
import { createFileContext, type LookupSources } from './checker.ts'
import { limitDiagnostics } from './most-diagnostics.ts'
import { moveDiagnostic } from './place-diagnostic.ts'

/** The problems of a file in one of its states. */
export interface Report {
  version: number
  /** Equal for reports with the same problems for the same text. */
  id: string
  items: Diagnostic[]
}

/** The parts of a report that contain problems, and the line that each begins on. */
type Parts = readonly { checked: Checked; line: number }[]

/**
 * The number of unchanged documents that are checked again before an answer because of a related change. The others
 * follow.
 */
const AT_ONCE = 20

export interface Reports {
  /** For the file's latest state; undefined if `isStale` returned true, because the answer is no longer needed. */
  make(document: OpenDocument, scope: FileSettings, isStale: () => boolean): Promise<Report | undefined>
  /** Calls back if a file's problems differ from its last report. */
  onCaughtUp(listener: (uri: string) => void): void
  forget(uri: string): void
}

/** A client that cannot be notified of further problems has to wait for all of them. */
const canBeTold = ({ pullsDiagnostics, refreshes }: Client): boolean => !pullsDiagnostics || refreshes.diagnostics

export function createDiagnosticReports(
  client: Client,
  checker: Checker,
  sources: LookupSources & { workspace: Workspace },
): Reports {
  const tells = canBeTold(client)
  const atOnce = tells ? AT_ONCE : Number.POSITIVE_INFINITY
  const listeners: ((uri: string) => void)[] = []
  const last = new Map<string, { id: string; items: readonly Diagnostic[][] }>()
  const placed = new WeakMap<Diagnostic[], { line: number; items: Diagnostic[] }>()
  let ids = 0

  /** Most documents stay where they are. */
  function itemsOf({ checked, line }: Parts[number], { locate }: FileContext): Diagnostic[] {
    const { problems, diagnostics, elsewhere } = checked
    const before = placed.get(diagnostics)
    if (before?.line === line && elsewhere.length === 0) return before.items
    const items = problems.flatMap((problem, i) => {
      const diagnostic = diagnostics[i]
      return diagnostic ? [moveDiagnostic(diagnostic, problem, line, locate)] : []
    })
    placed.set(diagnostics, { line, items })
    return items
  }

  /** The id of the last report if it had the same problems. */
  function idOf(uri: string, items: readonly Diagnostic[][]): string {
    const before = last.get(uri)
    const id = before && isSame(before.items, items) ? before.id : String(++ids)
    last.set(uri, { id, items })
    return id
  }

  /** `most`: how many unchanged documents are checked again if their related files have changed. */
  function* partsOf(
    document: OpenDocument,
    fileContext: FileContext,
    most: number,
  ): Task<{ parts: Parts; isBehind: boolean }> {
    const { uri } = document
    const parts: { checked: Checked; line: number }[] = []
    let again = 0
    for (const at of document.stream().documents) {
      let checked = checker.known(at.document, fileContext)
      const before = checked ?? checker.lately(at.document, fileContext)
      if (!checked && before && ++again > most) checked = before
      if (!checked) {
        checked = yield* checker.asTask(uri, at, fileContext)
        yield
      }
      if (checked.diagnostics.length > 0) parts.push({ checked, line: at.line })
    }
    return { parts, isBehind: again > most }
  }

  /** Checks the documents that an answer left out. If the file changes meanwhile, the next answer includes them. */
  async function catchUp(document: OpenDocument, fileContext: FileContext): Promise<void> {
    const { uri, revision } = document
    await yieldToEventLoop()
    const isOver = () => document.revision !== revision || !last.has(uri)
    const checked = isOver()
      ? undefined
      : await runCancellable(partsOf(document, fileContext, Number.POSITIVE_INFINITY), isOver)
    const said = last.get(uri)
    if (!checked || !said) return
    const items = checked.parts.map(part => itemsOf(part, fileContext))
    if (!isSame(said.items, items)) for (const listener of listeners) listener(uri)
  }

  return {
    async make(document, { options, silent }, isStale) {
      for (;;) {
        if (!(await sources.workspace.whenBuilt(document.uri, isStale))) return undefined
        const { revision, version, uri } = document
        const fileContext = {
          ...createFileContext(sources, uri, options),
          ...(tells && { writingIn: writingIn(document) }),
        }
        const checked = silent
          ? { parts: [], isBehind: false }
          : await runCancellable(partsOf(document, fileContext, atOnce), isStale)
        if (!checked) return undefined
        if (document.revision !== revision) continue
        const items = checked.parts.map(part => itemsOf(part, fileContext))
        const report = { version, id: idOf(uri, items), items: limitDiagnostics(items.flat()) }
        if (checked.isBehind) void catchUp(document, fileContext)
        return report
      }
    },
    onCaughtUp: listener => void listeners.push(listener),
    forget: uri => void last.delete(uri),
  }
}

function writingIn({ writing, stream }: OpenDocument): FileContext['writingIn'] {
  const at = writing === undefined ? undefined : documentAtLine(stream(), writing)
  return document => (writing !== undefined && at?.document === document ? writing - at.line : undefined)
}

/** An edited document usually has the same problems as before, and then the client needs no new report. */
const isSame = (a: readonly Diagnostic[][], b: readonly Diagnostic[][]): boolean =>
  a.length === b.length &&
  a.every((diagnostics, i) => diagnostics === b[i] || JSON.stringify(diagnostics) === JSON.stringify(b[i]))
