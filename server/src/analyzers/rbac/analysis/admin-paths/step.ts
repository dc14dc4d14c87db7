import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import type { Escalation } from '../escalation/escalations.ts'
import type { Grant } from '../grants/grants.ts'
import type { FindPermissions, HeldPermission } from './held-permissions.ts'
import type { Identity } from './identities.ts'

/** A way in which an identity can use its permissions. It is part of a path if its entrance leads to cluster-admin. */
export interface Step {
  grant: Grant
  /** The permission of `grant`, and then the others that the step needs. Empty if the role is unknown. */
  permissions: readonly HeldPermission[]
  /** The key of an entrance. */
  to: string
  /** Set if the step is only possible: what the identity may do, in the same words for all steps of this kind. */
  possibility?: string
  /** Says what the step does, after "can" or "may". It gets the names of the entrance's identity, and of its object. */
  describe(identity: string, object: string): string
  /** The identity with the role that the step gains. */
  gains?: Identity
}

export interface StepContext {
  index: RbacIndex
  cluster: ManifestIndex
  grants: readonly Grant[]
  find: FindPermissions
  /** Returns the identity after it has given itself this role in this namespace. */
  withRole(role: { kind: string; name: string }, namespace: string): Identity
}

/** Lists the steps for a permission that matches a row of the table of escalations. */
export type StepLister = (held: HeldPermission, row: Escalation, context: StepContext) => Step[]

export const TEMPLATE_POSSIBILITY = 'have permissions that a template fills in'

/** The possibilities that rest on an object which the files do not show. Any other step is the better reason. */
export const UNSEEN = {
  account: 'use an account from a source that was not read',
  role: 'have a role that was not read',
  workload: 'change a workload that no file shows',
  pod: 'use a pod that no file shows',
  secret: 'read a token Secret that no file shows',
  binding: 'join a binding that no file shows',
  boundRole: 'add permissions to a role that is bound or aggregated outside of these files',
}

const UNSEEN_POSSIBILITIES: ReadonlySet<string | undefined> = new Set(Object.values(UNSEEN))

export const isShownStep = ({ possibility }: Step): boolean => !UNSEEN_POSSIBILITIES.has(possibility)

/** Two subjects that a template fills in have the same holder, but can differ. */
const areHeldTogether = (permissions: readonly HeldPermission[]): boolean =>
  permissions.every(
    ({ grant, isCertain }) => isCertain && (grant === permissions[0]?.grant || !hasPlaceholder(grant.holder)),
  )

/** A step is only possible if a template decides one of its bindings. */
export function createStep(
  permissions: readonly [HeldPermission, ...HeldPermission[]],
  to: string,
  describe: Step['describe'],
  possibility = areHeldTogether(permissions) ? undefined : TEMPLATE_POSSIBILITY,
): Step {
  return { grant: permissions[0].grant, permissions, to, describe, ...(possibility && { possibility }) }
}

/** The names that a permission is limited to, or "" for all. */
export const listHeldNames = ({ effective: { rule } }: HeldPermission): readonly string[] =>
  rule.resourceNames.length > 0 ? rule.resourceNames : ['']
