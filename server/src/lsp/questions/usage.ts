/** Compares a user's permissions with audit logs, for whichrule/permissions and whichrule/prune. */

import type { CancellationToken } from 'vscode-languageserver'
import { formatPermissionTarget } from '../../analyzers/shared/permission-words.ts'
import { withPeriod } from '../../api/answer-notes.ts'
import type { Permission } from '../../api/permissions.ts'
import type { Range } from '../../api/text.ts'
import type { PermissionUsage, Usage } from '../../api/usage.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { summarizeLogs } from '../../node/audit-log/read-log.ts'
import {
  formatPruneTitle,
  formatUsageHeading,
  formatUsageStatus,
  formatUsedPermission,
  needsAuditPolicy,
  summarizeUsage,
} from '../../output/usage.ts'
import type { LogSummary } from '../../request/document/log-summary.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { PositionEncoding } from '../connection/convert.ts'
import { readItemUris, readObjectParam } from '../connection/params.ts'
import type { AllowResult, MarkedPermission, ReachPart, UsageReport } from '../protocol.ts'
import type { Session } from '../session/session.ts'
import { toEditedFile } from './allow.ts'

export interface ReadLogs {
  summary: LogSummary
  /** Sentences about the files that could not be read to their end. */
  problems: string[]
}

/** The page is refreshed after each edit, and a log can take minutes to read. */
const lastLogs = memoizeByObject((_: Session): { key?: string; names?: ReadonlySet<string>; logs?: ReadLogs } => ({}))

/** Returns undefined if the host cannot read logs, or if the request is canceled. */
export async function readSelectedLogs(
  selection: unknown,
  names: ReadonlySet<string>,
  session: Session,
  token: CancellationToken,
): Promise<ReadLogs | undefined> {
  const last = lastLogs(session)
  const key = JSON.stringify(selection)
  if (last.key === key && [...names].every(name => last.names?.has(name))) return last.logs
  const { logs } = session.host
  if (!logs) return undefined
  const problems: string[] = []
  const summary = await summarizeLogs(readItemUris(readObjectParam(selection, 'logs').files), names, {
    ...logs,
    isCanceled: () => token.isCancellationRequested,
    fail: problem => problems.push(problem),
  })
  if (token.isCancellationRequested) return undefined
  return Object.assign(last, { key, names, logs: { summary, problems } }).logs
}

const toPart = (permission: PermissionUsage): ReachPart => ({
  text: `${formatUsedPermission(permission)} in ${permission.role}`,
  place: { uri: permission.uri, range: permission.range },
})

const listSentences = (usage: Usage): string[] => [
  ...summarizeUsage(usage).map(withPeriod),
  ...(usage.problem?.id === 'several-installations' ? ['Select one in the status bar.'] : []),
]

export function toUsageReport(usage: Usage, summary: LogSummary): UsageReport {
  const withStatus = (wanted: PermissionUsage['status']) =>
    usage.permissions.filter(({ status }) => status === wanted).slice(0, DISPLAY_LIMITS.entries)
  const byReason = Map.groupBy(usage.problem ? [] : withStatus('not known'), ({ reason = '' }) => reason)
  return {
    period: formatUsageHeading(usage),
    ...(needsAuditPolicy(usage, summary) && { needsAuditPolicy: true }),
    sentences: listSentences(usage),
    unused: withStatus('unused').map(toPart),
    unknown: Array.from(byReason, ([text, permissions]) => ({
      reason: { text, ...(permissions[0]?.auditRule && { place: permissions[0].auditRule }) },
      permissions: permissions.map(toPart),
    })),
  }
}

const toActionKey = ({ uri, range }: { uri: string; range: Range }, verb: string, requestTarget: string): string =>
  JSON.stringify([uri, range.start, verb, requestTarget])

export function markUsedActions(permissions: readonly Permission[], usage: Usage): MarkedPermission[] {
  const byAction = new Map(usage.permissions.flatMap(each => listActionKeys(each).map(key => [key, each])))
  return permissions.map(permission => ({
    ...permission,
    actions: permission.actions.map(action => {
      const judged = byAction.get(toActionKey(permission, action.verb, action.requestTarget))
      return judged ? { ...action, usage: { status: judged.status, text: formatUsageStatus(judged) } } : action
    }),
  }))
}

/** An action has one API group and at most one name. */
function listActionKeys(permission: PermissionUsage): string[] {
  const { verb, apiGroups, resource, resourceNames } = permission
  const nameLists = resourceNames.length > 0 ? resourceNames.map(name => [name]) : [[]]
  const targets = apiGroups.flatMap(group =>
    nameLists.map(names => ({ apiGroups: [group], resources: [resource], resourceNames: names, nonResourceURLs: [] })),
  )
  const url = { apiGroups, resources: [], resourceNames, nonResourceURLs: [resource] }
  return (targets.length > 0 ? targets : [url]).map(target =>
    toActionKey(permission, verb, formatPermissionTarget(target)),
  )
}

export function* toPruneResult(
  usageTask: Task<Usage>,
  snapshot: Snapshot,
  encoding: PositionEncoding,
): Task<AllowResult> {
  const usage = yield* usageTask
  const { files = [], removed = 0, refusals = [] } = usage.pruning ?? {}
  const advice = refusals.map(({ role, reason }) => `No edit for ${role}. ${withPeriod(reason)}`)
  if (removed === 0) return { edits: [], reason: (advice.length > 0 ? advice : listSentences(usage)).join(' ') }
  const title = formatPruneTitle(removed)
  const editedFiles = files.map(({ uri, text }) => toEditedFile(uri, snapshot.files.get(uri)?.text(), text, encoding))
  return { edits: [{ title, sentences: [title], files: editedFiles, objects: undefined, advice }], reason: undefined }
}
