import type { Holders, Permissions } from '../api/permissions.ts'
import type { Request, RequestProblem } from '../api/request.ts'
import type { Task } from '../base/task.ts'
import { holdersIn, permissionsIn } from '../features/query/permissions.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { requestTitle } from '../request/format-request.ts'
import type { RequestFiles } from '../request/kubectl/objects.ts'
import { mainRequest, parseRequest } from '../request/parse-request.ts'
import { requestProblem } from '../request/problem.ts'
import { filesOfIndex } from '../workspace/request-files.ts'
import type { Contents } from '../workspace/scenarios/target-namespaces.ts'
import { locatedObject } from './located-object.ts'
import { isObject, textParam } from './params.ts'
import type { Limited } from './protocol.ts'
import type { OpenText } from './session.ts'

/** Answers whichrule/permissions for a file and its related files, as shown in the editor. */
export const permissions = async (text: OpenText, params: unknown) =>
  permissionsFrom(await everything(text), text, params)

function* permissionsFrom(
  { contents, placed }: Everything,
  text: OpenText,
  params: unknown,
): Task<Limited<Permissions>> {
  const user = textParam(params, 'user')
  const groups = groupsIn(params)
  const found = yield* permissionsIn(contents, { user, ...(groups && { groups }) }, text.options, placed)
  return { ...found, permissions: found.permissions.slice(0, MAX_ROWS), ...leftOut(found.permissions) }
}

/** More rows are not readable, and their page would be slow. */
const MAX_ROWS = 1000

const leftOut = ({ length }: readonly unknown[]): { leftOut?: number } =>
  length > MAX_ROWS ? { leftOut: length - MAX_ROWS } : {}

type HoldersAnswer = (Limited<Holders> & { request: Request; title: string }) | { problem: RequestProblem }

/** Answers whichrule/holders. Of several requests (a kubectl command), the main one is used. */
export const holders = async (text: OpenText, params: unknown) => holdersFrom(await everything(text), text, params)

function* holdersFrom({ contents, placed, files }: Everything, text: OpenText, params: unknown): Task<HoldersAnswer> {
  const parsed = parseRequest(textParam(params, 'request'), files, text.options.namespace)
  if ('problem' in parsed) return parsed
  const request = mainRequest(parsed)
  if (!request) return requestProblem(0, 'This is not a request to the API server.')
  const found = yield* holdersIn(contents, request, text.options, placed)
  const shown = { holders: found.holders.slice(0, MAX_ROWS), ...leftOut(found.holders) }
  return { request, title: requestTitle(request), ...found, ...shown }
}

interface Everything {
  contents: Contents
  files: RequestFiles
  placed: (object: KubernetesObject) => KubernetesObject
}

async function everything({ session, uri }: OpenText): Promise<Everything> {
  const index = await session.workspace.whenRead(uri)
  return {
    contents: index.contents(),
    files: filesOfIndex(index),
    placed: object => locatedObject(object, index, session.converter),
  }
}

/** Only strings; undefined if there are none. */
function groupsIn(params: unknown): string[] | undefined {
  const { groups } = isObject(params) ? params : {}
  return Array.isArray(groups) ? groups.filter(group => typeof group === 'string') : undefined
}
