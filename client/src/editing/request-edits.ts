import type { FileEdits, ResolvedActionData } from '../../../server/src/lsp/protocol.ts'
import { describeChangedFile } from '../base/apply-files.ts'
import type { RequestFailure, Server } from '../server/server.ts'

/** The parts of a code action by which the server finds it again. */
export interface OfferedAction {
  title: string
  kind: string | undefined
  data: unknown
}

/** Returns the edits of an action, or undefined if it was offered for an older version of the file. */
export async function requestActionEdits(
  server: Pick<Server, 'askOrFail'>,
  action: OfferedAction,
): Promise<FileEdits[] | RequestFailure | undefined> {
  const result = await server.askOrFail<{ data?: Partial<ResolvedActionData> }>('codeAction/resolve', action)
  return result instanceof Error ? result : result.data?.files?.filter(({ edits }) => edits.length > 0)
}

/** LSPErrorCodes.ContentModified. Importing it would load the language client before it is needed. */
const CONTENT_MODIFIED = -32801

/** Whether a request has failed because its file changed while the server worked on it. */
export const isOutdatedRequest = ({ code }: RequestFailure): boolean => code === CONTENT_MODIFIED

/** The message for a request that has returned no edit. */
export const describeEditFailure = (failure: RequestFailure): string =>
  isOutdatedRequest(failure) ? describeChangedFile() : failure.message
