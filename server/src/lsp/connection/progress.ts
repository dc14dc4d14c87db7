/** Shows long work in the editor, as the protocol's work-done progress. */

import {
  type CancellationToken,
  CancellationTokenSource,
  type Connection,
  LSPErrorCodes,
  type ProgressToken,
  ResponseError,
  type WorkDoneProgressReporter,
  type WorkDoneProgressServerReporter,
} from 'vscode-languageserver'
import { formatProgressCount, type PhaseProgress, PROGRESS_DELAY_MS, PROGRESS_REDRAW_MS } from '../../base/progress.ts'
import {
  AllowRequest,
  DiffRequest,
  ExplainRequest,
  HoldersRequest,
  PermissionsRequest,
  ReachRequest,
} from '../protocol.ts'

/** The connection sends no progress to a client that does not support it, so callers need not check. */
export interface Progress {
  /**
   * Shows work that many requests wait for. It cannot be canceled, and overlapping work with one title is shown once.
   */
  showSharedWork<T>(title: string, work: Promise<T>): Promise<T>
  /**
   * Shows a request that a user has started. The token of `answer` is also canceled if the user cancels the progress.
   */
  showRequest<T>(method: string, token: CancellationToken, answer: Answer<T>): T | Promise<T>
  /** Puts a phase and its count into each visible progress. */
  report(progress: PhaseProgress): void
  /** Reports to a progress that the client has started itself. Without a token, nothing is sent. */
  attach(token: ProgressToken | undefined): WorkDoneProgressReporter
}

type Answer<T> = (token: CancellationToken) => T | Promise<T>

/** Returns the function that ends the progress. */
type ShowProgress = (title: string, cancel?: () => void) => () => void

/** The title of each progress that the client shows. */
type VisibleProgress = Map<WorkDoneProgressServerReporter, string>

type ProgressWindow = Pick<Connection['window'], 'createWorkDoneProgress' | 'attachWorkDoneProgress'>

const REQUEST_TITLES: ReadonlyMap<string, string> = new Map([
  [ExplainRequest.method, 'Explaining the request'],
  [AllowRequest.method, 'Looking for an edit'],
  [DiffRequest.method, 'Comparing the versions'],
  [ReachRequest.method, 'Listing connections'],
  [PermissionsRequest.method, 'Listing permissions'],
  [HoldersRequest.method, 'Listing permissions'],
])

/**
 * Creates the progress display of a connection. Requests and shared work only appear after a delay, so quick ones show
 * nothing.
 */
export function createProgressReporter(window: ProgressWindow, isTyping: () => boolean): Progress {
  const visible: VisibleProgress = new Map()
  const show: ShowProgress = (title, cancel) => showAfterDelay(window, isTyping, visible, title, cancel)
  let reportedAt = 0
  let hasPhase = false
  const sharedWorkByTitle = new Map<string, { count: number; end(): void }>()
  return {
    async showSharedWork(title, work) {
      const shared = sharedWorkByTitle.get(title) ?? { count: 0, end: show(title) }
      sharedWorkByTitle.set(title, shared)
      shared.count++
      try {
        return await work
      } finally {
        shared.count--
        if (shared.count === 0) {
          sharedWorkByTitle.delete(title)
          shared.end()
        }
      }
    },
    showRequest(method, token, answer) {
      const title = REQUEST_TITLES.get(method)
      return title === undefined ? answer(token) : answerWithProgress(show, title, token, answer)
    },
    report(progress) {
      const isRunning = progress.done < progress.total
      const isDue = isRunning ? performance.now() - reportedAt >= PROGRESS_REDRAW_MS : hasPhase
      if (!isDue) return
      reportedAt = performance.now()
      hasPhase = isRunning
      for (const [reporter, title] of visible)
        reporter.report(isRunning ? `${progress.phase}: ${formatProgressCount(progress)}` : title)
    },
    attach: token => window.attachWorkDoneProgress(token),
  }
}

/**
 * Runs `answer`, and shows a progress that the user can cancel. If the user cancels the progress, the request ends at
 * once, also while it waits for shared work.
 */
async function answerWithProgress<T>(
  show: ShowProgress,
  title: string,
  requestToken: CancellationToken,
  answer: Answer<T>,
): Promise<T> {
  const work = new CancellationTokenSource()
  const subscription = requestToken.onCancellationRequested(() => work.cancel())
  let endProgress = () => {}
  const canceledByUser = new Promise<never>((_, reject) => {
    endProgress = show(title, () => {
      work.cancel()
      reject(new ResponseError(LSPErrorCodes.RequestCancelled, 'The request was canceled.'))
    })
  })
  try {
    return await Promise.race([answer(work.token), canceledByUser])
  } finally {
    subscription.dispose()
    endProgress()
  }
}

/**
 * Shows a progress after a delay, unless it has ended by then. Work that waits for a pause in typing shows none. With
 * `cancel`, the client offers to cancel it.
 */
function showAfterDelay(
  window: ProgressWindow,
  isTyping: () => boolean,
  visible: VisibleProgress,
  title: string,
  cancel?: () => void,
): () => void {
  let reporter: Promise<WorkDoneProgressServerReporter> | undefined
  const begin = async () => {
    const createdReporter = await window.createWorkDoneProgress()
    if (cancel) createdReporter.token.onCancellationRequested(cancel)
    createdReporter.begin('Whichrule', undefined, title, cancel !== undefined)
    visible.set(createdReporter, title)
    return createdReporter
  }
  function beginUnlessTyping(): void {
    if (isTyping()) {
      timer = setTimeout(beginUnlessTyping, PROGRESS_DELAY_MS)
      return
    }
    reporter = begin()
    reporter.catch(ignoreFailure)
  }
  let timer = setTimeout(beginUnlessTyping, PROGRESS_DELAY_MS)
  return () => {
    clearTimeout(timer)
    reporter
      ?.then(createdReporter => {
        visible.delete(createdReporter)
        createdReporter.done()
      })
      .catch(ignoreFailure)
  }
}

/** The client can reject a progress or close the connection, and the work does not depend on either. */
function ignoreFailure(): void {}
