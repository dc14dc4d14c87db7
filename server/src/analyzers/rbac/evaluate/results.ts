import type { KubernetesObject } from '../../../objects/object.ts'
import { hasEncryptedValues, isOnlyEncrypted } from '../../../objects/object.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { Path } from '../../../yaml/path.ts'
import { atEntry, type Place } from '../../../yaml/path.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { Truth } from '../../contract/truth.ts'
import type { IndexedBinding, IndexedRole, RuleList, Subject } from '../model/model.ts'
import { formatSubject } from '../model/words.ts'
import type { EffectiveRule } from './aggregate.ts'
import { formatAbsentRules } from './granted.ts'
import type { GrantedRole, MatchedSubject } from './rbac-index.ts'

/** The result of comparing one list of a rule. */
export interface ListResult {
  list: RuleList
  answer: Truth
  /** The item that matches or nearly matches, otherwise the list. */
  at: Path
  wanted: readonly string[]
  had: string
  /** The item that matches. */
  item: string | undefined
  cause: MismatchCause
}

/** Why a list does not match. */
export type MismatchCause =
  /** It matches, or there is no specific reason. */
  | { type: 'plain' }
  /** The rule is for URLs and the request for a resource, or the other way round. */
  | { type: 'other-scope' }
  /** An item differs only in case. */
  | { type: 'case'; item: string }
  /** The resource is listed but not its subresource, or the other way round. */
  | { type: 'subresource'; item: string }
  /** An item looks like a wildcard but is not one here: "pods/*", "pod*", "/metrics/*" for "/metrics". */
  | { type: 'no-pattern'; item: string }
  /** "apps/v1", "core", "v1" */
  | { type: 'group-spelling'; item: string }
  /** The request has no object name. */
  | { type: 'nameless'; why: string }

export interface RuleResult {
  effective: EffectiveRule
  answer: Truth
  lists: readonly ListResult[]
  /** Whether only one list does not match, and the rule is about the same resource or URL. */
  near: boolean
}

/** A rule that nearly allows the request, and the list that does not match. */
export interface NearRule {
  rule: RuleResult
  list: ListResult
}

export interface BindingResult {
  binding: IndexedBinding
  given: GrantedRole
  /** The subject that matches the user; undefined if none does. */
  subject: Subject | undefined
  /** False if the binding applies in another namespace. */
  scope: Truth
  answer: Truth
  /** The first rule that allows the request; undefined if none does for certain. */
  rule: EffectiveRule | undefined
  /** If no rule allows the request, the closest one. Computed on demand. */
  nearest(): NearRule | undefined
}

/** The index of the rule in the role; undefined for a default role that is not in the files. */
export const ruleIndexOfResult = ({ given, rule }: BindingResult): number | undefined => given.role && rule?.index

/** What a role without a binding would decide once it is bound. */
export interface UnboundRole extends Pick<BindingResult, 'rule' | 'nearest'> {
  role: IndexedRole
  rules: readonly EffectiveRule[]
  /** False for a Role in another namespace than the request. */
  isInScope: boolean
  hasBindingInFiles(): boolean
}

/** A default role that every cluster grants: "ClusterRole system:discovery", "Group system:authenticated". */
export interface DefaultGrant {
  role: string
  roleName: string
  subject: string
}

/** The decision of RBAC for a request. */
export interface RbacDecision {
  allowed: boolean
  /** Whether the user bypasses RBAC as a member of system:masters. */
  bypass: boolean
  /** The role that every cluster grants to the user, if no binding in the files allows the request. */
  byDefault?: DefaultGrant | undefined
  /** The bindings that match the user and the request's namespace, in the order of the index. */
  bindings: readonly BindingResult[]
  /** The user's RoleBindings in other namespaces; those whose role allows the request come first. */
  outside: readonly BindingResult[]
  /** Bindings that would allow the request for another subject. */
  bindingsForOtherSubjects(): readonly BindingResult[]
  /** The subject of such a binding that was meant for the user. Only `explain` adds it, because it needs the workloads. */
  meantSubject?(): MatchedSubject | undefined
  /** The user's binding to a built-in Role that would allow it, if the binding were in that Role's namespace. */
  misplaced?(): IndexedBinding | undefined
  /** Roles without a binding that would allow it, or else those that are likely meant to. */
  unbound: readonly UnboundRole[]
}

/** Whether a role certainly has no further rules, although some of their values can be encrypted. */
export const hasAllRules = ({ complete, role }: GrantedRole): boolean =>
  complete || (role !== undefined && isOnlyEncrypted(role.object) && !nodeAt(role.object.root, ['aggregationRule']))

/** Whether SOPS has encrypted values of a role, or of one of the roles that it aggregates. */
export const isRoleEncrypted = ({ role, rules }: GrantedRole): boolean =>
  [role, ...rules.map(({ from }) => from)].some(source => source && hasEncryptedValues(source.object))

/**
 * Describes why a binding's result is uncertain, for `dependsOn`: the binding is templated, or its role's rules are
 * unknown.
 */
export function describeBindingUncertainty({ given, rule, binding }: BindingResult): string {
  if (given.isRefEncrypted || (rule && hasEncryptedValues(binding.object)))
    return `the encrypted values of ${binding.title}`
  if (!given.isCut && isRoleEncrypted(given)) return `the encrypted values of ${given.title}`
  if (rule) return `what a template fills in for ${binding.title}`
  if (given.isCut) return `the rules of ${given.title}, ${formatUnknownRole(given)}`
  if (given.role) return `what a template fills in for ${given.title}`
  return `the rules of ${given.title}, ${given.isDefault ? 'to which operators can add rules for their resources' : formatAbsentRules(given)}`
}

/** What is unknown about a role. Most texts start with `lead`, which joins them to the role's name. */
export function formatUnknownRole(
  { isUnnamed, isRefEncrypted, role, isDefault, sameName, isCut, isUnread, formatScope }: GrantedRole,
  lead = 'which is ',
): string {
  if (isCut) return 'which aggregates too many roles and rules to evaluate'
  if (isRefEncrypted) return `${lead}identified by an encrypted value`
  if (isUnnamed) return `${lead}not named in these files`
  if (role?.object.document.problems.length) return `${lead}partly unreadable`
  if (role && hasEncryptedValues(role.object)) return `${lead}partly encrypted`
  if (role) return `${lead}partly filled in by a template or could not be read`
  if (isDefault) return 'a default role, to which operators can add rules for their resources'
  if (isUnread) return `${lead}not readable in this context`
  return `${lead}not in ${formatScope?.() ?? 'these files'}${sameName ? ` (${sameName.title} is)` : ''}`
}

/** Describes why a grant is uncertain, for `dependsOn`: the binding is templated, or its role's rules are unknown. */
export function unknownGrantReason({ binding, subject, given }: MatchedSubject & { given: GrantedRole }): string {
  const who = formatSubject(subject, binding.namespace)
  if (subject.isPossibleIdentity)
    return `whether this user is ${subject.kind === 'Group' ? `in ${who}` : displayText(subject.name)}`
  const unknowns = hasEncryptedValues(binding.object) ? 'the encrypted values' : 'what a template fills in'
  return given.complete
    ? `${unknowns} where ${binding.title} grants ${given.title} to ${who}`
    : `what ${binding.title} grants to ${who} with ${given.title}, ${formatUnknownRole(given)}`
}

/** The place of a rule if it is in the files, otherwise of the binding that grants it. */
export function locateGrantedRule(
  binding: IndexedBinding,
  given: GrantedRole,
  effective: EffectiveRule | undefined,
): { object: KubernetesObject; at: Place } {
  const role = effective?.from ?? given.role
  return role && effective
    ? { object: role.object, at: atEntry(effective.rule.path) }
    : { object: binding.object, at: atEntry([...binding.model.path, 'roleRef']) }
}
