import { formatAdminStep, listPathSections, listShownSteps, type PathGroup } from '../../api/admin-paths.ts'
import { ADMIN_REQUEST } from '../../api/admin-request.ts'
import {
  formatBindingVia,
  formatDependsOnLines,
  formatFileLine,
  formatHolderLimit,
  formatHolderName,
  formatNamespace,
  formatNoHolders,
  formatPassedFilesLines,
  formatSource,
  formatTargetLines,
} from '../../api/answer-notes.ts'
import type { AdminStep, Holder, Holders, Permissions } from '../../api/permissions.ts'
import type { ApiRequest } from '../../api/request.ts'
import type { Range } from '../../api/text.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { listAnd } from '../../base/wording.ts'
import { formatGrantingRule } from '../../kubernetes/rule-number.ts'
import { formatVerbAndTarget } from '../../request/line/format-request.ts'
import { ANY_NAMESPACE, normalizeRequest } from '../../request/model/normalize.ts'
import type { View } from '../check/report.ts'
import { createPaint, type Paint } from '../terminal/color.ts'
import { fitsOnLine, formatGrantTable, type GrantRow, wrapLine } from './grant-table.ts'

/** What a user can do: one line for each rule, with the namespace, the grant and its place. */
export function formatPermissionsText(
  { user, groups, permissions, ...notes }: Permissions,
  { color, nameObject }: View,
): string {
  const paint = createPaint(color)
  const who = groups.length === 0 ? user : `${user} (${groups.join(', ')})`
  const rows = permissions.map(({ namespace, words, actions, ...grant }) => ({
    heading: [formatNamespace(namespace), words],
    details: [formatBindingVia(grant)],
    where: `${formatGrantingRule(grant)}  ${formatLocation(grant, nameObject)}`,
    dangers: [...new Set(actions.flatMap(({ danger }) => danger ?? []))],
  }))
  const qualifier = notes.dependsOn.length > 0 ? 'certain ' : ''
  const bodyLines =
    rows.length === 0
      ? [`no ${qualifier}permissions in ${toPrintableLine(formatSource(notes))}`]
      : formatGrantTable(rows, paint)
  return lines([...wrapLine(who).map(paint.bold), ...bodyLines, ...noteLines(notes, rows.length > 0, paint)])
}

/** Who can send a request: each subject once, with a line for each of its bindings. */
export function formatHoldersText(
  { holders, byOtherVerbs, forSomeNames, ...notes }: Holders,
  request: ApiRequest,
  view: View,
): string {
  const paint = createPaint(view.color)
  const { user, groups, ...requestWithoutUser } = request
  const rowOf = (holder: Holder, index: number): GrantRow => ({
    heading: [index === 0 ? formatHolderName(holder) : ''],
    details: [
      ...[formatHolderLimit(holder)].filter(Boolean),
      ...(requestWithoutUser.namespace === ANY_NAMESPACE ? [formatNamespace(holder.grantedIn)] : []),
      formatGrantingRule(holder),
      formatBindingVia(holder),
    ],
    where: formatLocation(holder, view.nameObject),
  })
  const tableOf = (listedHolders: Holder[]) => {
    const bySubject = [...Map.groupBy(listedHolders, formatHolderName).values()]
    const rows = bySubject.flatMap(subjectHolders => subjectHolders.map(rowOf))
    return formatGrantTable(rows, paint)
  }
  return lines([
    paint.bold(toPrintableLine(grantTitle(requestWithoutUser))),
    ...(holders.length === 0 ? [toPrintableLine(formatNoHolders(notes))] : tableOf(holders)),
    ...(byOtherVerbs ? [paint.bold('The same data with other verbs'), ...tableOf(byOtherVerbs)] : []),
    ...(forSomeNames ? [paint.bold('Only some named objects'), ...tableOf(forSomeNames)] : []),
    ...noteLines(notes, holders.length > 0, paint),
  ])
}

/** Who is cluster-admin, and the steps with which others can or may become it. */
export function formatAdminPathsText(listing: Holders, view: View): string {
  const paint = createPaint(view.color)
  const formatGrant = ({ via, uri, range }: AdminStep) =>
    paint.dim(
      toPrintableLine(uri !== undefined && range ? `${via}  ${formatLocation({ uri, range }, view.nameObject)}` : via),
    )
  const formatGroup = (group: PathGroup, type: AdminStep['type']): string[] => {
    const { onlyIn } = group.holders[0]
    const names = wrapLine(group.names + (onlyIn ? ` (only in ${listAnd(onlyIn)})` : ''), '  ').join('\n')
    const [first] = group.steps
    if (first && type === 'admin') return [`${names}  ${formatGrant(first)}`]
    if (first && type === 'possible' && first.type === type)
      return [`${names}  ${toPrintableLine(first.permission)}  ${formatGrant(first)}`]
    const formatStep = (step: AdminStep, i: number, { length }: readonly AdminStep[]) =>
      `  ${i === length - 1 ? '└' : '├'} ${toPrintableLine(formatAdminStep(step, i))}  ${formatGrant(step)}`
    return [names, ...listShownSteps(group).map(formatStep)]
  }
  const sections = listPathSections(listing).flatMap(({ title, type, groups }) => [
    `${type === 'possible' ? `${paint.result('depends', '?')} ` : ''}${paint.bold(title)}`,
    ...groups.flatMap(group => formatGroup(group, type)),
  ])
  return lines([
    paint.bold(`${ADMIN_REQUEST.verb} ${ADMIN_REQUEST.resource}`),
    ...(sections.length > 0 ? sections : [toPrintableLine(formatNoHolders(listing))]),
    ...noteLines(listing, sections.length > 0, paint),
  ])
}

/** A list without rows already names its source. */
const noteLines = (
  { dependsOn, byDefault, ...about }: Omit<Holders, 'holders'>,
  hasRows: boolean,
  paint: Paint,
): string[] => [
  ...(hasRows ? formatPassedFilesLines(about) : []),
  ...formatDependsOnLines(dependsOn).map(line => `${paint.result('depends', '?')} ${wrapLine(line).join('\n')}`),
  ...formatDefaultGrants(byDefault),
  ...formatTargetLines(about).flatMap(line => wrapLine(line).map(paint.dim)),
]

/** One line, or one for each subject if that is too long. */
function formatDefaultGrants(grants: readonly string[]): string[] {
  if (grants.length === 0) return []
  const line = toPrintableLine(`In every cluster: ${grants.join('; ')}`)
  return fitsOnLine(line) ? [line] : ['In every cluster:', ...grants.flatMap(grant => wrapLine(grant, '  '))]
}

/** Without the user, who is ignored. */
const grantTitle = (asked: Omit<ApiRequest, 'user' | 'groups'>): string =>
  formatVerbAndTarget(normalizeRequest({ ...asked, user: '' }))

const formatLocation = ({ uri, range }: { uri: string; range: Range }, nameObject: View['nameObject']): string =>
  nameObject?.(uri, range) ?? formatFileLine(uri, range)

const lines = (texts: readonly string[]): string => `${texts.join('\n')}\n`
