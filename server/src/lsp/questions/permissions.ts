import type { Holders, Permissions } from '../../api/permissions.ts'
import type { RequestProblem } from '../../api/request.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import { listRequestNames } from '../../features/editor/questions/names.ts'
import { listHolders, listPermissions } from '../../features/query/permissions.ts'
import { parseServiceAccountUser } from '../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { formatVerbAndTarget } from '../../request/line/format-request.ts'
import { normalizeRequest } from '../../request/model/normalize.ts'
import { requestProblem } from '../../request/model/problem.ts'
import { mainRequest } from '../../request/parse-request.ts'
import { targetWithNames } from '../../workspace/target-selection/open-target.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isObject, readTextParam } from '../connection/params.ts'
import { relocateObject } from '../files/located-object.ts'
import type { HoldersResult, Limited, SubjectsResult } from '../protocol.ts'
import { awaitQueryContext, type QueryContext } from '../session/query-context.ts'
import type { OpenText } from '../session/session.ts'
import { parseAccessQuestion } from './parse-question.ts'
import { findOpenObject } from './requested-objects.ts'

/** Answers whichrule/permissions for a file and its related files, as shown in the editor. */
export const handlePermissions = async (text: OpenText, params: unknown) =>
  answerPermissions(await awaitQueryContext(text), text, params)

/** Lists the permissions of the user and groups in `params`, up to the display limit. `leftOut` counts the others. */
function* answerPermissions(context: QueryContext, text: OpenText, params: unknown): Task<Limited<Permissions>> {
  const user = readTextParam(params, 'user')
  const groups = readGroupsParam(params)
  const userPermissions = yield* listPermissions(
    { user, ...(groups && { groups }) },
    context.snapshot,
    toQueryOptions(text, context),
  )
  return {
    ...userPermissions,
    permissions: userPermissions.permissions.slice(0, DISPLAY_LIMITS.entries),
    ...countLeftOut(userPermissions.permissions),
  }
}

const countLeftOut = ({ length }: readonly unknown[]): { leftOut?: number } =>
  length > DISPLAY_LIMITS.entries ? { leftOut: length - DISPLAY_LIMITS.entries } : {}

type HoldersAnswer = HoldersResult | { problem: RequestProblem }

/** Answers whichrule/holders. Of several requests (a kubectl command), the main one is used. */
export const handleHolders = async (text: OpenText, params: unknown) =>
  answerHolders(await awaitQueryContext(text), text, params)

/**
 * Lists who can send the request in `params`, up to the display limit. Returns a problem if the text cannot be parsed,
 * or is not a request to kube-apiserver.
 */
export function* answerHolders(context: QueryContext, text: OpenText, params: unknown): Task<HoldersAnswer> {
  const parsed = yield* parseAccessQuestion(readTextParam(params, 'request'), context)
  if ('problem' in parsed) return parsed
  const request = mainRequest(parsed)
  if (!request) return requestProblem(0, 'This is not a request to the API server.')
  const settings = { ...toQueryOptions(text, context), openObject: findOpenObject(text, context, params) }
  const holders = yield* listHolders(request, context.snapshot, settings)
  return { request, title: formatVerbAndTarget(normalizeRequest(request)), ...limitHolders(holders) }
}

/**
 * Shortens the lists of subjects to the display limit. They share one limit, and those who can send the
 * request itself come first.
 */
function limitHolders(result: Holders): Limited<Holders> {
  const { holders, byOtherVerbs = [], forSomeNames } = result
  const shownHolders = holders.slice(0, DISPLAY_LIMITS.entries)
  const shownByOtherVerbs = byOtherVerbs.slice(0, DISPLAY_LIMITS.entries - shownHolders.length)
  const room = DISPLAY_LIMITS.entries - shownHolders.length - shownByOtherVerbs.length
  return {
    ...result,
    holders: shownHolders,
    byOtherVerbs: shownByOtherVerbs,
    ...(forSomeNames && { forSomeNames: forSomeNames.slice(0, room) }),
    ...countLeftOut([...holders, ...byOtherVerbs, ...(forSomeNames ?? [])]),
  }
}

/** Answers whichrule/subjects. */
export const handleSubjects = async (text: OpenText) => listSubjects(await awaitQueryContext(text))

function* listSubjects({ snapshot, options }: QueryContext): Task<SubjectsResult> {
  const deployed = yield* targetWithNames(snapshot, options)
  const listSubjectsOfKind = (kind: 'User' | 'Group') =>
    [...new Set(listRequestNames(snapshot, kind, { deployed }))].sort().map(name => {
      const account = kind === 'User' && parseServiceAccountUser(name)
      return account ? { kind: 'ServiceAccount', name: `${account.namespace}/${account.name}` } : { kind, name }
    })
  const users = listSubjectsOfKind('User').sort((a, b) => a.kind.localeCompare(b.kind))
  return [...users, ...listSubjectsOfKind('Group')].filter(({ name }) => name !== '' && !hasPlaceholder(name))
}

const toQueryOptions = ({ session }: OpenText, { snapshot, options }: QueryContext) => ({
  ...options,
  locate: (object: KubernetesObject) => relocateObject(object, snapshot, session.converter),
})

/** Reads `params.groups`. Skips values that are not strings. Returns undefined if the client has sent no list. */
function readGroupsParam(params: unknown): string[] | undefined {
  const { groups } = isObject(params) ? params : {}
  return Array.isArray(groups) ? groups.filter(group => typeof group === 'string') : undefined
}
