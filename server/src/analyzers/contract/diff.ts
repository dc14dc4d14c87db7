import type {
  AuditChange,
  AuditFlagChange,
  ConnectionChange,
  DriverChange,
  PermissionChange,
  UncomparedChange,
} from '../../api/diff.ts'
import type { Doubt } from '../../api/doubt.ts'
import type { Request } from '../../api/request.ts'
import type { AccountUse } from '../../cluster/account-use.ts'
import type { Cause, ObjectChanges, Version, Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Path } from '../../yaml/path.ts'
import type { ExplainContext } from './context.ts'

/** Two versions of a cluster, as one analyzer sees them. */
export interface Compared extends Versions<{ objects: readonly KubernetesObject[]; context: ExplainContext }> {
  changes: ObjectChanges
  /** The requests that the change is meant to allow. The access that they need is omitted from the diff. */
  except: readonly Request[]
  /** Returns the version that probably lacks such pods, because the rest of the change adds or removes them. */
  findVersionWithout?: ((pods: UnseenPods) => Version | undefined) | undefined
  /** For an account whose name has a placeholder, returns the name that it has if the installer's variables are not set. */
  findDefaultAccount?: ((use: AccountUse) => string | undefined) | undefined
  /** For objects that are compared one at a time: all such objects of the diff, and all objects of the changed files. */
  listRelatedObjects?: ((version: Version) => readonly KubernetesObject[]) | undefined
  /** For the same objects: all objects of their analyzer, also in unchanged files. */
  listAllObjects?: ((version: Version) => readonly KubernetesObject[]) | undefined
}

/** Pods that no file shows, as a policy's selector describes them. */
export interface UnseenPods {
  namespace: string
  labels: ReadonlyMap<string, string>
  selectedBy: KubernetesObject | undefined
}

/** An entry of a diff before it has ranges. */
export type EntryDraft<Entry> = Omit<Entry, 'target' | 'location' | 'relatedLocations'> & {
  causes: readonly [Cause, ...Cause[]]
  /** The entry belongs to the target of this object. Default: that of its first cause. */
  owner?: KubernetesObject | undefined
}

/** A changed object whose effect is unknown. */
export interface OmissionDraft extends Doubt {
  cause: Cause
  /** Default: the object. */
  subject?: string | undefined
  /** Default: what happens to the object. */
  action?: UncomparedChange['action'] | undefined
}

export interface DiffDraft {
  permissions?: EntryDraft<PermissionChange>[]
  connections?: EntryDraft<ConnectionChange>[]
  audit?: EntryDraft<AuditChange>[]
  auditFlags?: EntryDraft<AuditFlagChange>[]
  drivers?: EntryDraft<DriverChange>[]
  notes?: string[]
  notCompared?: OmissionDraft[]
  /** Absent if the comparison is exact, so that a change without entries has no effect. */
  findChangedPolicies?(): ChangedPolicy[]
}

/** A policy that grants or admits something in one version, and is not known to do so in the other. */
export interface ChangedPolicy {
  version: Version
  object: KubernetesObject
  /** The paths of the rules that differ, from the object's root. Empty if more than its rules differ. */
  rules: readonly Path[]
}
