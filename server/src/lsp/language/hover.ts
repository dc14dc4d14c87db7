import { type Hover, MarkupKind } from 'vscode-languageserver'
import type { Task } from '../../base/task.ts'
import { hoverAt } from '../../features/editor/hover.ts'
import { readPositionParam } from '../connection/params.ts'
import type { OpenText } from '../session/session.ts'
import { targetOptionForFiles } from '../settings/selection.ts'

/** A chart that takes longer to render is left out of a hover. The next hover, or the diagnostics, go on rendering it. */
const RENDER_TIME_MS = 300

export function* handleHover(text: OpenText, params: unknown): Task<Hover | null> {
  const { session, uri, stream, features, fileContext } = text
  const { converter, client, selections } = session
  const position = converter.position(stream, readPositionParam(params))
  const selection = fileContext.isIncomplete ? undefined : selections.selectionFor(uri)?.selection
  const target = targetOptionForFiles(selection, fileContext.snapshot)
  const options = { ...features, preferredTarget: typeof target === 'string' ? target : undefined }
  const { value: hover } = (yield* runWithin(RENDER_TIME_MS, hoverAt(uri, stream, position, options))) ?? {
    value: yield* hoverAt(uri, stream, position, { ...options, skipsCharts: true }),
  }
  if (!hover) return null
  const kind = client.markdownHover ? MarkupKind.Markdown : MarkupKind.PlainText
  return { contents: { kind, value: hover.markdown }, range: converter.toClient(stream, hover.range) }
}

/** Runs a task, and returns undefined if it has not ended after this time. */
function* runWithin<T>(milliseconds: number, task: Task<T>): Task<{ value: T } | undefined> {
  const deadline = performance.now() + milliseconds
  while (performance.now() < deadline) {
    const step = task.next()
    if (step.done) return { value: step.value }
    yield step.value
  }
  return undefined
}
