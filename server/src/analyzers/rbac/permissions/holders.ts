import type { Holder } from '../../../api/permissions.ts'
import type { ApiRequest } from '../../../api/request.ts'
import { memoize } from '../../../base/memoize.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { normalizeRequest, type RequestAttributes } from '../../../request/normalize.ts'
import { atEntry } from '../../../yaml/path.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../context.ts'
import type { HoldersDraft, WithLocation } from '../../permissions.ts'
import type { EffectiveRule } from '../aggregate.ts'
import { defaultGrants, grantedFor, matchNamespace } from '../explain/decide.ts'
import type { DefaultGrant } from '../explain/evaluatement.ts'
import { furtherOf } from '../explain/required.ts'
import { ruleAllows } from '../match.ts'
import type { IndexedBinding, Subject } from '../model.ts'
import type { GrantedRole, RbacIndex } from '../rbac-index.ts'
import { defaultsInWords, grantedRuleTitle, unknownRole } from './permissions.ts'

/** Everyone who can send such a request, whatever user the request has. */
export function holdersOf(asked: ApiRequest, context: CheckContext, index: RbacIndex): HoldersDraft {
  const { fallbackVerb: verb, ...first } = asked
  const found = holdersOfAttributes(normalizeRequest(first), context, index)
  if (verb === undefined) return found
  const others = holdersOfAttributes(normalizeRequest({ ...first, verb }), context, index)
  const known = new Set(others.holders.map(subjectOf))
  return { ...others, holders: [...others.holders, ...found.holders.filter(holder => !known.has(subjectOf(holder)))] }
}

function holdersOfAttributes(request: RequestAttributes, context: CheckContext, index: RbacIndex): HoldersDraft {
  const found = {
    ...holdersOfVerb(request, index),
    byDefault: defaultsInWords(defaultGrants(index, { request }).filter(isForPeople)),
  }
  const further = furtherOf(request, context)
  if (!further) return found
  const also = new Set(holdersOfVerb(further.asked, index).holders.map(subjectOf))
  return { ...found, holders: found.holders.filter(holder => also.has(subjectOf(holder))) }
}

/** Whether it is not for a controller of Kubernetes, which would be a long list. */
const isForPeople = ({ role }: DefaultGrant): boolean => !role.includes(' system:controller:')

const subjectOf = ({ kind, namespace, name }: WithLocation<Holder>): string => `${kind} ${namespace}/${name}`

function holdersOfVerb(request: RequestAttributes, index: RbacIndex): Omit<HoldersDraft, 'byDefault'> {
  const holders: WithLocation<Holder>[] = []
  const unknown: HoldersDraft['unknown'] = []
  const allowing = memoize((rules: readonly EffectiveRule[]) =>
    rules.find(({ rule }) => ruleAllows(rule, request) === 'yes'),
  )
  for (const binding of index.bindings) {
    if (matchNamespace(binding, request) !== 'yes') continue
    const given = grantedFor(request, index.roleOf(binding))
    const found = allowing(given.rules)
    if (found)
      holders.push(
        ...binding.model.subjects.flatMap(subject => holderOf(subject, binding, grantedRuleTitle(given, found))),
      )
    else if (!given.complete) unknown.push(...unknownFor(binding, given))
  }
  return { holders, unknown }
}

function holderOf(subject: Subject, binding: IndexedBinding, by: string): WithLocation<Holder>[] {
  const { kind, name, namespace } = subject
  if (kind !== 'User' && kind !== 'Group' && kind !== 'ServiceAccount') return []
  const home = kind === 'ServiceAccount' ? namespace || binding.namespace : ''
  const known = home === FILES_NAMESPACE ? '' : home
  return [
    {
      kind,
      name: displayText(name),
      namespace: known,
      by,
      via: binding.title,
      object: binding.object,
      at: atEntry(subject.path),
    },
  ]
}

const unknownFor = (binding: IndexedBinding, given: GrantedRole): HoldersDraft['unknown'] =>
  binding.model.subjects.map(subject => unknownRole({ binding, subject, given }))
