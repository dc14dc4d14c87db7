import type { ExplanationDraft } from '../../analyzers/explanation.ts'
import { groupBy } from '../../base/group-by.ts'
import { nameOf } from '../kustomize/resource.ts'
import { allChanged, differenceOf, unknownPart } from './differences.ts'
import type { Subject } from './subjects.ts'
import type { Variant } from './variants.ts'

export interface VariantMounts {
  variant: Variant
  /** One for each CSIDriver with the name. */
  answers: ExplanationDraft[]
}

const MOUNT_KINDS = ['CSIDriver', 'ServiceAccount', 'StorageClass', 'PersistentVolume', 'PersistentVolumeClaim']

/** The different answers of all variants. One that not all of them give has its own condition. */
export function combineMounts(
  all: readonly VariantMounts[],
  subjects: readonly Subject[],
  missing: string | undefined,
): ExplanationDraft[] {
  const keyOf = ({ object, verdict }: ExplanationDraft) => `${object.uri} ${object.index} ${verdict()}`
  const found = all.flatMap(({ variant, answers }) => answers.map(answer => ({ variant, answer })))
  const changed = all
    .flatMap(({ variant }) => allChanged(variant))
    .filter(
      one => MOUNT_KINDS.includes(one.kind ?? '') || subjects.some(({ name }) => name?.includes(nameOf(one).name)),
    )
  return [...groupBy(found, ({ answer }) => keyOf(answer)).values()].flatMap((same): ExplanationDraft[] => {
    if (!same[0]) return []
    const { variant, answer } = same[0]
    const agreeing = new Set(same.map(one => one.variant))
    // Each variant can have its own copy of the driver.
    const other = all.find(
      one => !agreeing.has(one.variant) && one.answers.every(({ verdict }) => verdict() !== answer.verdict()),
    )
    const difference = other
      ? differenceOf(variant, other.variant, [answer.object])
      : unknownPart(changed, answer.object.kind === 'CSIDriver' ? undefined : missing)
    if (!difference || answer.kind !== 'csi-driver') return [answer]
    const verdict = () => `If ${difference.condition}: ${answer.verdict()}`
    return [{ ...answer, verdict, outcome: { ...answer.outcome, unresolved: true } }]
  })
}
