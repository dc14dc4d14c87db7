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
  const found = holdersOfAttributes(normalizeRequest(first), context, index)
  if (verb === undefined) return found
  const others = holdersOfAttributes(normalizeRequest({ ...first, verb }), context, index)
  const known = groupBy(others.holders, subjectOf)
  const isKnown = (holder: Draft) => known.get(subjectOf(holder))?.some(one => covers(one, holder, asked.namespace))
  const holders = [...others.holders, ...found.holders.filter(holder => !isKnown(holder))]
  return { ...others, holders, dependsOn: reasonsOf(others, found) }
}

function holdersOfAttributes(request: RequestAttributes, context: CheckContext, index: RbacIndex): HoldersDraft {
  const found = {
    ...holdersOfVerb(request, index),
    byDefault: defaultsInWords(defaultGrants(index, { request }).filter(isForPeople)),
  }
  const further = furtherOf(request, context)
  if (!further) return found
  const second = holdersOfVerb(further.asked, index)
  const also = groupBy(second.holders, subjectOf)
  const holders = found.holders.flatMap(holder => {
    const own = also.get(subjectOf(holder)) ?? []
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

const subjectOf = ({ kind, namespace, name }: WithLocation<Holder>): string => `${kind} ${namespace}/${name}`

function holdersOfVerb(request: RequestAttributes, index: RbacIndex): Omit<HoldersDraft, 'byDefault'> {
  const holders: WithLocation<Holder>[] = []
  const dependsOn = new Set<string>()
  const evaluateRole = createRoleEvaluator(request, index)
  for (const binding of index.bindings) {
    const scope = request.namespace === ANY_NAMESPACE || matchNamespace(binding, request)
    if (scope === false) continue
    const { given, rule, answer } = evaluateRole(binding)
    if (answer === false) continue
    for (const subject of binding.model.subjects) {
      if (rule && scope === true) holders.push(...holderOf(subject, binding, grantedRuleTitle(given, rule)))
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
