/**
 * Compares the roles in the files with an audit log.
 * It joins two analyzers, because only the audit policy tells "unused" from "not logged".
 */

import { findPublishedPolicy } from '../../analyzers/audit-policy/model/published-policies.ts'
import type { JudgedPermission } from '../../analyzers/rbac/permissions/usage/judge.ts'
import type { LogEvidence } from '../../analyzers/rbac/permissions/usage/log-evidence.ts'
import { isUnused } from '../../analyzers/rbac/permissions/usage/prune-changes.ts'
import { emptyProvenance } from '../../api/answer-notes.ts'
import { formatTargetNames } from '../../api/target-names.ts'
import type { PermissionUsage, Pruning, Usage, UsageOptions } from '../../api/usage.ts'
import { runSync, type Task } from '../../base/task.ts'
import type { Locate } from '../../objects/object.ts'
import { type LogSummary, summarizeEvents } from '../../request/document/log-summary.ts'
import { snapshotForQuery } from '../../workspace/snapshot/query-snapshot.ts'
import { renewBudget, type Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readResourceNames } from '../query/known-names.ts'
import { createRangeAdder } from '../query/permissions.ts'
import { listAuditPolicies, weighLog } from './evidence.ts'
import { findLoggedNamespace, judgeInstallations, type UsageRow } from './judge-installation.ts'
import { applyRoleEdits, pruneRoles } from './prune.ts'

type UsageSettings = UsageOptions & { locate?: Locate }

type AddRange = ReturnType<typeof createRangeAdder>

/** Lists the object names that roles and audit policies tell apart. A summary of a log counts all other names together. */
export function* listDistinguishedNames(snapshot: Snapshot, options: UsageOptions): Task<Set<string>> {
  const { evidence } = weighLog(summarizeEvents([], new Set()), snapshot, options)
  const { rows } = yield* judgeInstallations(evidence, snapshotForQuery(snapshot, options), options)
  const ofPolicies = listAuditPolicies(snapshot, options).flatMap(({ object }) => object.memo(readResourceNames))
  return new Set([...listNamesOfRoles(rows), ...ofPolicies])
}

const listNamesOfRoles = (rows: readonly UsageRow[]): string[] =>
  rows.flatMap(({ value }) => value.flatMap(({ role }) => role.object.memo(readResourceNames)))

/** Puts what no file places into the namespace that the log shows. The summary only has the resourceNames of the first place. */
function* judgeInLoggedNamespace(evidence: LogEvidence, snapshot: Snapshot, options: UsageOptions) {
  const judged = { ...(yield* judgeInstallations(evidence, snapshot, options)), settings: options }
  const namespace = options.namespace === undefined ? findLoggedNamespace(judged.rows) : undefined
  if (namespace === undefined || namespace === 'default') return judged
  const settings = { ...options, namespace }
  const placed = { ...(yield* judgeInstallations(evidence, snapshot, settings)), settings }
  const names = new Set(listNamesOfRoles(judged.rows))
  return listNamesOfRoles(placed.rows).every(name => names.has(name)) ? placed : judged
}

/** Implements `Workspace.usage`. JavaScript callers can pass anything, and a whole log is one text. */
export function findUsageOfEvents(log: Iterable<unknown>, snapshot: Snapshot, options: UsageOptions): Usage {
  const items = typeof log !== 'string' && Symbol.iterator in Object(log) ? log : [log]
  const summary = summarizeEvents(items, runSync(listDistinguishedNames(snapshot, options)))
  return runSync(findUsage(summary, snapshot, options))
}

/** `summary` must have been made with the names of `listDistinguishedNames`. */
export function* findUsage(
  summary: LogSummary,
  wholeSnapshot: Snapshot,
  { locate, ...options }: UsageSettings,
): Task<Usage> {
  const snapshot = snapshotForQuery(wholeSnapshot, options)
  renewBudget(snapshot)
  const { evidence, period: log, problem, auditPolicies } = weighLog(summary, wholeSnapshot, options)
  const { rows, provenance, settings } = yield* judgeInLoggedNamespace(evidence, snapshot, options)
  if (rows.length > 1) {
    const names = formatTargetNames(rows.map(({ name }) => name))
    const message = `A log is from one installation, but these files have several: ${names}`
    return { log, permissions: [], problem: { id: 'several-installations', message }, ...emptyProvenance() }
  }
  const [row] = rows
  const addRange = createRangeAdder(locate)
  const permissions = (row?.value ?? []).flatMap(judged =>
    judged.isAsked ? judged.permissions.map(each => toPermissionUsage(each, addRange)) : [],
  )
  function* judgeAgain(edited: Snapshot): Task<UsageRow | undefined> {
    return (yield* judgeInstallations(evidence, edited, settings)).rows[0]
  }
  const pruning =
    settings.prune &&
    (row ? yield* findPruning({ snapshot, row, options: settings, judgeAgain }, addRange) : NO_PRUNING)
  const optional = {
    ...(auditPolicies.length > 0 && { auditPolicies }),
    ...(auditPolicies.length > 0 &&
      findPublishedPolicy(options.auditPolicy ?? '') && { isPolicyPublished: true as const }),
    ...(problem && { problem }),
    ...(pruning && { pruning }),
  }
  return { log, permissions, ...optional, ...(yield* provenance()) }
}

const NO_PRUNING: Pruning = { files: [], removed: 0, refusals: [] }

function toPermissionUsage({ rule, droppingRule, ...draft }: JudgedPermission, addRange: AddRange): PermissionUsage {
  const { uri, range } = droppingRule ? addRange(droppingRule) : { uri: '', range: undefined }
  // A published policy is in no file.
  return { ...addRange(draft), ...(range && !findPublishedPolicy(uri) && { auditRule: { uri, range } }) }
}

function* findPruning(context: Parameters<typeof pruneRoles>[0], addRange: AddRange): Task<Pruning> {
  const roleEdits = yield* pruneRoles(context)
  const accepted = roleEdits.filter(({ refusal }) => refusal === undefined)
  return {
    files: Array.from(applyRoleEdits(accepted, context.snapshot), ([uri, text]) => ({ uri, text })),
    removed: accepted.flatMap(({ judged }) => judged.permissions.filter(isUnused)).length,
    refusals: roleEdits.flatMap(({ judged, refusal: reason }) => {
      const unused = judged.permissions.find(isUnused)
      const { uri, range } = (unused && addRange(unused)) ?? {}
      return reason !== undefined && uri !== undefined && range ? { role: judged.role.title, reason, uri, range } : []
    }),
  }
}
