import type { TextEdit } from 'vscode-languageserver'
import { alignKey } from '../../features/editor/align-key.ts'
import { readPositionParam } from '../connection/params.ts'
import type { OpenText } from '../session/session.ts'

/** After the user has typed the ":" of a key, this indents the key as if it had been accepted as a suggestion. */
export function handleOnTypeFormatting({ session, uri, stream, features }: OpenText, params: unknown): TextEdit[] {
  const { converter } = session
  const edit = alignKey(uri, stream, converter.position(stream, readPositionParam(params)), features)
  return edit ? [{ range: converter.toClient(stream, edit.range), newText: edit.newText }] : []
}
