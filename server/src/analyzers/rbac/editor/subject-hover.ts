import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { escapeMarkdown, inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import { formatMore } from '../../../base/wording.ts'
import { impliedGroups } from '../../../kubernetes/identities.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { formatGroupMembers, formatWellKnownUser } from '../../access-lists/editor/identity-words.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { userOfAccountSubject } from '../model/defaults.ts'
import type { IndexedBinding, Subject } from '../model/model.ts'
import { formatRoleRule, formatSubject } from '../model/words.ts'
import { collectGrants, type Granted } from '../permissions/grants.ts'

/** Who a subject is, and all its permissions in the files. */
export function subjectHover(
  subject: Subject,
  binding: IndexedBinding,
  index: RbacIndex,
  areOtherFilesKnown: boolean,
): string | undefined {
  const { kind, name } = subject
  if (name === '' || hasPlaceholder(name)) return undefined
  const title = formatSubject(subject, binding.namespace)
  if (kind === 'Group')
    return permissionsHover(
      title,
      formatGroupMembers(name),
      filterUnknownRoles(collectGrants(undefined, [name], index), areOtherFilesKnown),
    )
  if (kind !== 'ServiceAccount')
    return permissionsHover(title, formatWellKnownUser(name), grantsOfUser(name, index, areOtherFilesKnown))
  const user = userOfAccountSubject(subject, binding.model)
  return user === undefined ? undefined : serviceAccountHover(title, user, index, areOtherFilesKnown)
}

/**
 * Returns the hover for a service account: its user name and its permissions. The user name needs the other files, because
 * a kustomization can rename the account.
 */
export function serviceAccountHover(title: string, user: string, index: RbacIndex, hasDeployed: boolean): string {
  const description = hasDeployed ? `In requests it is the user ${inlineCode(user)}.` : undefined
  return permissionsHover(title, description, grantsOfUser(user, index, hasDeployed))
}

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

function permissionsHover(
  title: string,
  subjectDescription: string | undefined,
  { rules, leftOut: omittedCount, unknown: unresolvedGrants }: Granted,
): string {
  const lines = rules.slice(0, DISPLAY_LIMITS.items).map(({ effective, binding }) => {
    const namespacePrefix = binding.namespace === '' ? '' : `in ${binding.namespace}: `
    return `- ${escapeMarkdown(`${namespacePrefix}${formatRoleRule(effective.rule)} (${binding.title})`)}`
  })
  const hiddenCount = rules.length + omittedCount - lines.length
  const overflowLines = rules.length > lines.length ? [`- and ${formatMore(hiddenCount)}`] : []
  const missingRoleTitles = [...new Set(unresolvedGrants.map(({ given }) => given.title))]
  return joinParagraphs(
    `**${escapeMarkdown(title)}**`,
    subjectDescription,
    lines.length > 0 ? ['Permissions in these files', ...lines, ...overflowLines].join('\n') : undefined,
    missingRoleTitles.length > 0
      ? escapeMarkdown(`The rules of ${missingRoleTitles.join(', ')} are not in these files.`)
      : undefined,
  )
}
