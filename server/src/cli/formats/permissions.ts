import {
  formatBindingVia,
  formatDependsOnLines,
  formatDeploymentLines,
  formatFileLine,
  formatHolderName,
  namespaceInWords,
  sourceInWords,
} from '../../api/answer-notes.ts'
import type { Holder, Holders, Permissions } from '../../api/permissions.ts'
import type { ApiRequest } from '../../api/request.ts'
import type { Range } from '../../api/text.ts'
import { groupBy } from '../../base/group-by.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { countRuleFromOne } from '../../kubernetes/rule-number.ts'
import { createColumn } from '../../output/columns.ts'
import { formatVerbAndTarget } from '../../request/format-request.ts'
import { ANY_NAMESPACE, normalizeRequest } from '../../request/normalize.ts'
import { createPaint, type Paint } from '../color.ts'
import type { View } from '../report.ts'

/** What a user can do: one line for each rule, with the namespace, the grant and its place. */
export function formatPermissionsText(
  { user, groups, permissions, ...notes }: Permissions,
  { color, nameObject }: View,
): string {
  const paint = createPaint(color)
  const who = groups.length === 0 ? user : `${user} (${groups.join(', ')})`
  const rows = permissions.map(({ namespace, words, by, actions, ...place }) => ({
    cells: [namespaceInWords(namespace), words, formatBindingVia(place)],
    where: `${countRuleFromOne(by)}  ${formatLocation(place, nameObject)}`,
    dangers: [...new Set(actions.flatMap(({ danger }) => danger ?? []))],
  }))
  const certain = notes.dependsOn.length > 0 ? 'certain ' : ''
  const none = rows.length === 0 ? [`no ${certain}permissions in ${sourceInWords(notes)}`] : table(rows, paint)
  return lines([paint.bold(toPrintableLine(who)), ...none, ...noteLines(notes, paint)])
}

/** Who can send a request: each subject once, with a line for each of its bindings. */
export function formatHoldersText(
  { holders, byOtherVerbs, ...notes }: Holders,
  request: ApiRequest,
  view: View,
): string {
  const paint = createPaint(view.color)
  const { user, groups, ...asked } = request
  const rowOf = (holder: Holder, index: number) => ({
    cells: [
      index === 0 ? formatHolderName(holder) : '',
      ...(holder.verb ? [holder.verb] : []),
      ...(asked.namespace === ANY_NAMESPACE ? [namespaceInWords(holder.grantedIn)] : []),
      countRuleFromOne(holder.by),
      formatBindingVia(holder),
    ],
    where: formatLocation(holder, view.nameObject),
  })
  const rowsOf = (listedHolders: Holder[]) =>
    [...groupBy(listedHolders, formatHolderName).values()].flatMap(subjectHolders => subjectHolders.map(rowOf))
  return lines([
    paint.bold(toPrintableLine(grantTitle(asked))),
    ...(holders.length === 0 ? [`no one, according to ${sourceInWords(notes)}`] : table(rowsOf(holders), paint)),
    ...(byOtherVerbs ? [paint.bold('The same data with other verbs'), ...table(rowsOf(byOtherVerbs), paint)] : []),
    ...noteLines(notes, paint),
  ])
}

const noteLines = ({ dependsOn, byDefault, ...about }: Omit<Holders, 'holders'>, paint: Paint): string[] => [
  ...formatDependsOnLines(dependsOn).map(line => `${paint.result('depends', '?')} ${toPrintableLine(line)}`),
  ...(byDefault.length === 0 ? [] : [toPrintableLine(`In every cluster: ${byDefault.join('; ')}`)]),
  ...formatDeploymentLines(about).map(line => paint.dim(toPrintableLine(line))),
]

/** Without the user, who is ignored. */
const grantTitle = (asked: Omit<ApiRequest, 'user' | 'groups'>): string =>
  formatVerbAndTarget(normalizeRequest({ ...asked, user: '' }))

interface TableRow {
  cells: string[]
  where: string
  dangers?: string[]
}

function table(rows: readonly TableRow[], paint: Paint): string[] {
  const columns = (rows[0]?.cells ?? []).map((_, i) =>
    createColumn(rows.map(({ cells }) => toPrintableLine(cells[i] ?? ''))),
  )
  return rows.flatMap(({ cells, where, dangers = [] }) => {
    const padded = columns.map((pad, i) => pad(toPrintableLine(cells[i] ?? '')))
    const marks = dangers.map(danger => paint.severity('error', `  ! can ${toPrintableLine(danger)}`))
    return [`${padded.join('  ')}  ${paint.dim(toPrintableLine(where))}`, ...marks]
  })
}

const formatLocation = ({ uri, range }: { uri: string; range: Range }, nameObject: View['nameObject']): string =>
  nameObject?.(uri, range) ?? formatFileLine(uri, range)

const lines = (texts: readonly string[]): string => `${texts.join('\n')}\n`
