import type { CancellationToken } from 'vscode-languageserver'
import { readAdminChain } from '../../api/admin-paths.ts'
import { ADMIN_REQUEST } from '../../api/admin-request.ts'
import { attributeToShown } from '../../api/installations.ts'
import type { Holders, Who } from '../../api/permissions.ts'
import type { RequestProblem } from '../../api/request.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import { listRequestNames } from '../../features/editor/questions/names.ts'
import { type ExplainSettings, explainRequest } from '../../features/query/explain.ts'
import { listHolders, listPermissions } from '../../features/query/permissions.ts'
import { getRequestFiles } from '../../features/query/request-files.ts'
import { findUsage, listDistinguishedNames } from '../../features/usage/usage.ts'
import { parseServiceAccountUser } from '../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { formatVerbAndTarget } from '../../request/line/format-request.ts'
import { normalizeRequest } from '../../request/model/normalize.ts'
import { requestProblem } from '../../request/model/problem.ts'
import { createUser, DEFAULT_USER } from '../../request/model/user.ts'
import { mainRequest } from '../../request/parse-request.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { targetWithNames } from '../../workspace/target-selection/open-target.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isObject, readTextParam } from '../connection/params.ts'
import { runCancellable } from '../connection/turn.ts'
import { relocateObject } from '../files/located-object.ts'
import type { HoldersResult, Limited, PermissionsResult, SubjectsResult } from '../protocol.ts'
import { awaitQueryContext, type QueryContext } from '../session/query-context.ts'
import type { OpenText } from '../session/session.ts'
import { type ChosenPolicy, readAuditPolicyParam } from './audit-policy-param.ts'
import { parseAccessQuestion } from './parse-question.ts'
import { findOpenObject } from './requested-objects.ts'
import { markUsedActions, type ReadLogs, readSelectedLogs, toPruneResult, toUsageReport } from './usage.ts'

/** Answers whichrule/permissions for a file and its related files, as shown in the editor. */
export async function handlePermissions(text: OpenText, params: unknown, token: CancellationToken) {
  const context = await awaitQueryContext(text)
  return answerPermissions(context, text, params, await readLogsParam(context, text, params, token))
}

/** Answers whichrule/prune. */
export async function handlePrune(text: OpenText, params: unknown, token: CancellationToken) {
  const context = await awaitQueryContext(text)
  const logs = await readLogsParam(context, text, params, token)
  if (!logs) return null
  if (logs.problems.length > 0) return { edits: [], reason: logs.problems.join(' ') }
  const settings = { ...toUsageOptions(text, context, logs), who: readWhoParams(params), prune: true }
  return toPruneResult(findUsage(logs.summary, logs.snapshot, settings), logs.snapshot, text.session.client.encoding)
}

type LogsWithPolicy = ReadLogs & Omit<ChosenPolicy, 'problem'>

async function readLogsParam(
  context: QueryContext,
  text: OpenText,
  params: unknown,
  token: CancellationToken,
): Promise<LogsWithPolicy | undefined> {
  const { logs } = isObject(params) ? params : {}
  if (logs === undefined || logs === null) return undefined
  const { problem, ...policy } = await readAuditPolicyParam(params, context.snapshot, text.session)
  const options = { ...context.options, who: readWhoParams(params), auditPolicy: policy.auditPolicy }
  const names = await runCancellable(
    listDistinguishedNames(policy.snapshot, options),
    () => token.isCancellationRequested,
  )
  const read = names && (await readSelectedLogs(logs, names, text.session, token))
  return read && { ...read, ...policy, problems: [...read.problems, ...(problem === undefined ? [] : [problem])] }
}

const toUsageOptions = (text: OpenText, context: QueryContext, { snapshot, auditPolicy }: LogsWithPolicy) => ({
  ...toQueryOptions(text, { ...context, snapshot }),
  auditPolicy,
})

/** Lists the permissions of the user and groups in `params`, up to the display limit. `leftOut` counts the others. */
function* answerPermissions(
  context: QueryContext,
  text: OpenText,
  params: unknown,
  logs: LogsWithPolicy | undefined,
): Task<PermissionsResult> {
  const who = readWhoParams(params)
  const options = toQueryOptions(text, context)
  const listing = yield* listPermissions(who, context.snapshot, options)
  const permissions = listing.permissions.slice(0, DISPLAY_LIMITS.entries)
  const adminPath = yield* findAdminPath(who, context.snapshot, options)
  const result = { ...listing, permissions, ...countLeftOut(listing.permissions), ...(adminPath && { adminPath }) }
  if (!logs) return result
  // The rest of a log can show that a permission is needed.
  if (logs.problems.length > 0)
    return { ...result, usage: { period: 'Not read', sentences: logs.problems, unused: [], unknown: [] } }
  const usage = yield* findUsage(logs.summary, logs.snapshot, { ...toUsageOptions(text, context, logs), who })
  return { ...result, permissions: markUsedActions(permissions, usage), usage: toUsageReport(usage, logs.summary) }
}

function* findAdminPath(who: Who, snapshot: Snapshot, options: ExplainSettings): Task<PermissionsResult['adminPath']> {
  const { user, doubt, ...details } = getRequestFiles(snapshot, options).user(who.user, options.namespace)
  const request = { ...ADMIN_REQUEST, ...createUser(user || DEFAULT_USER, who.groups), ...details }
  const [answer] = doubt ? [] : yield* explainRequest(request, snapshot, options)
  const row = answer?.table?.find(({ word }) => word === 'Allowed')?.targets[0]
  const [shown] = row === undefined ? [answer] : yield* explainRequest(request, snapshot, { ...options, row })
  const chain = shown && readAdminChain(shown)
  if (!chain) return undefined
  const [reason, ...notes] = shown.sentences.map(sentence => sentence.text)
  return { ...chain, title: attributeToShown(reason ?? '', shown), notes }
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
  const { holders, byOtherVerbs = [], forSomeNames, possibleHolders } = result
  const shownHolders = holders.slice(0, DISPLAY_LIMITS.entries)
  const shownByOtherVerbs = byOtherVerbs.slice(0, DISPLAY_LIMITS.entries - shownHolders.length)
  const room = DISPLAY_LIMITS.entries - shownHolders.length - shownByOtherVerbs.length
  return {
    ...result,
    holders: shownHolders,
    byOtherVerbs: shownByOtherVerbs,
    ...(forSomeNames && { forSomeNames: forSomeNames.slice(0, room) }),
    ...(possibleHolders && { possibleHolders: possibleHolders.slice(0, room) }),
    ...countLeftOut([...holders, ...byOtherVerbs, ...(forSomeNames ?? possibleHolders ?? [])]),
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

/** Reads `params.user` and `params.groups`. Skips groups that are not strings. */
function readWhoParams(params: unknown): Who {
  const { groups } = isObject(params) ? params : {}
  const user = readTextParam(params, 'user')
  return { user, ...(Array.isArray(groups) && { groups: groups.filter(group => typeof group === 'string') }) }
}
