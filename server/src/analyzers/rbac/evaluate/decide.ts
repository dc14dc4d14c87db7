/**
 * The RBAC evaluator. `match.ts` decides whether a rule matches a request, `RbacIndex.roleOf` resolves the rules of a binding,
 * and this file combines them. `evaluate-rule.ts` only adds why a rule does not match.
 */

import { memoizeByObject, once } from '../../../base/memoize.ts'
import { parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import { isOfSameRelease, isTemplateOutput } from '../../../objects/object.ts'
import { ANY_NAMESPACE, type RequestAttributes } from '../../../request/model/normalize.ts'
import { DEFAULT_USER } from '../../../request/model/user.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { hasConditions, IF_FILLED_IN, type Truth } from '../../contract/truth.ts'
import { canOperatorsExtendRole, type DefaultRole, isStoredDefault } from '../model/default-roles.ts'
import type { IndexedBinding, IndexedRole, Subject } from '../model/model.ts'
import type { EffectiveRule } from './aggregate.ts'
import { matchesScope } from './cloud-bindings.ts'
import { listCloudSubjects } from './cloud-subjects.ts'
import { evaluateRoleRule } from './evaluate-rule.ts'
import { roleRuleAllows } from './match.ts'
import { findMisplacedBinding } from './misplaced-binding.ts'
import type { GrantedRole, MatchedSubject, RbacIndex } from './rbac-index.ts'
import {
  type BindingResult,
  type DefaultGrant,
  hasAllRules,
  type ListResult,
  type NearRule,
  type RbacDecision,
  type UnboundRole,
} from './results.ts'

/** Its members bypass authorization (k8s.io/apiserver, privilegedGroupAuthorizer). */
export const MASTERS = 'system:masters'

/**
 * Decides a request as the RBAC authorizer does: with all ClusterRoleBindings, then the RoleBindings in the request's
 * namespace. Near misses are searched only if nothing allows the request.
 */
export function authorize(request: RequestAttributes, index: RbacIndex): RbacDecision {
  const emptyDetails = { bindings: [], outside: [], bindingsForOtherSubjects: () => [], unbound: [] }
  if (request.groups.includes(MASTERS)) return { allowed: true, bypass: true, ...emptyDetails }
  const evaluate = createBindingEvaluator(request, index)
  const subjectByBinding = subjectsOf(request, index)
  const userBindings = [...subjectByBinding].map(([binding, subject]) => evaluate(binding, subject))
  // `scope` is false for a RoleBinding outside the request's namespace.
  const bindings = userBindings
    .filter(({ scope }) => scope !== false)
    .sort((a, b) => orderOf(index, a) - orderOf(index, b))
  const allowed = bindings.some(({ answer }) => answer === true)
  if (allowed) return { ...emptyDetails, allowed, bypass: false, bindings }
  const [defaultGrant] = listDefaultGrants(index, { who: request, request })
  if (defaultGrant) return { ...emptyDetails, allowed: true, bypass: false, byDefault: defaultGrant }
  return {
    allowed,
    bypass: false,
    bindings,
    ...findDenialCauses(request, index, evaluate, subjectByBinding, userBindings),
  }
}

/** The results of the user's bindings in all namespaces. */
export function evaluateBindings(request: RequestAttributes, index: RbacIndex): BindingResult[] {
  const evaluate = createBindingEvaluator(request, index)
  return Array.from(subjectsOf(request, index), ([binding, subject]) => evaluate(binding, subject))
}

/**
 * Lists the grants of the default bindings, optionally filtered by user (`who`) and by the request that they allow.
 * kube-apiserver restores these bindings at startup, whatever the files contain.
 */
export function listDefaultGrants(
  index: RbacIndex,
  { who, request }: { who?: Pick<RequestAttributes, 'user' | 'groups'>; request?: RequestAttributes },
): DefaultGrant[] {
  const subjectNames = who && [`User ${who.user}`, ...who.groups.map(group => `Group ${group}`)]
  const allowsRequest = ({ model }: DefaultRole): boolean =>
    !request ||
    ((model.kind === 'ClusterRole' || [model.metadata.namespace, ANY_NAMESPACE].includes(request.namespace)) &&
      firstAllowing(index.rulesOf({ model }), request).rule !== undefined)
  return [...index.defaults].flatMap(([role, defaultRole]) => {
    const subjects = defaultRole.subjects.filter(subject => !subjectNames || subjectNames.includes(subject))
    return subjects.length > 0 && allowsRequest(defaultRole)
      ? subjects.map(subject => ({ role, roleName: defaultRole.model.metadata.name, subject }))
      : []
  })
}

type EvaluateBinding = (binding: IndexedBinding, subject: Subject | undefined) => BindingResult

/**
 * Finds likely causes of a denial: the user's bindings in other namespaces, bindings for other subjects, and unbound
 * roles.
 */
function findDenialCauses(
  request: RequestAttributes,
  index: RbacIndex,
  evaluate: EvaluateBinding,
  subjects: ReadonlyMap<IndexedBinding, Subject>,
  userBindings: readonly BindingResult[],
): Pick<RbacDecision, 'outside' | 'bindingsForOtherSubjects' | 'misplaced' | 'unbound'> {
  // `rule` is the rule that would allow the request. A group's binding is only worth showing if it has such a rule.
  const outOfScopeBindings = userBindings
    .filter(({ scope, rule, subject }) => scope === false && (rule || subject?.kind !== 'Group'))
    .sort((a, b) => Number(!a.rule) - Number(!b.rule))
  // A running cluster has many bindings for administrators and controllers. They only matter if they have the user's name.
  const isUnrelated = (binding: IndexedBinding): boolean =>
    binding.object.isFromLiveCluster === true &&
    (binding.namespace === '' || isStoredDefault(binding)) &&
    !binding.model.subjects.some(({ name }) => name === request.user?.split(':').at(-1))
  const bindingsForOtherSubjects = () =>
    index.bindings
      .filter(
        binding => !subjects.has(binding) && matchBindingNamespace(binding, request) !== false && !isUnrelated(binding),
      )
      .map(binding => evaluate(binding, undefined))
      .filter(({ rule }) => rule)
  const hasOwnBindings = outOfScopeBindings.length > 0 || userBindings.some(({ scope }) => scope !== false)
  // For a named user in files with bindings, the missing binding is the cause, and an unbound role is likely unrelated.
  const includesNearMisses = !hasOwnBindings && (index.bindings.length === 0 || request.user === DEFAULT_USER)
  return {
    outside: outOfScopeBindings,
    bindingsForOtherSubjects,
    misplaced: once(() => findMisplacedBinding(request, index)),
    unbound: findUnboundRoles(request, index, includesNearMisses).filter(
      ({ role }) => !isOfOtherRelease(role, request, index),
    ),
  }
}

/**
 * Checks whether a role comes from a Helm release that has nothing to do with the user. Charts ship roles for
 * administrators to bind, and such a role is not why another application is denied.
 */
function isOfOtherRelease({ object }: IndexedRole, { user = '' }: RequestAttributes, index: RbacIndex): boolean {
  if (!isTemplateOutput(object) || user === DEFAULT_USER) return false
  const isOutsideRelease = (neighbor: Pick<IndexedRole, 'object'>) => !isOfSameRelease(object, neighbor.object)
  const account = parseServiceAccountUser(user)
  // A person belongs to no release, so the role only counts if the question is about this chart alone.
  if (!account) return [...index.roles, ...index.bindings, ...index.serviceAccounts].some(isOutsideRelease)
  return index.serviceAccounts
    .filter(({ namespace, model }) => namespace === account.namespace && model.metadata.name === account.name)
    .every(isOutsideRelease)
}

/**
 * Finds the roles without a binding that would allow the request. If there are none, `includesNearMisses` falls back to
 * unbound roles that almost allow it (in another namespace, or with a similar rule), or to the only role in the files.
 */
export function findUnboundRoles(
  request: RequestAttributes,
  index: RbacIndex,
  includesNearMisses: boolean,
): UnboundRole[] {
  const isInScope = ({ namespace }: IndexedRole) =>
    namespace === '' || [namespace, ANY_NAMESPACE].includes(request.namespace)
  const unboundRoles = listUnboundRoles(index)
    .filter(role => includesNearMisses || isInScope(role))
    .flatMap((role): UnboundRole[] => {
      const rules = index.rulesOf(role)
      const { answer, rule } = firstAllowing(rules, request)
      const nearest = once(() => (rule ? undefined : nearestRule(rules, request)))
      const hasBindingInFiles = () => index.hasBindingInFiles(role)
      return hasConditions(answer)
        ? []
        : [{ role, hasBindingInFiles, rules, rule, nearest, isInScope: isInScope(role) }]
    })
  const allowingRoles = unboundRoles.filter(result => result.isInScope && result.rule)
  if (allowingRoles.length > 0 || !includesNearMisses) return allowingRoles
  return index.roles.length === 1
    ? unboundRoles
    : unboundRoles.filter(result => result.rule || (result.isInScope && result.nearest()))
}

type BindingOutcome = Pick<BindingResult, 'given' | 'answer' | 'rule' | 'nearest'>

/** Returns a function that checks whether a binding's role allows the request. Results are cached per role. */
export function createRoleEvaluator(
  request: RequestAttributes,
  index: RbacIndex,
): (binding: IndexedBinding) => BindingOutcome {
  const outcomeByRole = new Map<IndexedRole | string, BindingOutcome>()
  /** A templated roleRef can mean any role, and a denial is only certain if all rules of the role are known. */
  const isCertain = (binding: IndexedBinding, { given: grantedRole, answer }: BindingOutcome): boolean =>
    !hasPlaceholder(binding.model.roleRef.name) && (answer !== false || hasAllRules(grantedRole))
  const evaluateRoleOf = (binding: IndexedBinding) => {
    const grantedRole = grantedFor(request, index.roleOf(binding))
    const cacheKey = grantedRole.role ?? grantedRole.title
    const cachedOutcome = outcomeByRole.get(cacheKey)
    if (cachedOutcome) return cachedOutcome
    const { answer, rule } = firstAllowing(grantedRole.rules, request)
    const nearest = once(() => (rule ? undefined : nearestRule(grantedRole.rules, request)))
    const outcome: BindingOutcome = { given: grantedRole, rule, nearest, answer }
    outcomeByRole.set(cacheKey, outcome)
    return outcome
  }
  return binding => {
    const outcome = evaluateRoleOf(binding)
    return isCertain(binding, outcome) ? outcome : { ...outcome, answer: IF_FILLED_IN }
  }
}

function createBindingEvaluator(request: RequestAttributes, index: RbacIndex): EvaluateBinding {
  const evaluateRole = createRoleEvaluator(request, index)
  return (binding, subject) => {
    const { answer, ...asked } = evaluateRole(binding)
    const scope = matchBindingNamespace(binding, request)
    const isSure = scope === true && subject !== undefined && !isTemplatedSubject(subject)
    return { ...asked, binding, subject, scope, answer: answer === true && !isSure ? IF_FILLED_IN : answer }
  }
}

/**
 * Marks admin, edit or view as incomplete for a custom resource request, because operators add rules for their
 * resources to these roles. The role stays complete if the files already add rules for that API group.
 */
function grantedFor(request: RequestAttributes, given: GrantedRole): GrantedRole {
  if (!given.defaultModel || !canOperatorsExtendRole(given.defaultModel, request)) return given
  const isExtended = given.rules.some(({ rule }) => rule.apiGroups.includes(request.apiGroup))
  return isExtended ? given : { ...given, complete: false }
}

const isTemplatedSubject = ({ name, kind, namespace, isPossibleIdentity = false }: Subject): boolean =>
  isPossibleIdentity || hasPlaceholder(name) || hasPlaceholder(kind) || hasPlaceholder(namespace)

/**
 * Finds the first rule that certainly allows the request. Without such a rule, `answer` is false, or the conditions
 * under which a templated rule would allow it.
 */
function firstAllowing(
  rules: readonly EffectiveRule[],
  request: RequestAttributes,
): { answer: Truth; rule: EffectiveRule | undefined } {
  let answer: Truth = false
  for (const effectiveRule of rules) {
    const ruleAnswer = roleRuleAllows(effectiveRule.rule, request)
    if (ruleAnswer === true) return { answer: ruleAnswer, rule: effectiveRule }
    if (hasConditions(ruleAnswer)) answer = ruleAnswer
  }
  return { answer, rule: undefined }
}

/** The bindings that match the user, each with its first matching subject. */
function subjectsOf(
  { user, groups, isImpersonated }: RequestAttributes,
  index: RbacIndex,
): ReadonlyMap<IndexedBinding, Subject> {
  const subjectByBinding = new Map<IndexedBinding, Subject>()
  const keepFirstSubjects = (matches: readonly MatchedSubject[]): void => {
    for (const { binding, subject } of matches) {
      const previousSubject = subjectByBinding.get(binding)
      if (!previousSubject || subject.index < previousSubject.index) subjectByBinding.set(binding, subject)
    }
  }
  if (user === undefined) return subjectByBinding
  keepFirstSubjects(index.boundUser(user))
  for (const group of groups) keepFirstSubjects(index.boundGroup(group))
  // EKS only looks at the principal that has signed in.
  const { certain, possible } = listCloudSubjects(isImpersonated ? undefined : user, index)
  keepFirstSubjects(certain)
  for (const { binding, subject } of [...index.possiblyBound(user, groups), ...possible]) {
    if (!subjectByBinding.has(binding)) subjectByBinding.set(binding, subject)
  }
  return subjectByBinding
}

/** A RoleBinding applies only to requests in its namespace, never to requests without one. */
export function matchBindingNamespace(binding: IndexedBinding, request: RequestAttributes): Truth {
  const { namespace, model, object } = binding
  if (matchesScope(binding, request.namespace)) return true
  if (hasPlaceholder(object.kind ?? '') && (namespace === '' || namespace !== request.namespace)) return IF_FILLED_IN
  if (model.kind === 'ClusterRoleBinding' || [namespace, ANY_NAMESPACE].includes(request.namespace)) return true
  return hasPlaceholder(namespace) && request.namespace !== '' ? IF_FILLED_IN : false
}

const orderOf = ({ order }: RbacIndex, { binding }: BindingResult): number => order.get(binding) ?? 0

/** Finds the most informative rule that fails on exactly one list, and returns it with that list. */
function nearestRule(rules: readonly EffectiveRule[], request: RequestAttributes): NearRule | undefined {
  let best: (NearRule & { rank: number }) | undefined
  for (const effective of rules) {
    const evaluated = evaluateRoleRule(effective, request)
    const list = evaluated.near ? evaluated.lists.find(({ answer }) => answer === false) : undefined
    if (list && (!best || rankOf(list) > best.rank)) best = { rule: evaluated, list, rank: rankOf(list) }
  }
  return best
}

/** A wrong verb on the right resource is more informative than the right verb on another resource. */
function rankOf({ list, cause }: ListResult): number {
  const specificCauseBonus = cause.type !== 'plain' ? 4 : 0
  return specificCauseBonus + { resourceNames: 3, verbs: 2, nonResourceURLs: 1, apiGroups: 1, resources: 0 }[list]
}

const listUnboundRoles = memoizeByObject((index: RbacIndex) =>
  index.roles.filter(role => index.bindingsOf(role).length === 0 && !isStoredDefault(role)),
)
