import { type Hover, MarkupKind } from 'vscode-languageserver'
import type { Task } from '../../base/task.ts'
import { hoverAt } from '../../features/editor/hover.ts'
import { imageHoverAt } from '../../features/editor/image-hover.ts'
import { readPositionParam } from '../connection/params.ts'
import { openChartTarget } from '../session/query-context.ts'
import type { OpenText } from '../session/session.ts'

export function* handleHover(text: OpenText, params: unknown): Task<Hover | null> {
  const { session, uri, stream, features } = text
  const { converter, client } = session
  const position = converter.position(stream, readPositionParam(params))
  const hoverInfo =
    hoverAt(uri, stream, position, { ...features, deployed: yield* openChartTarget(text) }) ??
    (yield* imageHoverAt(uri, stream, position, features))
  if (!hoverInfo) return null
  const kind = client.markdownHover ? MarkupKind.Markdown : MarkupKind.PlainText
  return { contents: { kind, value: hoverInfo.markdown }, range: converter.toClient(stream, hoverInfo.range) }
}
