import type { Compared } from '../../../analyzers/contract/diff.ts'
import type { Diff, DiffEntry, NotCompared } from '../../../api/diff.ts'
import type { Task } from '../../../base/task.ts'
import type { Versions } from '../../../objects/changes.ts'
import type { Target } from '../../../workspace/targets/target.ts'

/** Targets that are installed together, before and after the change. Every entry of a diff comes from a comparison. */
export interface Comparison extends Versions<readonly Target[]>, Partial<Pick<Compared, 'except'>> {
  /** Absent for the targets as they are, and for a values file that the baseline has. */
  variant?: Variant | undefined
  /** The optional parts that are enabled. */
  parts?: readonly string[]
  /** The namespace for objects that do not specify a namespace. */
  namespace?: string
  /** The targets that get the same change from a shared base. Each has its own comparison, so they are not joined to this one. */
  hasSameChange?(target: Target): boolean
  /** Set by `runEarly`. The targets then lack most of their objects. */
  earlyResult?: { diff: Diff; withParts: Comparison[] }
}

export type RunComparison = (comparison: Comparison) => Task<Diff>

/** How a comparison differs from the targets as they are. */
export interface Variant {
  /** Follows the word "with": "vault.enabled=true", "values-new.yaml". */
  name: string
  /** Follows the word "if", where "with" would read as if the variant were the change. */
  condition?: string | undefined
  /** Nothing shows that anyone installs this variant. Its dangers are reported, but are not certain. */
  isWhatIf: boolean
}

/** The result of a search for variants: those that it found, and the changes that none of them may show. */
export interface Variants {
  comparisons: Comparison[]
  notCompared: NotCompared[]
}

export const hasChangedTarget = ({ before, after }: Comparison): boolean =>
  before.length !== after.length || before.some(target => !after.includes(target))

/** Sorts what-ifs last. An effect is listed once, so it must first be found where it is certain. */
export const whatIfsLast = <T extends Pick<Comparison, 'variant'>>(items: readonly T[]): T[] =>
  items.toSorted((a, b) => Number(a.variant?.isWhatIf === true) - Number(b.variant?.isWhatIf === true))

/** Records in an entry that only this variant has it. */
export function withVariant<Entry extends DiffEntry>(entry: Entry, variant: Variant | undefined): Entry {
  if (!variant) return entry
  const dependsOn = [`an installation with ${variant.name}`, ...(entry.dependsOn ?? [])]
  return {
    ...entry,
    dependsOn,
    ...(variant.isWhatIf && { onlyWith: variant.name }),
    ...(variant.condition && { onlyIf: variant.condition }),
  }
}
