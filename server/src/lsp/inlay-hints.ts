import type { InlayHint } from 'vscode-languageserver'
import type { Task } from '../base/task.ts'
import { inlayHintsOf } from '../features/editor/inlay-hints.ts'
import { renderingOf } from './asked.ts'
import { rangeIn } from './params.ts'
import type { OpenText } from './session.ts'

export function* inlayHints(text: OpenText, params: unknown): Task<InlayHint[]> {
  const { session, document, uri, stream, scope, features } = text
  const { converter } = session
  const range = converter.range(stream, rangeIn(params))
  if (scope.settings.inlayHints === false) return []
  const deployed = yield* renderingOf(text)
  const hints = yield* inlayHintsOf(uri, stream, range, { ...features, deployed }, document.writing)
  return hints.map(({ position, label, tooltip }) => ({
    position: converter.toClientPosition(stream, position),
    label,
    ...(tooltip !== undefined && { tooltip }),
    paddingLeft: true,
  }))
}
