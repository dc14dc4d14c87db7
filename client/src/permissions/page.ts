import type { Holders, Permissions, UnknownRole } from '../../../server/src/api/permissions.ts'
import { countRuleFromOne } from '../../../server/src/kubernetes/rule-number.ts'
import type { Limited } from '../../../server/src/lsp/protocol.ts'
import { escapeHtml, notesHtml, pageHtml, partHtml, type SentencePart, tableHtml } from '../page/html.ts'

/** What a user can do: one row for each rule, with a link to its line. */
export function permissionsPage(
  title: string,
  { groups, permissions, unknown, byDefault, onlyIf, leftOut }: Limited<Permissions>,
  nonce: string,
): string {
  const rows = permissions.map(one => ({
    cells: [
      partHtml(placed(one.words, one)),
      escapeHtml(where(one.namespace)),
      escapeHtml(countRuleFromOne(one.by)),
      escapeHtml(one.via),
      escapeHtml(one.subject),
    ],
  }))
  const table = tableHtml(['Can', 'Where', 'Rule', 'Binding', 'Subject'], rows, 'names')
  const body = [
    `<h1>${escapeHtml(title)}</h1>`,
    groups.length > 0 ? `<p class="notes">In the groups ${escapeHtml(groups.join(', '))}.</p>` : '',
    conditionHtml(onlyIf),
    rows.length > 0 ? table : `<p>No ${unknown.length > 0 ? 'certain ' : ''}permissions in these files.</p>`,
    notesHtml([...leftOutHtml(leftOut), ...unknown.map(unknownHtml), ...byDefault.map(defaultHtml)]),
  ]
  return pageHtml({ title, nonce, body: body.join('\n') })
}

/** Who can send a request: one row for each subject, with a link to its line. */
export function holdersPage(
  title: string,
  { holders, unknown, byDefault, onlyIf, leftOut }: Limited<Holders>,
  nonce: string,
): string {
  const rows = holders.map(one => ({
    cells: [partHtml(placed(holderName(one), one)), escapeHtml(countRuleFromOne(one.by)), escapeHtml(one.via)],
  }))
  const table = tableHtml(['Who', 'Rule', 'Binding'], rows, 'names')
  const body = [
    `<h1>${escapeHtml(title)}</h1>`,
    conditionHtml(onlyIf),
    rows.length > 0 ? table : '<p>No one, according to these files.</p>',
    notesHtml([...leftOutHtml(leftOut), ...unknown.map(unknownHtml), ...byDefault.map(defaultHtml)]),
  ]
  return pageHtml({ title, nonce, body: body.join('\n') })
}

const conditionHtml = (condition: string | undefined): string =>
  condition === undefined ? '' : `<p>If ${escapeHtml(condition)}:</p>`

/** "User alice", "ServiceAccount shop/builder" */
export const holderName = ({ kind, namespace, name }: Holders['holders'][number]): string =>
  `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`

const where = (namespace: string): string => (namespace === '' ? 'everywhere' : `in ${namespace}`)

const placed = (text: string, { uri, range }: Required<SentencePart>['place']): SentencePart => ({
  text,
  place: { uri, range },
})

const leftOutHtml = (rows: number | undefined): string[] =>
  rows === undefined ? [] : [`${rows} more rows are not shown. "whichrule permissions" lists all of them.`]

const defaultHtml = (grant: string): string => `In every cluster, ${escapeHtml(grant)}.`

const unknownHtml = (one: UnknownRole): string =>
  `? ${partHtml(placed(one.via, one))} grants ${escapeHtml(one.subject)} ${escapeHtml(one.role)}, ${escapeHtml(one.reason)}.`
