/** What a build could not follow, as far as it can change an answer. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { RBAC_KINDS } from '../combinations.ts'
import { titleOf } from '../kustomize/kustomization.ts'
import { nameOf } from '../kustomize/resource.ts'
import type { Snapshot } from '../snapshot.ts'
import { describeUnlisted } from '../unlisted.ts'
import type { Answer, Question } from './across.ts'
import { type Asked, decisiveGaps, isAround } from './decisive-gaps.ts'
import type { Assumption } from './scenario.ts'
import type { Selection } from './selections.ts'

/** The kinds that can always matter to the answers of an analyzer, and the objects that only do if the question names them. */
const KINDS: Partial<Record<AnalyzerId, { always: readonly string[]; named(object: KubernetesObject): boolean }>> = {
  rbac: { always: RBAC_KINDS, named: ({ kind }) => kind === 'ServiceAccount' },
  'network-policy': {
    always: [...NETWORK_POLICY_KINDS, 'Namespace'],
    named: object => object.kind === 'Service' || isWorkload(object),
  },
  'csi-driver': {
    always: ['CSIDriver', 'ServiceAccount', 'StorageClass', 'PersistentVolume', 'PersistentVolumeClaim'],
    named: isWorkload,
  },
}

const allChanged = memoizeByObject(({ sources }: Selection) =>
  [...sources.keys()].filter(one => one.changedBy !== undefined),
)

/** The objects with changes that only kustomize knows, as far as they can matter to the answers of an analyzer. */
function changedIn(selection: Selection, { analyzer, subjects, request }: Asked): KubernetesObject[] {
  if (allChanged(selection).length === 0) return []
  // The pods of a Service can have any name. If a workload has that of the Service, they are taken to be its pods.
  const services = subjects.flatMap(({ type, name }) => {
    const named = type === 'pods' ? [...selection.sources.keys()].filter(one => nameOf(one).name === name) : []
    return named.some(isWorkload) ? [] : named.filter(({ kind }) => kind === 'Service')
  })
  const isSubject = (object: KubernetesObject) =>
    subjects.length === 0 ||
    subjects.some(({ name }) => name?.includes(nameOf(object).name)) ||
    (object.kind !== 'Service' && services.some(one => nameOf(one).namespace === nameOf(object).namespace))
  const { always = [], named } = KINDS[analyzer] ?? {}
  const isElsewhere = (one: KubernetesObject) =>
    one.kind === 'Namespace' &&
    request &&
    subjects.every(({ namespace }) => namespace && namespace !== nameOf(one).name)
  return allChanged(selection).filter(
    one => (always.includes(one.kind ?? '') && !isElsewhere(one)) || (named?.(one) && isSubject(one)),
  )
}

/** The kinds whose objects can always matter to the answers of an analyzer. */
export const policyKindsOf = (analyzer: AnalyzerId): readonly string[] => KINDS[analyzer]?.always ?? []

interface GapQuestion<T> extends Pick<Question<T>, 'decidingObjects'>, Omit<Asked, 'analyzer' | 'connection'> {
  analyzer: { id: AnalyzerId }
  isFinal?(value: T): boolean
  connectionOf?(value: T): ConnectionOutcome | undefined
}

/** For each selection, what is unknown and can change its answer. */
export function* gapsOf<T>(
  snapshot: Snapshot,
  asked: readonly Selection[],
  answer: Answer<T>,
  { analyzer, subjects, request, isFinal, connectionOf, decidingObjects }: GapQuestion<T>,
): Task<Assumption[][]> {
  const { isComplete } = yield* snapshot.deployments()
  return asked.map((selection, i) => {
    const { value, values } = answer.cases[i] ?? answer
    const connection = connectionOf?.(value)
    const pods = subjects.filter(({ name }) => !connection?.hosts?.includes(name ?? ''))
    const question = { analyzer: analyzer.id, subjects: pods, request, connection }
    const changed = changedIn(selection, question).filter(one => canApplyTo(one, request))
    if (isFinal?.(value)) return describeGap(changed.length > 0 ? values.flatMap(decidingObjects) : [], undefined)
    if (!isComplete) return describeGap(changed, 'the objects from further overlays')
    const gaps = decisiveGaps(selection.deployments, policyKindsOf(analyzer.id), question)
    const unlisted = gaps.flatMap(gap => gap.unlisted ?? [])
    if (changed.length === 0 && gaps.length > 0 && unlisted.length === gaps.length) return [describeUnlisted(unlisted)]
    const [first, ...others] = new Set(gaps.map(({ reason }) => reason))
    const more = others.length === 1 ? others[0] : `${others.length} more gaps`
    const unknown = new Set(selection.deployments.flatMap(one => one.gaps.flatMap(gap => gap.values ?? [])))
    const own = changed.filter(
      one => !unknown.has(one.changedBy ?? '') || (gaps.length === 0 && isAround(one, selection.deployments, question)),
    )
    return describeGap(own, others.length > 0 ? `${first} and ${more}` : first)
  })
}

/** Whatever is changed in a Role or a RoleBinding, it only applies in a namespace. */
const canApplyTo = ({ kind }: KubernetesObject, request: Request | undefined): boolean =>
  !(request && 'verb' in request && !request.namespace && (kind === 'Role' || kind === 'RoleBinding'))

/** An unknown change of one of the objects, or else the other reason. */
function describeGap(objects: readonly KubernetesObject[], other: string | undefined): Assumption[] {
  const changed = objects.find(({ changedBy }) => changedBy !== undefined)
  const reason = changed
    ? `the changes that ${titleOf(changed.changedBy ?? '')} makes to ${changed.kind} ${nameOf(changed).name}`
    : other
  return reason === undefined ? [] : [{ reason }]
}
