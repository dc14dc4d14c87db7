import type { AboutDeployments } from '../api/deployment.ts'
import type { Holder, Holders, Permission, Permissions } from '../api/permissions.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { Place } from '../yaml/path.ts'

/** `Permissions` and `Holders` before they have ranges. */
export type WithLocation<T> = Omit<T, 'uri' | 'document' | 'range' | 'path'> & { object: KubernetesObject; at: Place }

export interface PermissionsDraft extends Omit<Permissions, 'permissions' | keyof AboutDeployments> {
  permissions: WithLocation<Permission>[]
  notes: string[]
}

export interface HoldersDraft extends Omit<Holders, 'holders' | keyof AboutDeployments> {
  holders: WithLocation<Holder>[]
}
