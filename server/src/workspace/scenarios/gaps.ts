/** What a build could not follow, as far as it can change an answer. */
import type { AnalyzerId } from '../../analyzers/explanation.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { RBAC_KINDS } from '../combinations.ts'
import { titleOf } from '../kustomize/kustomization.ts'
import { nameOf } from '../kustomize/resource.ts'
import type { Assumption } from './scenario.ts'
import type { Selection } from './selections.ts'
import type { Subject } from './subjects.ts'

/** The kinds that can always matter to the answers of an analyzer, and the objects that only do if the question names them. */
const KINDS: Partial<Record<AnalyzerId, { always: readonly string[]; named(object: KubernetesObject): boolean }>> = {
  rbac: { always: RBAC_KINDS, named: ({ kind }) => kind === 'ServiceAccount' },
  'network-policy': {
    always: ['NetworkPolicy', 'Namespace'],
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
export function changedIn(
  selection: Selection,
  analyzer: AnalyzerId,
  subjects: readonly Subject[],
): KubernetesObject[] {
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
  return allChanged(selection).filter(one => always.includes(one.kind ?? '') || (named?.(one) && isSubject(one)))
}

/** The first gap: an unknown change of one of the objects, or else a source of objects that is missing. */
export function describeGap(objects: readonly KubernetesObject[], missing: string | undefined): Assumption[] {
  const changed = objects.find(({ changedBy }) => changedBy !== undefined)
  const reason = changed
    ? `the changes that ${titleOf(changed.changedBy ?? '')} makes to ${changed.kind} ${nameOf(changed).name}`
    : `the objects from ${missing}`
  return changed || missing !== undefined ? [{ reason, condition: `${reason} do not matter` }] : []
}
