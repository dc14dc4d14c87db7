import type { TextEdit } from 'vscode-languageserver'
import { alignKey } from '../features/editor/align-key.ts'
import { positionIn } from './params.ts'
import type { OpenText } from './session.ts'

/** After ":" was typed. */
export function formatOnType({ session, uri, stream, features }: OpenText, params: unknown): TextEdit[] {
  const { converter } = session
  const edit = alignKey(uri, stream, converter.position(stream, positionIn(params)), features)
  return edit ? [{ range: converter.toClient(stream, edit.range), newText: edit.newText }] : []
}
