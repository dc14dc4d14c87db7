import {
  bindingInWords,
  dependsOnLines,
  deploymentLines,
  namespaceInWords,
  sourceInWords,
} from '../../../server/src/api/answer-notes.ts'
import type { Holders, Permissions } from '../../../server/src/api/permissions.ts'
import { countRuleFromOne } from '../../../server/src/kubernetes/rule-number.ts'
import type { Limited } from '../../../server/src/lsp/protocol.ts'
import { escapeHtml, notesHtml, pageHtml, partHtml, type SentencePart, tableHtml } from '../page/html.ts'

/** What a user can do: one row for each rule, with a link to its line. */
export function permissionsPage(
  title: string,
  { groups, permissions, ...notes }: Limited<Permissions>,
  nonce: string,
): string {
  const rows = permissions.map(one => ({
    cells: [
      partHtml(placed(one.words, one)),
      escapeHtml(namespaceInWords(one.namespace)),
      escapeHtml(countRuleFromOne(one.by)),
      escapeHtml(bindingInWords(one)),
      escapeHtml(one.subject),
    ],
  }))
  const table = tableHtml(['Can', 'Where', 'Rule', 'Binding', 'Subject'], rows, 'names')
  const body = [
    `<h1>${escapeHtml(title)}</h1>`,
    groups.length > 0 ? `<p class="notes">In the groups ${escapeHtml(groups.join(', '))}.</p>` : '',
    rows.length > 0
      ? table
      : `<p>No ${notes.dependsOn.length > 0 ? 'certain ' : ''}permissions in ${sourceInWords(notes)}.</p>`,
    notesHtml(notesOf(notes).map(escapeHtml)),
  ]
  return pageHtml({ title, nonce, body: body.join('\n') })
}

/** Who can send a request: one row for each subject, with a link to its line. */
export function holdersPage(title: string, { holders, ...notes }: Limited<Holders>, nonce: string): string {
  const rows = holders.map(one => ({
    cells: [
      partHtml(placed(holderName(one), one)),
      escapeHtml(namespaceInWords(one.grantedIn)),
      escapeHtml(countRuleFromOne(one.by)),
      escapeHtml(bindingInWords(one)),
    ],
  }))
  const table = tableHtml(['Who', 'Where', 'Rule', 'Binding'], rows, 'names')
  const body = [
    `<h1>${escapeHtml(title)}</h1>`,
    rows.length > 0 ? table : `<p>No one, according to ${sourceInWords(notes)}.</p>`,
    notesHtml(notesOf(notes).map(escapeHtml)),
  ]
  return pageHtml({ title, nonce, body: body.join('\n') })
}

/** "User alice", "ServiceAccount shop/builder" */
export const holderName = ({ kind, namespace, name }: Holders['holders'][number]): string =>
  `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`

const placed = (text: string, { uri, range }: Required<SentencePart>['place']): SentencePart => ({
  text,
  place: { uri, range },
})

const notesOf = ({ leftOut, dependsOn, byDefault, ...about }: Omit<Limited<Holders>, 'holders'>): string[] => [
  ...(leftOut === undefined ? [] : [`${leftOut} more rows are not shown. "whichrule permissions" lists all of them.`]),
  ...dependsOnLines(dependsOn),
  ...byDefault.map(grant => `In every cluster, ${grant}.`),
  ...deploymentLines(about),
]
