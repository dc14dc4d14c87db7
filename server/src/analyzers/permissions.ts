import type { Holder, Holders, Permission, Permissions, UnknownRole } from '../api/permissions.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { Place } from '../yaml/path.ts'

/** `Permissions` and `Holders` before they have ranges. */
export type WithLocation<T> = Omit<T, 'uri' | 'document' | 'range' | 'path'> & { object: KubernetesObject; at: Place }

export interface PermissionsDraft extends Omit<Permissions, 'permissions' | 'unknown'> {
  permissions: WithLocation<Permission>[]
  unknown: WithLocation<UnknownRole>[]
}

export interface HoldersDraft extends Omit<Holders, 'holders' | 'unknown'> {
  holders: WithLocation<Holder>[]
  unknown: WithLocation<UnknownRole>[]
}
