import type { RbacOutcome } from '../../../../api/explanation.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import type { IndexedBinding, IndexedRole } from '../../model/model.ts'
import type { Annotation } from '../../model/sdewan/annotation.ts'
import type { BucketEntry } from '../../model/sdewan/entries.ts'
import type { BucketNames } from '../../model/sdewan/names.ts'

type BucketOutcome = NonNullable<RbacOutcome['bucketPermission']>

/** The webhook's decision after RBAC, and the steps that explain it. */
export interface BucketResult {
  outcome: BucketOutcome
  steps: StepDraft[]
  /**
   * Whether the result is uncertain, because the object's labels are unknown or an annotation is templated. An object
   * with unknown labels is evaluated as unlabeled.
   */
  depends: boolean
  /** The write, if no annotation allows it. */
  denied?: GuardedWrite
}

/** What the webhook would decide from the annotation of a role, if the role were bound to the user. */
export interface AnnotationPreview {
  /** "its annotation denies bucket basic" */
  text: string
  step: StepDraft
}

/** undefined if the webhook would not read the role for the request. */
export type PreviewAnnotation = (role: IndexedRole) => AnnotationPreview | undefined

/** A write that the webhook is called for. */
export interface GuardedWrite {
  user: string
  groups: readonly string[]
  resource: string
  namespace: string
  /** The value of the label. */
  bucket: string
  names: BucketNames
}

/** Why a binding of the user does not allow the bucket, or `allows`. */
export type BindingResult =
  | 'allows'
  | 'no role'
  | 'cluster role'
  | 'no annotation'
  | 'unreadable'
  | 'unknown'
  | 'other namespace'
  | 'no entry'
  | 'group'
  | 'no namespace'

/**
 * A binding whose subjects name the user, or, in ways that the webhook ignores, one of the user's groups or a service
 * account without a namespace.
 */
export interface EvaluatedBinding {
  binding: IndexedBinding
  result: BindingResult
  /** The role that the webhook reads. */
  roleTitle: string
  role: IndexedRole | undefined
  annotation: Annotation | undefined
  entries: readonly EvaluatedEntry[]
}

export interface EvaluatedEntry {
  entry: BucketEntry
  /** The write that the entry was compared with. */
  write: GuardedWrite
  keyFits: boolean
  /** Whether each value matches; undefined if the key does not match, because values are then not compared. */
  fits: readonly boolean[] | undefined
  /** Whether it would allow the write without a typo in its key or a value. */
  near: boolean
}
