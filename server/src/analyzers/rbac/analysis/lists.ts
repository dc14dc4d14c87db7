import { once } from '../../../base/memoize.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import {
  type AccessLists,
  createAccessLists,
  type Identity,
  type ListForm,
  type Repeatable,
  subresourceOf,
} from '../../access-lists/access-lists.ts'
import type { Suggestion } from '../../access-lists/identities.ts'
import { LIVE_PATTERN } from '../evaluate/match.ts'
import { isBindingModel, isRoleModel, type PolicyRule, ruleItemPath } from '../model/model.ts'
import { readBucketAnnotation } from '../model/sdewan/annotation.ts'
import { bucketResources, resolveBucketNames } from '../model/sdewan/names.ts'
import { findFaultyRoleRules } from './faulty-rules.ts'
import { listRulesOfRoleHolder } from './other-rules.ts'
import type { RbacContext } from './rbac-context.ts'
import { listResourceRules, listUntemplatedRules, type RuleResources } from './resource-rules.ts'
import { roleGroupMoveFixes } from './right-groups.ts'
import { hasLabelPermission } from './sdewan/bucket-context.ts'
import {
  changeSubjectFix,
  identityListOfSubject,
  isCertainSubject,
  isLiteralWildcard,
  subjectOfSuggestion,
  suggestOtherSubjectKind,
} from './subjects/set-subject.ts'
import { isReadVerb } from './verbs.ts'

export const ROLE_FORM: ListForm = { live: LIVE_PATTERN, grants: true, anyGroupSince: 0 }

/** Adapts a role or binding to `AccessLists`, the input of the lint rules that RBAC shares with audit policies. */
export function accessListsOfRole(context: RbacContext, minor: Minor): AccessLists<RuleResources> {
  const reportedCoreResources = reportedAsCoreGroup(context)
  const accountRules = once(() => listRulesOfRoleHolder(context))
  const resources = listResourceRules(context).map(
    ({ role, rule }): RuleResources => ({
      role,
      rule,
      path: rule.path,
      groups: rule.apiGroups,
      isGroupGiven: true,
      groupPath: index => ruleItemPath(rule, 'apiGroups', index),
      resources: rule.resources,
      verbs: rule.verbs,
      ...(rule.apiGroups.includes('') && { reported: reportedCoreResources }),
      isCovered: (group, resource, minVerbFraction = 1) =>
        [() => role.rules, accountRules].some(rules =>
          rules().some(grantingRule => grants(grantingRule, group, resource, rule, minVerbFraction)),
        ),
      moveTo: moves => roleGroupMoveFixes({ role, rule }, moves, minor),
    }),
  )
  const lists: AccessLists<RuleResources> = createAccessLists(
    {
      ...ROLE_FORM,
      resources,
      identities: identitiesOf(context),
      repeatable: () => repeatable(context, lists.memo(findFaultyRoleRules)),
    },
    minor,
  )
  return lists
}

/**
 * Checks whether `rule` grants at least the fraction `share` of another rule's verbs on a resource, including a write
 * if the other rule has one.
 */
const grants = (rule: PolicyRule, group: string, resource: string, { verbs }: PolicyRule, share: number): boolean =>
  rule.resourceNames.length === 0 &&
  rule.apiGroups.includes(group) &&
  rule.resources.includes(resource) &&
  (rule.verbs.includes('*') || verbs.filter(verb => rule.verbs.includes(verb)).length >= share * verbs.length) &&
  (hasWrites(rule.verbs) || !hasWrites(verbs))

const hasWrites = (verbs: readonly string[]): boolean => !verbs.every(isReadVerb)

/** Yields the lists to check for duplicates. Skips faulty rules, which have to be corrected first. */
function* repeatable(context: RbacContext, faultyRules: ReadonlySet<PolicyRule>): Generator<Repeatable> {
  for (const { rule } of listUntemplatedRules(context).filter(({ rule }) => !faultyRules.has(rule))) {
    for (const list of RULE_LISTS) {
      const patternsFor = (item: string) => [
        ...(list === 'resourceNames' ? [] : ['*']),
        ...(list === 'resources' && item.includes('/') ? [`*/${subresourceOf(item)}`] : []),
      ]
      yield { path: [...rule.path, list], items: rule[list], incomplete: false, patternsFor }
    }
  }
  const { model } = context
  if (!isBindingModel(model)) return
  const items = model.subjects.map(subject => {
    const { kind, name, namespace } = subject
    return isCertainSubject(subject) && name !== ''
      ? JSON.stringify([kind, name, kind === 'ServiceAccount' ? namespace : ''])
      : ''
  })
  yield { path: [...model.path, 'subjects'], items, of: 'subject', incomplete: true }
}

const RULE_LISTS = ['verbs', 'apiGroups', 'resources', 'resourceNames', 'nonResourceURLs'] as const

/** The users and groups of a binding. rbac/wrong-subject-kind and rbac/literal-wildcard report the others. */
const identitiesOf = ({ model }: RbacContext): Identity[] =>
  (isBindingModel(model) ? model.subjects.filter(isCertainSubject) : []).flatMap(subject => {
    const list = identityListOfSubject(subject)
    if (!list || suggestOtherSubjectKind(subject) || isLiteralWildcard(subject)) return []
    const changeTo = (suggestion: Suggestion, preferred: boolean) => [
      { ...changeSubjectFix(subject, subjectOfSuggestion(suggestion)), preferred },
    ]
    return [{ path: [...subject.path, 'name'], list, name: subject.name, changeTo }]
  })

/** The resources of the guarded group that sdewan/rules-disagree reports if a rule lists them in the core group. */
function reportedAsCoreGroup(context: RbacContext): ReadonlySet<string> {
  const names = resolveBucketNames(context.context.bucketPermission)
  const annotation = readBucketAnnotation(context.object, names.annotation)
  return new Set(
    isRoleModel(context.model) && hasLabelPermission({ annotation, context, names }) ? bucketResources(names) : [],
  )
}
