import { escapeMarkdown, inlineCode, joinParagraphs, listFirstBullets } from '../../../base/markdown.ts'
import { capitalize } from '../../../base/wording.ts'
import type { EffectiveRule } from '../evaluate/aggregate.ts'
import type { GrantedRole, RbacIndex } from '../evaluate/rbac-index.ts'
import { formatUnknownRole } from '../evaluate/results.ts'
import type { AnyRole, IndexedBinding, LocatedObject, PolicyRule } from '../model/model.ts'
import { formatRoleRule, formatSubjects } from '../model/words.ts'

/** What a role grants in plain words, and the subjects of its bindings in the files. */
export function roleHover(role: LocatedObject<AnyRole>, index: RbacIndex): string {
  return joinParagraphs(
    `**${escapeMarkdown(role.title)}**`,
    formatAggregation(role.model, index.rulesOf(role)),
    formatRules(index.rulesOf(role), role.model.incomplete),
    formatHolders(index.bindingsOf(role)),
  )
}

/** One rule of a role. */
export const roleRuleHover = (rule: PolicyRule): string =>
  joinParagraphs(`**Rule ${rule.index + 1}**`, escapeMarkdown(`${sentence(formatRoleRule(rule))}.`))

/** What a binding grants, where, and to which subjects; `given` is the role, if other files were checked. */
export function bindingHover(binding: IndexedBinding, index: RbacIndex, given: GrantedRole | undefined): string {
  const { model, namespace, title } = binding
  const { title: role } = index.roleOf(binding)
  const where = namespace === '' ? 'in the whole cluster' : `only in namespace ${namespace}`
  const words = `Grants ${role} to ${formatSubjects(model.subjects, namespace)}, ${where}.`
  return joinParagraphs(`**${escapeMarkdown(title)}**`, escapeMarkdown(words), given && formatGrantedRole(given))
}

/** The rules of a granted role, and what is unknown about it. */
export function formatGrantedRole(given: GrantedRole): string {
  const unknown = given.complete ? undefined : `Unknown: ${given.title}, ${formatUnknownRole(given)}.`
  const rules = given.rules.length > 0 ? formatRules(given.rules, false) : undefined
  return joinParagraphs(rules, unknown && escapeMarkdown(unknown))
}

function formatRules(rules: readonly EffectiveRule[], incomplete: boolean): string {
  if (rules.length === 0) return incomplete ? '' : 'It grants nothing.'
  const ruleLine = ({ rule, from }: EffectiveRule) =>
    escapeMarkdown(`${formatRoleRule(rule)}${from ? ` (from ${from.title})` : ''}`)
  return listFirstBullets(rules, ruleLine, 'rule').join('\n')
}

function formatAggregation(role: AnyRole, rules: readonly EffectiveRule[]): string | undefined {
  if (role.kind === 'Role' || !role.aggregationRule) return undefined
  const from = [...new Set(rules.flatMap(({ from: source }) => (source ? [source.title] : [])))]
  const absenceNote = from.length === 0 ? ' None of those ClusterRoles is in these files.' : ''
  return `Kubernetes replaces its rules with those of the ClusterRoles that ${inlineCode('aggregationRule')} selects.${absenceNote}`
}

function formatHolders(bindings: readonly IndexedBinding[]): string | undefined {
  if (bindings.length === 0) return undefined
  const bindingLine = ({ title, model, namespace }: IndexedBinding) =>
    escapeMarkdown(`${title}: ${formatSubjects(model.subjects, namespace)}`)
  return ['Granted by', ...listFirstBullets(bindings, bindingLine, 'binding')].join('\n')
}

/** Capitalizes "every verb" and "no verb" at the start, but not verbs, which are case-sensitive. */
const sentence = (text: string): string => text.replace(/^(every|no) verb /, (_, word) => `${capitalize(word)} verb `)
