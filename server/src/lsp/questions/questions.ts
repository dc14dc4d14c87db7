import type { Task } from '../../base/task.ts'
import { type Questions, questionsAt } from '../../features/editor/questions/at-position.ts'
import { completeRequest } from '../../features/editor/questions/complete-request.ts'
import { openTarget, targetWithNames } from '../../workspace/target-selection/open-target.ts'
import { readOptionalTextParam, readPositionParam, readTextParam } from '../params.ts'
import { awaitQueryContext, currentQueryContext, type QueryContext } from '../query-context.ts'
import type { OpenText } from '../session.ts'

/** Answers whichrule/questions. Only a template waits for other files, so that the input box usually opens at once. */
export async function handleQuestions(text: OpenText, params: unknown): Promise<Task<Questions>> {
  const { session, uri, stream } = text
  if (stream.documents.some(({ document }) => document.template)) await session.workspace.whenRead(uri)
  return listQuestions(currentQueryContext(text, session.workspace.current(uri).snapshot), text, params)
}

function* listQuestions(
  { snapshot, options }: QueryContext,
  { session, uri, stream }: OpenText,
  params: unknown,
): Task<Questions> {
  const position = session.converter.position(stream, readPositionParam(params))
  const deployed = yield* openTarget(snapshot, options)
  return questionsAt(uri, stream, position, { ...options, deployed, findKustomizeUse: snapshot.findKustomizeUse })
}

/** Answers whichrule/requestCompletions. */
export const handleRequestCompletions = async (text: OpenText, params: unknown): Promise<Task<string[]>> =>
  listRequestCompletions(await awaitQueryContext(text), params)

function* listRequestCompletions({ snapshot, options }: QueryContext, params: unknown): Task<string[]> {
  const deployed = yield* targetWithNames(snapshot, options)
  return completeRequest(
    readTextParam(params, 'request'),
    snapshot,
    { ...options, deployed },
    readOptionalTextParam(params, 'kind'),
  )
}
