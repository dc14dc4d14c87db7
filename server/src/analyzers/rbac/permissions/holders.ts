import { formatHolderName } from '../../../api/answer-notes.ts'
import type { ApiRequest } from '../../../api/request.ts'
import { memoize } from '../../../base/memoize.ts'
import type { GrantingRule } from '../../../kubernetes/rule-number.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import {
  ANY_NAMESPACE,
  isNameless,
  normalizeRequest,
  type RequestAttributes,
} from '../../../request/model/normalize.ts'
import { atEntry } from '../../../yaml/path.ts'
import { displayText, hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { HoldersDraft } from '../../contract/permissions.ts'
import { hasConditions } from '../../contract/truth.ts'
import { describeLiteralStar } from '../analysis/literal-star.ts'
import type { EffectiveRule } from '../evaluate/aggregate.ts'
import { createRoleEvaluator, listDefaultGrants, matchBindingNamespace } from '../evaluate/decide.ts'
import { roleRuleAllows } from '../evaluate/match.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { findAdditionalPermission } from '../evaluate/required.ts'
import { type DefaultGrant, unknownGrantReason } from '../evaluate/results.ts'
import type { IndexedBinding, Subject } from '../model/model.ts'
import { formatDefaultGrants, nameGrantingRule } from './permissions.ts'

/** Finds all subjects that can send the request. The request's own user is ignored. */
export function findPermissionHolders(asked: ApiRequest, context: CheckContext, index: RbacIndex): HoldersDraft {
  const request = normalizeRequest(asked)
  const draft = holdersOfRequest(asked, context, index)
  const holders = [...draft.holders, ...holdersOfSomeNames(request, isAmong(draft.holders, request), context, index)]
  return { ...draft, holders, notes: [describeLiteralStar(request) ?? []].flat() }
}

function holdersOfRequest(asked: ApiRequest, context: CheckContext, index: RbacIndex): HoldersDraft {
  const { fallbackVerb: verb, ...first } = asked
  const request = normalizeRequest(first)
  const verbHolders = holdersOfAttributes(request, context, index)
  if (verb === undefined) return withOtherVerbs(verbHolders, request, index)
  const others = holdersOfAttributes(normalizeRequest({ ...first, verb }), context, index)
  const isKnown = isAmong(others.holders, request)
  const holders = [...others.holders, ...verbHolders.holders.filter(holder => !isKnown(holder))]
  return { ...others, holders, dependsOn: reasonsOf(others, verbHolders) }
}

function isAmong(known: readonly Draft[], { namespace }: RequestAttributes): (holder: Draft) => boolean {
  const bySubject = Map.groupBy(known, formatHolderName)
  return holder =>
    bySubject.get(formatHolderName(holder))?.some(knownHolder => covers(knownHolder, holder, namespace)) ?? false
}

/**
 * For a request without a name, finds the subjects that can only send it for the objects in a rule's resourceNames, or
 * read those objects with another verb. A name is listed once for each subject and namespace.
 */
function holdersOfSomeNames(
  request: RequestAttributes,
  isKnown: (holder: Draft) => boolean,
  context: CheckContext,
  index: RbacIndex,
): Draft[] {
  if (!request.resourceRequest || !['', '*'].includes(request.name)) return []
  const verbs = [request.verb, ...verbsWithSameData(request)].filter(verb => !isNameless({ ...request, verb }))
  const additional = findAdditionalPermission(request, context)?.asked
  const additionalHolders = memoize(
    (name: string) => additional && isAmong(holdersOfVerb({ ...additional, name }, index).holders, request),
  )
  const listed = new Map<string, Draft[]>()
  return verbs.flatMap(verb =>
    listNamedGrants({ ...request, verb }, index).flatMap(({ holder, names }) => {
      if (isKnown(holder)) return []
      const newNames = names.filter(name => {
        const key = `${formatHolderName(holder)} ${name}`
        const earlier = listed.get(key) ?? []
        if (earlier.some(knownHolder => covers(knownHolder, holder, request.namespace))) return false
        listed.set(key, [...earlier, holder])
        return additionalHolders(name)?.(holder) ?? true
      })
      const resourceNames = newNames.map(displayText)
      return resourceNames.length > 0 ? { ...holder, resourceNames, ...(verb !== request.verb && { verb }) } : []
    }),
  )
}

/** Lists each subject with each of its rules that would allow the request, but for its resourceNames. */
function listNamedGrants(request: RequestAttributes, index: RbacIndex): { holder: Draft; names: readonly string[] }[] {
  const findNamedRules = memoize((rules: readonly EffectiveRule[]) =>
    rules.filter(
      ({ rule }) => rule.resourceNames.length > 0 && roleRuleAllows({ ...rule, resourceNames: [] }, request) === true,
    ),
  )
  return index.bindings
    .filter(binding => matchBindingNamespace(binding, request) === true)
    .flatMap(binding =>
      findNamedRules(index.grantedRules(binding)).flatMap(effective =>
        binding.model.subjects
          .flatMap(subject => holderOf(subject, binding, nameGrantingRule(index.roleOf(binding), effective)))
          .map(holder => ({ holder, names: effective.rule.resourceNames })),
      ),
    )
}

/** Adds the subjects that can read the same data with another verb, such as list instead of get. */
function withOtherVerbs(draft: HoldersDraft, request: RequestAttributes, index: RbacIndex): HoldersDraft {
  let { holders, dependsOn } = draft
  for (const verb of verbsWithSameData(request)) {
    const name = verb === 'deletecollection' ? '' : request.name
    const verbHolders = holdersOfVerb({ ...request, verb, name }, index, isAmong(holders, request))
    holders = [...holders, ...verbHolders.holders.map(holder => ({ ...holder, verb }))]
    dependsOn = reasonsOf({ dependsOn }, verbHolders)
  }
  return { ...draft, holders, dependsOn }
}

/**
 * Returns the other verbs that reveal the same data. The response to a patch or deletion of a Secret contains its data,
 * even in a dry run.
 */
function verbsWithSameData({ resourceRequest, verb, apiGroup, resource, subresource }: RequestAttributes): string[] {
  if (!resourceRequest || subresource !== '') return []
  if (verb === 'list') return ['watch']
  if (verb === 'watch') return ['list']
  if (verb !== 'get') return []
  return [
    'list',
    'watch',
    ...(apiGroup === '' && resource === 'secrets' ? ['patch', 'delete', 'deletecollection'] : []),
  ]
}

/** Finds the subjects that have the request's verb and, if Kubernetes requires one, its additional verb. */
function holdersOfAttributes(request: RequestAttributes, context: CheckContext, index: RbacIndex): HoldersDraft {
  const draft = {
    ...holdersOfVerb(request, index),
    byDefault: formatDefaultGrants(listDefaultGrants(index, { request }).filter(isForPeople)),
  }
  const additionalPermission = findAdditionalPermission(request, context)
  if (!additionalPermission) return draft
  const additionalDraft = holdersOfVerb(additionalPermission.asked, index)
  const additionalGrantsByHolder = Map.groupBy(additionalDraft.holders, formatHolderName)
  const holders = draft.holders.flatMap(holder => {
    const furtherGrants = additionalGrantsByHolder.get(formatHolderName(holder)) ?? []
    if (furtherGrants.some(furtherGrant => covers(furtherGrant, holder, request.namespace))) return [holder]
    // Both verbs are needed in the same namespace, so a cluster-wide grant ('') narrows to the second verb's
    // namespaces.
    const namespaces = holder.grantedIn === '' ? new Set(furtherGrants.map(({ grantedIn }) => grantedIn)) : []
    return Array.from(namespaces, grantedIn => ({ ...holder, grantedIn }))
  })
  return { ...draft, holders, dependsOn: reasonsOf(draft, additionalDraft) }
}

type Draft = HoldersDraft['holders'][number]

/** Checks whether `holder`'s grant applies in every queried namespace in which `otherHolder`'s grant applies. */
const covers = (holder: Draft, otherHolder: Draft, asked: string | undefined): boolean =>
  asked !== ANY_NAMESPACE || holder.grantedIn === '' || holder.grantedIn === otherHolder.grantedIn

const reasonsOf = (...drafts: Pick<HoldersDraft, 'dependsOn'>[]): string[] => [
  ...new Set(drafts.flatMap(draft => draft.dependsOn)),
]

/** Excludes the grants of Kubernetes' built-in controllers, which would make the list long. */
const isForPeople = ({ roleName }: DefaultGrant): boolean => !roleName.startsWith('system:controller:')

/** Finds the subjects whose bindings allow exactly this request, except subjects for which `isKnown` is true. */
function holdersOfVerb(
  request: RequestAttributes,
  index: RbacIndex,
  isKnown?: (holder: Draft) => boolean,
): Omit<HoldersDraft, 'byDefault'> {
  const holders: Draft[] = []
  const dependsOn = new Set<string>()
  const evaluateRole = createRoleEvaluator(request, index)
  for (const binding of index.bindings) {
    const namespaceMatch = matchBindingNamespace(binding, request)
    if (namespaceMatch === false) continue
    const { given: grantedRole, rule: allowingRule, answer } = evaluateRole(binding)
    if (answer === false) continue
    const grantingRule = allowingRule ? nameGrantingRule(grantedRole, allowingRule) : { by: '' }
    for (const subject of binding.model.subjects) {
      const subjectHolders = holderOf(subject, binding, grantingRule)
      if (isKnown && subjectHolders.some(isKnown)) continue
      if (allowingRule && namespaceMatch === true) holders.push(...subjectHolders)
      if (hasConditions(answer) || hasConditions(namespaceMatch))
        dependsOn.add(unknownGrantReason({ binding, subject, given: grantedRole }))
    }
  }
  return { holders, dependsOn: [...dependsOn] }
}

const isUnnamed = (namespace: string): boolean => namespace === FILES_NAMESPACE || hasPlaceholder(namespace)

/**
 * Converts a binding's subject to an entry of the "who can" list; [] for an invalid kind. `grantedIn` is '' for all
 * namespaces, and null if the binding's namespace is unknown.
 */
export function holderOf(subject: Subject, binding: IndexedBinding, grantingRule: GrantingRule): Draft[] {
  const { kind, name, namespace } = subject
  if (kind !== 'User' && kind !== 'Group' && kind !== 'ServiceAccount') return []
  const accountNamespace = kind === 'ServiceAccount' ? namespace || binding.namespace : ''
  const displayedNamespace = isUnnamed(accountNamespace) ? '' : accountNamespace
  return [
    {
      kind,
      name: displayText(name),
      namespace: displayedNamespace,
      grantedIn: isUnnamed(binding.namespace) ? null : binding.namespace,
      ...grantingRule,
      via: binding.title,
      object: binding.object,
      at: atEntry(subject.path),
    },
  ]
}
