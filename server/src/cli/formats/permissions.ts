import {
  bindingInWords,
  dependsOnLines,
  deploymentLines,
  namespaceInWords,
  sourceInWords,
} from '../../api/answer-notes.ts'
import type { Holders, Permissions } from '../../api/permissions.ts'
import type { ApiRequest } from '../../api/request.ts'
import type { Range } from '../../api/text.ts'
import { countRuleFromOne } from '../../kubernetes/rule-number.ts'
import { requestTitle } from '../../request/format-request.ts'
import { ANY_NAMESPACE } from '../../request/normalize.ts'
import { type Paint, paintFor } from '../color.ts'
import { printable } from '../printable.ts'
import type { View } from '../report.ts'

/** What a user can do: one line for each rule, with the namespace, the grant and its place. */
export function permissionsText(
  { user, groups, permissions, ...notes }: Permissions,
  { color, nameObject }: View,
): string {
  const paint = paintFor(color)
  const who = groups.length === 0 ? user : `${user} (${groups.join(', ')})`
  const rows = permissions.map(({ namespace, words, by, ...place }) => ({
    cells: [namespaceInWords(namespace), words, bindingInWords(place)],
    where: `${countRuleFromOne(by)}  ${formatLocation(place, nameObject)}`,
  }))
  const certain = notes.dependsOn.length > 0 ? 'certain ' : ''
  const none = rows.length === 0 ? [`no ${certain}permissions in ${sourceInWords(notes)}`] : table(rows, paint)
  return lines([paint.bold(printable(who)), ...none, ...noteLines(notes, paint)])
}

/** Who can send a request: one line for each subject. */
export function holdersText({ holders, ...notes }: Holders, request: ApiRequest, { color, nameObject }: View): string {
  const paint = paintFor(color)
  const { user, groups, ...asked } = request
  const rows = holders.map(({ kind, name, namespace, grantedIn, by, ...place }) => ({
    cells: [
      `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`,
      ...(asked.namespace === ANY_NAMESPACE ? [namespaceInWords(grantedIn)] : []),
      countRuleFromOne(by),
      bindingInWords(place),
    ],
    where: formatLocation(place, nameObject),
  }))
  const none = rows.length === 0 ? [`no one, according to ${sourceInWords(notes)}`] : table(rows, paint)
  return lines([paint.bold(printable(grantTitle(asked))), ...none, ...noteLines(notes, paint)])
}

const noteLines = ({ dependsOn, byDefault, ...about }: Omit<Holders, 'holders'>, paint: Paint): string[] => [
  ...dependsOnLines(dependsOn).map(line => `${paint.result('depends', '?')} ${printable(line)}`),
  ...(byDefault.length === 0 ? [] : [printable(`In every cluster: ${byDefault.join('; ')}`)]),
  ...deploymentLines(about).map(line => paint.dim(printable(line))),
]

/** Without the user, who is ignored. */
const grantTitle = (asked: Omit<ApiRequest, 'user' | 'groups'>): string =>
  requestTitle({ ...asked, user: '' }).split(' · ')[0] ?? ''

interface TableRow {
  cells: string[]
  where: string
}

function table(rows: readonly TableRow[], paint: Paint): string[] {
  const widths = (rows[0]?.cells ?? []).map((_, i) => Math.max(...rows.map(({ cells }) => (cells[i] ?? '').length)))
  return rows.map(({ cells, where }) => {
    const padded = cells.map((cell, i) => printable(cell).padEnd(widths[i] ?? 0))
    return `${padded.join('  ')}  ${paint.dim(printable(where))}`
  })
}

const formatLocation = ({ uri, range }: { uri: string; range: Range }, nameObject: View['nameObject']): string =>
  nameObject?.(uri, range) ?? `${uri}:${range.start.line + 1}`

const lines = (all: readonly string[]): string => `${all.join('\n')}\n`
