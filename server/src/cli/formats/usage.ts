/** Formats the output of `permissions --log`. */

import { formatFileLine, formatTargetLines, withPeriod } from '../../api/answer-notes.ts'
import type { Range } from '../../api/text.ts'
import type { PermissionUsage, Pruning, Usage } from '../../api/usage.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { formatQuantity } from '../../base/wording.ts'
import { createColumn } from '../../output/columns.ts'
import { formatCommentLine, formatCommentSection } from '../../output/edit-comments.ts'
import {
  formatPruneTitle,
  formatUsageHeading,
  formatUsageStatus,
  formatUsedPermission,
  summarizeUsage,
  USAGE_SIGNS,
} from '../../output/usage.ts'
import type { View } from '../check/report.ts'
import { createPaint } from '../terminal/color.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { formatJsonOutput } from './json.ts'
import { type FileChange, formatPatch, toJsonEdit } from './patch.ts'

const RESULTS = { used: 'match', unused: 'no-match', 'not known': 'depends' } as const

const formatPlace = ({ uri, range }: { uri: string; range: Range }, { nameObject }: View): string =>
  toPrintableLine(nameObject?.(uri, range) ?? formatFileLine(uri, range))

export function formatUsageText(usage: Usage, view: View): string {
  const paint = createPaint(view.color)
  const hasUnused = usage.permissions.some(({ status }) => status === 'unused')
  const roles = Array.from(Map.groupBy(usage.permissions, ({ role }) => role))
  const lines = [
    paint.bold(toPrintableLine(formatUsageHeading(usage))),
    ...roles.flatMap(([role, permissions]) => [paint.bold(toPrintableLine(role)), ...formatRole(permissions, view)]),
    ...summarizeUsage(usage).map(sentence => toPrintableLine(withPeriod(sentence))),
    ...formatTargetLines(usage).map(line => paint.dim(toPrintableLine(line))),
    ...(hasUnused ? ['To get the edit that removes what is unused, add --prune.'] : []),
  ]
  return `${lines.join('\n')}\n`
}

/** The permissions that are not known for one reason about the whole role share a line. */
function formatRole(permissions: readonly PermissionUsage[], view: View): string[] {
  const paint = createPaint(view.color)
  const merged = permissions.filter(({ isForWholeRole }) => isForWholeRole)
  const rows = [
    ...(['used', 'unused', 'not known'] as const)
      .flatMap(status => permissions.filter(permission => permission.status === status && !permission.isForWholeRole))
      .map(permission => ({ permission, name: formatUsedPermission(permission) })),
    ...merged.slice(0, 1).map(permission => ({
      permission,
      name: merged.length > 1 ? formatQuantity(merged.length, 'permission') : formatUsedPermission(permission),
    })),
  ].map(row => ({ ...row, name: toPrintableLine(row.name) }))
  const padName = createColumn(rows.map(({ name }) => name))
  const padStatus = createColumn(
    rows.flatMap(({ permission }) => (permission.reason ? [] : formatUsageStatus(permission))),
  )
  return rows.map(({ permission, name }) => {
    const { status, auditRule = permission } = permission
    const sign = paint.result(RESULTS[status], USAGE_SIGNS[status])
    const statusText = padStatus(toPrintableLine(formatUsageStatus(permission)))
    return `  ${sign} ${padName(name)}  ${statusText}  ${paint.dim(formatPlace(auditRule, view))}`
  })
}

/** All prose is printed as comments, so that the output can be piped to git apply. */
export function formatPruningText(
  usage: Usage,
  { removed, refusals }: Pruning,
  changes: readonly FileChange[],
  terminal: Terminal & View,
): string {
  const listUnused = (role: string) =>
    usage.permissions
      .filter(permission => permission.role === role && permission.status === 'unused')
      .map(permission => `  ${formatUsedPermission(permission)}  ${formatPlace(permission, terminal)}`)
  const sentences = [formatUsageHeading(usage), ...summarizeUsage(usage)].map(withPeriod)
  return [
    [...sentences, ...formatTargetLines(usage)].map(formatCommentLine).join(''),
    removed > 0 ? formatCommentLine(formatPruneTitle(removed)) + formatPatch(changes, terminal) : '',
    formatCommentSection('Not known:', usage.problem ? [] : listDoubtsOfRoles(usage)),
    formatCommentSection(
      'No edit removes:',
      refusals.flatMap(({ role, reason }) => [`${role}: ${withPeriod(reason)}`, ...listUnused(role)]),
    ),
  ]
    .filter(Boolean)
    .join('\n')
}

/** Without these, a role that stays as it is would look as if all of it were used. */
const listDoubtsOfRoles = ({ permissions }: Usage): string[] => [
  ...new Set(permissions.flatMap(({ role, reason, isForWholeRole }) => (isForWholeRole ? `${role}: ${reason}.` : []))),
]

export function formatUsageJson(usage: Usage, changes: readonly FileChange[], terminal: Terminal & View): string {
  const pruning = usage.pruning && { ...usage.pruning, ...toJsonEdit(changes, terminal.cwd) }
  return formatJsonOutput({ ...usage, pruning }, terminal)
}
