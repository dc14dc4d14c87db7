import { formatNamespacedName } from '../../../objects/applied-to.ts'
import { formatPermission } from '../../shared/permission-words.ts'
import { formatShortList, quoteIfNeeded, unquoted } from '../../shared/quoting.ts'
import type { PolicyRule, Subject } from './model.ts'

/** What a rule grants, for a sentence: "get, list and watch on pods and pods/log (core)", "get on /metrics". */
export function formatRoleRule(rule: PolicyRule): string {
  const template = rule.incomplete ? ', partly unknown' : ''
  return `${formatPermission(rule)}${template}`
}

/** "User alice", "Group dev", "ServiceAccount shop/web"; `home` is the namespace of the binding, "" if it has none. */
export function formatSubject({ kind, name, namespace }: Subject, home: string): string {
  const accountNamespace = namespace || home
  const full =
    kind === 'ServiceAccount' && accountNamespace !== '' ? formatNamespacedName(accountNamespace, name) : name
  return `${quoteIfNeeded(kind === '' ? 'subject' : kind)} ${quoteIfNeeded(full)}`
}

/** "User bob, Group dev and 3 more", or "no one". */
export function formatSubjects(subjects: readonly Subject[], home: string): string {
  return subjects.length === 0
    ? 'no one'
    : formatShortList(
        subjects.map(subject => formatSubject(subject, home)),
        unquoted,
      )
}
