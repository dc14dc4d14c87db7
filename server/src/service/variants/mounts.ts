import type { PlacedExplanation } from '../../kinds/explanation.ts'
import { nameOf } from '../kustomize/resource.ts'
import { allChanged, differenceOf, unknownPart } from './differences.ts'
import type { Subject } from './subjects.ts'
import type { Variant } from './variants.ts'

export interface VariantMounts {
  variant: Variant
  /** One for each CSIDriver with the name. */
  answers: PlacedExplanation[]
}

const MOUNT_KINDS = ['CSIDriver', 'ServiceAccount', 'StorageClass', 'PersistentVolume', 'PersistentVolumeClaim']

/** The answers of the first variant about a mount, with a condition if other variants or unknown changes can differ. */
export function combineMounts(
  all: readonly VariantMounts[],
  subjects: readonly Subject[],
  missing: string | undefined,
): PlacedExplanation[] {
  const first = all.find(({ answers }) => answers.length > 0)
  if (!first) return []
  const textOf = ({ answers }: VariantMounts) => [...new Set(answers.map(one => one.verdict()))].sort().join()
  const other = all.find(one => one !== first && textOf(one) !== textOf(first))
  const changed = all
    .flatMap(({ variant }) => allChanged(variant))
    .filter(
      one => MOUNT_KINDS.includes(one.kind ?? '') || subjects.some(({ name }) => name?.includes(nameOf(one).name)),
    )
  const hasDriver = first.answers.some(({ object }) => object.kind === 'CSIDriver')
  const difference = other
    ? differenceOf(first.variant, other.variant)
    : unknownPart(changed, hasDriver ? undefined : missing)
  return first.answers.map(one =>
    difference && one.kind === 'csi-driver'
      ? {
          ...one,
          verdict: () => `If ${difference.condition}: ${one.verdict()}`,
          outcome: { ...one.outcome, unresolved: true },
        }
      : one,
  )
}
