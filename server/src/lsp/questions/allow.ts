/** Edits that allow a request, or log it at a level, as edits of the lines that the client has. */
import { diffArrays } from 'diff'
import { CreateFile, LSPErrorCodes, type TextEdit, type WorkspaceEdit } from 'vscode-languageserver'
import { AUDIT_LEVELS } from '../../api/explanation.ts'
import type { Task } from '../../base/task.ts'
import { allowRequests } from '../../features/allow/allow.ts'
import { logRequest } from '../../features/allow/log.ts'
import { formatEditTitleComment, formatObjectsToApply, formatSideEffectsComment } from '../../output/edit-comments.ts'
import { parseRequest } from '../../request/parse-request.ts'
import { getOpenRequestFiles } from '../../workspace/request-files.ts'
import { type Asked, awaitQueryContext, currentQueryContext } from '../asked.ts'
import { splitLinesWithBreaks } from '../edited-text.ts'
import { readOptionalTextParam, readTextParam } from '../params.ts'
import type { AllowResult, EditedFile } from '../protocol.ts'
import { createResponseError } from '../requests.ts'
import type { OpenText } from '../session.ts'
import { listStandaloneObjects } from './explain.ts'

export const handleAllow = async (text: OpenText, params: unknown): Promise<Task<AllowResult>> =>
  editsFrom(await awaitQueryContext(text), text, params)

function* editsFrom({ snapshot, options }: Asked, text: OpenText, params: unknown): Task<AllowResult> {
  const files = getOpenRequestFiles(snapshot, options)
  const parsed = parseRequest(readTextParam(params, 'request'), files, options.namespace, options.kubernetesVersion)
  if ('problem' in parsed) return { edits: [], reason: parsed.problem.message }
  const level = AUDIT_LEVELS.find(auditLevel => auditLevel === readOptionalTextParam(params, 'level'))
  const policy = { uri: text.uri, document: listStandaloneObjects(text.uri, text.stream, params)[0]?.object.index ?? 0 }
  const {
    edits,
    remaining,
    advice = [],
  } = yield* level
    ? logRequest(snapshot, policy, parsed.requests, level, options)
    : allowRequests(parsed.requests, snapshot, options)
  const done = level ? `The request already has level ${level}.` : 'Nothing in the files denies the request.'
  const reasons = remaining.map(({ request, reason }) => `No edit for ${request}. ${reason.replace(/\.?$/, '.')}`)
  return {
    edits: edits.map(edit => ({
      title: edit.title,
      objects:
        edit.objects && formatEditTitleComment(edit) + formatSideEffectsComment(edit) + formatObjectsToApply(edit),
      files: edit.files.map(({ uri, text: after }) => editedFile(uri, snapshot.files.get(uri)?.text(), after, text)),
    })),
    reason: [...reasons, ...advice].join(' ') || (edits.length === 0 ? done : undefined),
  }
}

/** Editors do not count a byte order mark as text. */
const withoutMark = (text: string): string => text.replace(/^\uFEFF/, '')

function editedFile(uri: string, before: string | undefined, after: string, { session }: OpenText): EditedFile {
  const lines = splitLinesWithBreaks(withoutMark(before ?? ''))
  const last = lines.at(-1) ?? ''
  const character = session.client.encoding === 'utf-8' ? new TextEncoder().encode(last).length : last.length
  const startOf = (line: number) => (line < lines.length ? { line, character: 0 } : { line: line - 1, character })
  const edits: TextEdit[] = []
  let line = 0
  let open: TextEdit | undefined
  for (const { added, removed, value } of diffArrays(lines, splitLinesWithBreaks(withoutMark(after)))) {
    if (!added && !removed) open = undefined
    else if (!open) {
      open = { range: { start: startOf(line), end: startOf(line) }, newText: '' }
      edits.push(open)
    }
    if (!added) line += value.length
    if (open && added) open.newText += value.join('')
    if (open) open.range.end = startOf(line)
  }
  return { uri, before: before && lines.join(''), after: withoutMark(after), edits }
}

/** The best edit, for a client without the extension's commands. If it cannot apply one, the error says why. */
export function* findBestAllowEdit(text: OpenText, params: unknown): Task<WorkspaceEdit | Error> {
  const { client, documents, workspace } = text.session
  const { edits, reason } = yield* editsFrom(
    currentQueryContext(text, workspace.current(text.uri).snapshot),
    text,
    params,
  )
  const canApply = ({ before }: EditedFile) => before !== undefined || client.createsFiles
  const files = edits.find(({ objects, files }) => !objects && files.every(canApply))?.files
  if (!files)
    return createResponseError(LSPErrorCodes.RequestFailed, reason ?? 'Run "whichrule allow" for this request.')
  if (!client.versionedEdits) return { changes: Object.fromEntries(files.map(({ uri, edits }) => [uri, edits])) }
  return {
    documentChanges: files.flatMap(({ uri, before, edits }) => [
      ...(before === undefined ? [CreateFile.create(uri)] : []),
      { textDocument: { uri, version: documents.get(uri)?.version ?? null }, edits },
    ]),
  }
}
