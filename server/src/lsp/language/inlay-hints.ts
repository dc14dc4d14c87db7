import type { InlayHint } from 'vscode-languageserver'
import type { Task } from '../../base/task.ts'
import { findInlayHints } from '../../features/editor/inlay-hints.ts'
import { readRangeParam } from '../connection/params.ts'
import { openChartTarget } from '../session/query-context.ts'
import type { OpenText } from '../session/session.ts'

/** Answers textDocument/inlayHint with the hints in a range. There are none if the setting inlayHints is false. */
export function* handleInlayHints(text: OpenText, params: unknown): Task<InlayHint[]> {
  const { session, uri, stream, scope, features } = text
  const { converter } = session
  const range = converter.range(stream, readRangeParam(params))
  if (scope.settings.inlayHints === false) return []
  const renderedChart = yield* openChartTarget(text)
  const hints = yield* findInlayHints(uri, stream, range, { ...features, deployed: renderedChart })
  return hints.map(({ position, label, tooltip }) => ({
    position: converter.toClientPosition(stream, position),
    label,
    ...(tooltip !== undefined && { tooltip }),
    paddingLeft: true,
  }))
}
