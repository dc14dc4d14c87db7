import { holderName } from '../../../api/answer-notes.ts'
import type { Holder } from '../../../api/permissions.ts'
import type { ApiRequest } from '../../../api/request.ts'
import { groupBy } from '../../../base/group-by.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { ANY_NAMESPACE, normalizeRequest, type RequestAttributes } from '../../../request/normalize.ts'
import { atEntry } from '../../../yaml/path.ts'
import { displayText, hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../context.ts'
import type { HoldersDraft, WithLocation } from '../../permissions.ts'
import { hasConditions } from '../../truth.ts'
import { createRoleEvaluator, defaultGrants, matchNamespace } from '../evaluate/decide.ts'
import { furtherOf } from '../evaluate/required.ts'
import type { DefaultGrant } from '../evaluate/results.ts'
import type { IndexedBinding, Subject } from '../model.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { defaultsInWords, grantedRuleTitle, unknownGrantReason } from './permissions.ts'

/** Everyone who can send such a request, whatever user the request has. */
export function holdersOf(asked: ApiRequest, context: CheckContext, index: RbacIndex): HoldersDraft {
  const { fallbackVerb: verb, ...first } = asked
  const request = normalizeRequest(first)
  const found = holdersOfAttributes(request, context, index)
  if (verb === undefined) return withOtherVerbs(found, request, index)
  const others = holdersOfAttributes(normalizeRequest({ ...first, verb }), context, index)
  const isKnown = isAmong(others.holders, request)
  const holders = [...others.holders, ...found.holders.filter(holder => !isKnown(holder))]
  return { ...others, holders, dependsOn: reasonsOf(others, found) }
}

function isAmong(known: readonly Draft[], { namespace }: RequestAttributes): (holder: Draft) => boolean {
  const bySubject = groupBy(known, holderName)
  return holder => bySubject.get(holderName(holder))?.some(one => covers(one, holder, namespace)) ?? false
}

function withOtherVerbs(found: HoldersDraft, request: RequestAttributes, index: RbacIndex): HoldersDraft {
  let { holders, dependsOn } = found
  for (const verb of verbsWithSameData(request)) {
    const name = verb === 'deletecollection' ? '' : request.name
    const some = holdersOfVerb({ ...request, verb, name }, index, isAmong(holders, request))
    holders = [...holders, ...some.holders.map(one => ({ ...one, verb }))]
    dependsOn = reasonsOf({ dependsOn }, some)
  }
  return { ...found, holders, dependsOn }
}

/** The response to a patch or deletion of a Secret contains its data, even in a dry run. */
function verbsWithSameData({ resourceRequest, verb, apiGroup, resource, subresource }: RequestAttributes): string[] {
  if (!resourceRequest || subresource !== '') return []
  if (verb !== 'get') return verb === 'list' ? ['watch'] : verb === 'watch' ? ['list'] : []
  return [
    'list',
    'watch',
    ...(apiGroup === '' && resource === 'secrets' ? ['patch', 'delete', 'deletecollection'] : []),
  ]
}

function holdersOfAttributes(request: RequestAttributes, context: CheckContext, index: RbacIndex): HoldersDraft {
  const found = {
    ...holdersOfVerb(request, index),
    byDefault: defaultsInWords(defaultGrants(index, { request }).filter(isForPeople)),
  }
  const further = furtherOf(request, context)
  if (!further) return found
  const second = holdersOfVerb(further.asked, index)
  const also = groupBy(second.holders, holderName)
  const holders = found.holders.flatMap(holder => {
    const own = also.get(holderName(holder)) ?? []
    if (own.some(one => covers(one, holder, request.namespace))) return [holder]
    // Both verbs are needed in the same namespace.
    const places = holder.grantedIn === '' ? new Set(own.map(({ grantedIn }) => grantedIn)) : []
    return Array.from(places, grantedIn => ({ ...holder, grantedIn }))
  })
  return { ...found, holders, dependsOn: reasonsOf(found, second) }
}

type Draft = WithLocation<Holder>

/** Whether a grant applies wherever another one does, of the namespaces that are asked about. */
const covers = (one: Draft, other: Draft, asked: string | undefined): boolean =>
  asked !== ANY_NAMESPACE || one.grantedIn === '' || one.grantedIn === other.grantedIn

const reasonsOf = (...all: Pick<HoldersDraft, 'dependsOn'>[]): string[] => [
  ...new Set(all.flatMap(one => one.dependsOn)),
]

/** Whether it is not for a controller of Kubernetes, which would be a long list. */
const isForPeople = ({ role }: DefaultGrant): boolean => !role.includes(' system:controller:')

function holdersOfVerb(
  request: RequestAttributes,
  index: RbacIndex,
  isKnown?: (holder: Draft) => boolean,
): Omit<HoldersDraft, 'byDefault'> {
  const holders: WithLocation<Holder>[] = []
  const dependsOn = new Set<string>()
  const evaluateRole = createRoleEvaluator(request, index)
  for (const binding of index.bindings) {
    const scope = request.namespace === ANY_NAMESPACE || matchNamespace(binding, request)
    if (scope === false) continue
    const { given, rule, answer } = evaluateRole(binding)
    if (answer === false) continue
    for (const subject of binding.model.subjects) {
      const own = holderOf(subject, binding, rule ? grantedRuleTitle(given, rule) : '')
      if (isKnown && own.some(isKnown)) continue
      if (rule && scope === true) holders.push(...own)
      if (hasConditions(answer) || hasConditions(scope)) dependsOn.add(unknownGrantReason({ binding, subject, given }))
    }
  }
  return { holders, dependsOn: [...dependsOn] }
}

const isUnnamed = (namespace: string): boolean => namespace === FILES_NAMESPACE || hasPlaceholder(namespace)

function holderOf(subject: Subject, binding: IndexedBinding, by: string): WithLocation<Holder>[] {
  const { kind, name, namespace } = subject
  if (kind !== 'User' && kind !== 'Group' && kind !== 'ServiceAccount') return []
  const home = kind === 'ServiceAccount' ? namespace || binding.namespace : ''
  const known = isUnnamed(home) ? '' : home
  return [
    {
      kind,
      name: displayText(name),
      namespace: known,
      grantedIn: isUnnamed(binding.namespace) ? null : binding.namespace,
      by,
      via: binding.title,
      object: binding.object,
      at: atEntry(subject.path),
    },
  ]
}
