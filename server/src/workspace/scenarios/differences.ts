import type { ExplanationDraft, StepDraft } from '../../analyzers/explanation.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { POD_PLACES } from '../../cluster/pod-places.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import { titleOf } from '../kustomize/kustomization.ts'
import { nameOf } from '../kustomize/resource.ts'
import type { Subject } from './subjects.ts'
import { type Difference, dependingOn } from './target-namespaces.ts'
import { NETWORK_KINDS, RBAC_KINDS } from './units.ts'
import type { Variant } from './variants.ts'

type Decision = Extract<ExplanationDraft, { kind: 'network-policy' | 'rbac' }>

export const isDecision = (answer: ExplanationDraft): answer is Decision =>
  answer.kind === 'rbac' || answer.kind === 'network-policy'

export interface VariantAnswer {
  variant: Variant
  /** undefined if the variant has no objects to answer with. */
  answer: Decision | undefined
}

/** One answer for all variants. If they differ, it is that of a variant in which a role or a policy decides. */
export function combineVariants(
  all: readonly VariantAnswer[],
  subjects: readonly Subject[],
  missing: string | undefined,
): ExplanationDraft | undefined {
  // Without roles nothing is allowed, and without policies everything is.
  const byDefault = all.some(({ answer }) => answer?.kind === 'network-policy')
  const allowedIn = ({ answer }: VariantAnswer) => answer?.outcome.allowed ?? byDefault
  const likely = [!byDefault, 'depends', byDefault].flatMap(
    value => all.find(one => one.answer && allowedIn(one) === value) ?? [],
  )[0]
  if (!likely?.answer) return undefined
  const { answer, variant } = likely
  const other = all.find(one => allowedIn(one) !== allowedIn(likely))
  if (other) return dependingOn(answer, differenceOf(variant, other.variant, decidingObjects(answer)))
  // Further roles and bindings take no permission away.
  const isGranted = answer.kind === 'rbac' && answer.outcome.allowed === true
  const changed = all.flatMap(one => {
    const changed = changedIn(one.variant, answer.kind, subjects)
    return isGranted && one.answer && changed.length > 0 ? decidingObjects(one.answer) : changed
  })
  const unknown = unknownPart(changed, isGranted ? undefined : missing)
  return unknown ? dependingOn(answer, unknown) : answer
}

const decidingObjects = (answer: Decision): KubernetesObject[] => [answer.object, ...matching(answer.trace())]

const matching = (steps: readonly StepDraft[]): KubernetesObject[] =>
  steps.flatMap(({ result, object, steps: inner = [] }) =>
    result === 'match' ? [...(object ? [object] : []), ...matching(inner)] : [],
  )

/** Names what is applied in one variant and not in the other, if possible the source of an object that decides. */
export function differenceOf(own: Variant, other: Variant, deciding: readonly KubernetesObject[] = []): Difference {
  const [more, fewer] = [onlyIn(own, other), onlyIn(other, own)]
  const decisive = deciding.slice(0, 20).flatMap(one => more.filter(([object]) => isSameObject(object, one)))
  const title = titleOf([...decisive, ...more, ...fewer][0]?.[1] ?? '')
  return { reason: `whether ${title} is applied`, condition: `${title} is ${more.length > 0 ? '' : 'not '}applied` }
}

/** The condition for a list of the connections in one variant; undefined if all have the same pods and policies. */
export function networkDifference(own: Variant, all: readonly Variant[]): Difference | undefined {
  const ofNetwork = (a: Variant, b: Variant) =>
    onlyIn(a, b).flatMap(([one]) => (NETWORK_KINDS.includes(one.kind ?? '') ? [one] : []))
  const other = all.find(one => ofNetwork(own, one).length + ofNetwork(one, own).length > 0)
  return other && differenceOf(own, other, ofNetwork(own, other))
}

const onlyIn = (own: Variant, other: Variant) => [...own.sources].filter(([object]) => !other.sources.has(object))

export const allChanged = memoizeByObject(({ sources }: Variant) =>
  [...sources.keys()].filter(one => one.changedBy !== undefined),
)

/** The objects with changes that only kustomize knows, as far as they can matter to answers of a kind. */
export function changedIn(variant: Variant, kind: Decision['kind'], subjects: readonly Subject[]): KubernetesObject[] {
  if (allChanged(variant).length === 0) return []
  // The pods of a Service can have any name. If a workload has that of the Service, they are taken to be its pods.
  const services = subjects.flatMap(({ type, name }) => {
    const named = type === 'pods' ? [...variant.sources.keys()].filter(one => nameOf(one).name === name) : []
    return named.some(({ kind = '' }) => Object.hasOwn(POD_PLACES, kind))
      ? []
      : named.filter(({ kind }) => kind === 'Service')
  })
  const isSubject = (object: KubernetesObject) =>
    subjects.length === 0 ||
    subjects.some(({ name }) => name?.includes(nameOf(object).name)) ||
    (object.kind !== 'Service' && services.some(one => nameOf(one).namespace === nameOf(object).namespace))
  const [always, ifSubject] =
    kind === 'rbac' ? [RBAC_KINDS, ['ServiceAccount']] : [['NetworkPolicy', 'Namespace'], NETWORK_KINDS]
  return allChanged(variant).filter(
    one => always.includes(one.kind ?? '') || (ifSubject.includes(one.kind ?? '') && isSubject(one)),
  )
}

export function unknownPart(objects: readonly KubernetesObject[], missing: string | undefined): Difference | undefined {
  const changed = objects.find(({ changedBy }) => changedBy !== undefined)
  const reason = changed
    ? `the changes that ${titleOf(changed.changedBy ?? '')} makes to ${changed.kind} ${nameOf(changed).name}`
    : `the objects from ${missing}`
  return changed || missing !== undefined ? { reason, condition: `${reason} do not matter` } : undefined
}
