/** Formats diff entries as report lines. */

import { formatPermissions, formatSubjectName } from '../../analyzers/shared/granted-rule.ts'
import { quoteIfNeeded } from '../../analyzers/shared/quoting.ts'
import { formatAuditChange } from '../../analyzers/shared/recordings.ts'
import type {
  AuditChange,
  AuditFlagChange,
  Diff,
  DiffEntry,
  DriverChange,
  NotCompared,
  PermissionChange,
} from '../../api/diff.ts'
import { listAnd } from '../../base/wording.ts'

/**
 * '+' opens access, '-' closes it, '~' is another change, '?' depends on a gap, and '=' lists an allowed connection of
 * a new or newly isolated workload.
 */
type Sign = '+' | '-' | '~' | '?' | '='

export interface Line {
  sign: Sign
  text: string
  /** What it allows: "can read Secrets". */
  danger?: string
  /** "depends on the objects from …". Missing if the line above has the same. */
  gap?: string
  /** Set for a change that was not compared. `text` is then in words what `change` has. */
  omission?: Pick<NotCompared, 'change' | 'changedLine'> & { label?: string }
}

/** A line before `addGapNotesToBlocks` has turned its `dependsOn` into a note. */
export interface DraftLine extends Omit<Line, 'gap'> {
  dependsOn?: readonly string[]
  /** The names by which other lines depend on this one. */
  reasons?: readonly string[]
  /** The counter in the totals that this connection line increments. */
  counts?: 'opened' | 'closed' | 'isolated' | 'deselected' | 'added' | 'removed'
}

/** An entry in words. `title`: the subject, workload, policy or driver that it is about. */
export interface Described {
  entry: DiffEntry
  title: string
  lines: DraftLine[]
}

/**
 * Formats permission, audit and driver entries. Connections are formatted separately, because several entries can share
 * a line.
 */
export const describeDiffEntries = ({ permissions, audit, auditFlags = [], drivers }: Diff): Described[] => [
  ...permissions.map(describePermission),
  ...auditFlags.map(describeAuditFlag),
  ...audit.map(describeAudit),
  ...drivers.map(describeDriver),
]

export function draftDiffLine(
  sign: Sign,
  text: string,
  { danger, dependsOn }: Pick<DiffEntry, 'danger' | 'dependsOn'>,
): DraftLine {
  const warning = danger !== undefined && { danger: `can ${danger}` }
  if (!dependsOn) return { sign, text, ...warning }
  return { sign: '?', text: `${MAYBE[sign] ?? ''}${text}`, ...warning, dependsOn }
}

const MAYBE: Readonly<Partial<Record<Sign, string>>> = { '+': 'may gain: ', '-': 'may lose: ' }

/** Dangerous lines come first, then those that open something. */
export const rankDiffLine = ({ sign, danger }: DraftLine): number => (danger ? -1 : '+?~-='.indexOf(sign))

export const sortDiffLines = (lines: readonly DraftLine[]): DraftLine[] =>
  lines.toSorted((a, b) => rankDiffLine(a) - rankDiffLine(b))

function describePermission(entry: PermissionChange): Described {
  const { change, rule, buckets, keptFor, couldAlready } = entry
  if (entry.adminRoute !== undefined) {
    const line = { ...draftDiffLine('+', 'become cluster-admin', entry), danger: `through ${entry.adminRoute}` }
    return { entry, title: permissionTitle(entry), lines: [line] }
  }
  const kept = keptFor ? `, except those named ${listAnd(keptFor.map(quoteIfNeeded))}` : ''
  const note = couldAlready ? ` (no new danger: could already ${couldAlready})` : ''
  const text = `${formatPermissions(rule)}${kept}${buckets ? `, ${formatBuckets(buckets)}` : ''}${note}`
  return { entry, title: permissionTitle(entry), lines: [draftDiffLine(change === 'gained' ? '+' : '-', text, entry)] }
}

function permissionTitle({ subject, accounts, namespace }: PermissionChange): string {
  if (subject.kind === 'ClusterRole') return `Everyone with the role ${subject.name}`
  const account = accounts ? formatAccounts(subject, accounts) : ''
  return `${subject.kind} ${formatSubjectName(subject)}${account}, in ${namespace || 'all namespaces'}`
}

function formatAccounts(
  { kind }: PermissionChange['subject'],
  { before, after }: { before: string; after: string },
): string {
  const account = `ServiceAccount ${quoteIfNeeded(after)}`
  if (kind === 'Secret') return ` with the token of ${account}`
  return before === '' ? ` as ${account}` : ` as ${account} instead of ${quoteIfNeeded(before)}`
}

const formatBuckets = (buckets: readonly string[]): string =>
  buckets.length === 0
    ? 'only without a bucket'
    : `in the bucket${buckets.length > 1 ? 's' : ''} ${listAnd(buckets.map(quoteIfNeeded))}`

function describeAudit(entry: AuditChange): Described {
  const line = draftDiffLine(auditSignOf(entry), formatAuditChange(entry), entry)
  return { entry, title: 'Audit log', lines: [line] }
}

function describeAuditFlag(entry: AuditFlagChange): Described {
  // "may lose:" does not fit before a whole sentence.
  const line = draftDiffLine(entry.dependsOn ? '~' : auditSignOf(entry), `--${entry.flag}: ${entry.effect}`, entry)
  return { entry, title: 'Audit log', lines: [line] }
}

/** Summarizes audit entries by their direction. A count would mislead, because each entry is an example of many requests. */
export const AUDIT_EFFECTS = {
  less: 'less audit logging',
  more: 'more audit logging',
  'other stages': 'audit logging at other stages',
  elsewhere: 'audit logging to another place',
} as const

function auditSignOf({ logs }: AuditChange | AuditFlagChange): '-' | '+' | '~' {
  if (logs === 'less') return '-'
  return logs === 'more' ? '+' : '~'
}

function describeDriver(entry: DriverChange): Described {
  const { driver, field, effect, mustRecreate } = entry
  const text = `${field && `${field}: `}${effect}${mustRecreate ? ' The CSIDriver has to be deleted and created again.' : ''}`
  return { entry, title: `CSIDriver ${driver}`, lines: [draftDiffLine('~', text, entry)] }
}
