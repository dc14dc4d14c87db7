import { type Questions, questionsAt } from '../features/editor/questions/at-position.ts'
import { completeRequest } from '../features/editor/questions/complete-request.ts'
import { optionalTextIn, positionIn, textParam } from './params.ts'
import type { OpenText } from './session.ts'

/** Answers whichrule/questions. It does not wait for other files, so that the input box opens at once. */
export function questions({ session, uri, stream, options, fileContext }: OpenText, params: unknown): Questions {
  const position = session.converter.position(stream, positionIn(params))
  return questionsAt(uri, stream, position, { ...options, findKustomizeUse: fileContext.snapshot.findKustomizeUse })
}

/** Answers whichrule/requestCompletions. */
export async function requestCompletions({ session, uri, options }: OpenText, params: unknown): Promise<string[]> {
  const snapshot = await session.workspace.whenRead(uri)
  return completeRequest(textParam(params, 'request'), snapshot, options, optionalTextIn(params, 'kind'))
}
