import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { escapeMarkdown, inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import { formatMore } from '../../../base/wording.ts'
import { impliedGroups } from '../../../kubernetes/identities.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { formatGroupMembers, formatWellKnownUser } from '../../access-lists/editor/identity-words.ts'
import { userOfAccountSubject } from '../defaults.ts'
import type { IndexedBinding, Subject } from '../model.ts'
import { collectGrants, type Granted } from '../permissions/grants.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { formatRoleRule, formatSubject } from '../words.ts'

/** Who a subject is, and all its permissions in the files. */
export function subjectHover(
  subject: Subject,
  binding: IndexedBinding,
  index: RbacIndex,
  hasDeployed: boolean,
): string | undefined {
  const { kind, name } = subject
  if (name === '' || hasPlaceholder(name)) return undefined
  const title = formatSubject(subject, binding.namespace)
  if (kind === 'Group')
    return permissionsHover(
      title,
      formatGroupMembers(name),
      filterUnknownRoles(collectGrants(undefined, [name], index), hasDeployed),
    )
  if (kind !== 'ServiceAccount')
    return permissionsHover(title, formatWellKnownUser(name), grantsOfUser(name, index, hasDeployed))
  const user = userOfAccountSubject(subject, binding.model)
  return user === undefined ? undefined : serviceAccountHover(title, user, index, hasDeployed)
}

/** Returns the hover for a service account: its user name and its permissions. */
export const serviceAccountHover = (title: string, user: string, index: RbacIndex, hasDeployed: boolean): string =>
  permissionsHover(title, `In requests it is the user ${inlineCode(user)}.`, grantsOfUser(user, index, hasDeployed))

const grantsOfUser = (user: string, index: RbacIndex, hasDeployed: boolean): Granted =>
  filterUnknownRoles(collectGrants(user, impliedGroups(user), index), hasDeployed)

/**
 * Filters the roles to report as unknown. None are reported if a document is checked alone, because other files may
 * define them.
 */
const filterUnknownRoles = ({ unknown, ...granted }: Granted, hasDeployed: boolean): Granted => ({
  ...granted,
  unknown: hasDeployed ? unknown.filter(({ given }) => !given.complete) : [],
})

function permissionsHover(title: string, who: string | undefined, { rules, leftOut, unknown }: Granted): string {
  const lines = rules.slice(0, DISPLAY_LIMITS.items).map(({ effective, binding }) => {
    const where = binding.namespace === '' ? '' : `in ${binding.namespace}: `
    return `- ${escapeMarkdown(`${where}${formatRoleRule(effective.rule)} (${binding.title})`)}`
  })
  const hidden = rules.length + leftOut - lines.length
  const more = rules.length > lines.length ? [`- and ${formatMore(hidden)}`] : []
  const missing = [...new Set(unknown.map(({ given }) => given.title))]
  return joinParagraphs(
    `**${escapeMarkdown(title)}**`,
    who,
    lines.length > 0 ? ['Permissions in these files', ...lines, ...more].join('\n') : undefined,
    missing.length > 0 ? escapeMarkdown(`The rules of ${missing.join(', ')} are not in these files.`) : undefined,
  )
}
