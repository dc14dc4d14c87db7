import { LSPErrorCodes, type WorkspaceEdit } from 'vscode-languageserver'
import type { Position, TextEdit } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import { prepareRenaming, renameEdits } from '../../features/editor/rename.ts'
import { readPositionParam, readTextParam } from '../connection/params.ts'
import type { FileEdits } from '../protocol.ts'
import { createResponseError } from '../session/requests.ts'
import type { OpenText } from '../session/session.ts'
import {
  type Cursor,
  createAllFilesHandler,
  createCursorHandler,
  readCursor,
  relocateForClient,
  toLocation,
} from './navigation.ts'
import { createEditVerifier } from './verify-edit.ts'
import { createEditConverter } from './workspace-edit.ts'

/** Whether a position is on the name of a role, in the role or in a reference. The rename can still be refused. */
export function* isAtRoleName(text: OpenText, clientPosition: Position): Task<boolean> {
  // An editor asks after each move of the cursor, and most files have neither a role nor a binding.
  if (!text.stream.documents.some(({ document }) => document.text.includes('Role'))) return false
  const { navigation } = yield* readCursor(text, clientPosition)
  const object = navigation?.word && navigation.definitions[0]?.object
  return (object?.kind === 'Role' || object?.kind === 'ClusterRole') && !object.rendered
}

export const handlePrepareRename = createCursorHandler(cursor => {
  const { navigation, snapshot } = cursor
  if (!navigation?.word) return null
  const renaming = prepareRenaming(navigation, snapshot)
  if ('problem' in renaming) throw toRefusal(renaming.problem)
  return { range: toLocation(cursor, navigation.word).range, placeholder: renaming.name }
})

/** Answers textDocument/rename, for other editors than VS Code. */
export const handleRename = createAllFilesHandler(function* (text, params): Task<WorkspaceEdit | null> {
  const toWorkspaceEdit = createEditConverter(text.session)
  return toWorkspaceEdit(yield* answerRename(text, params))
})

/** Answers whichrule/renameRole, for the extension. */
export const handleRenameRole = createAllFilesHandler(answerRename)

function* answerRename(text: OpenText, params: unknown): Task<FileEdits[]> {
  const cursor = yield* readCursor(text, readPositionParam(params))
  const files = computeRenameEdits(cursor, readTextParam(params, 'newName'))
  if (files instanceof Error) throw toRefusal(files.message)
  const refusal = yield* createEditVerifier(text).findRefusal(files)
  if (refusal) throw refusal
  return files
}

/** Returns the edits that rename the role at the cursor, in any editor. An error says why the role is not renamed. */
function computeRenameEdits(cursor: Cursor, newName: string): FileEdits[] | Error {
  const { navigation, snapshot } = cursor
  if (!navigation) return new Error('The cursor is not on the name of a role.')
  const renaming = prepareRenaming(navigation, snapshot)
  if ('problem' in renaming) return new Error(renaming.problem)
  const result = renameEdits(renaming, newName, navigation, object => relocateForClient(cursor, object))
  if ('problem' in result) return new Error(result.problem)
  return Array.from(
    Map.groupBy(result.edits, ({ uri }) => uri),
    ([uri, edits]) => toFileEdits(uri, snapshot.files.get(uri)?.text() ?? '', edits),
  )
}

/** Editors do not count a byte order mark as text. */
const toFileEdits = (uri: string, text: string, edits: readonly TextEdit[]): FileEdits => ({
  uri,
  before: text.replace(/^\uFEFF/, ''),
  edits: edits.map(({ range, newText }) => ({ range, newText })),
})

/** An editor shows the message of a failed request to the user. */
const toRefusal = (message: string): Error => createResponseError(LSPErrorCodes.RequestFailed, message)
