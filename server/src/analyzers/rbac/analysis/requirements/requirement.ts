/**
 * A requirement is a permission that a program needs. Requirements are derived from images, flags and Go code, without
 * reading any role.
 */

import type { GrantedRule } from '../../../../api/request.ts'
import { listAnd } from '../../../../base/wording.ts'
import { formatPermissions } from '../../../shared/granted-rule.ts'

export interface Requirement {
  rule: GrantedRule
  scope: 'cluster' | { namespace: string }
  /** A sentence that says what breaks without the permission: "Deleted volumes stay Terminating." */
  consequence: string
  /** The upstream code that makes the call. */
  source: string
  /** Only the program knows the object's name, so a rule with any resourceNames counts. */
  acceptsAnyName?: boolean
}

/** "csi-provisioner 5 needs patch on persistentvolumes. Deleted volumes stay Terminating." */
export function formatMissingRequirements(
  program: string,
  missing: readonly Requirement[],
  ownNamespace?: string,
): string {
  const permissions = [...new Set(missing.map(requirement => formatRequirement(requirement, ownNamespace)))]
  const consequences = [...new Set(missing.map(({ consequence }) => consequence))]
  return `${program} needs ${joinPermissions(permissions)}. ${consequences.join(' ')}`
}

/** "get on pods in its namespace" */
export function formatRequirement({ rule, scope }: Requirement, ownNamespace?: string): string {
  if (scope === 'cluster') return formatPermissions(rule)
  const place = scope.namespace === ownNamespace ? 'its namespace' : `namespace ${scope.namespace}`
  return `${formatPermissions(rule)} in ${place}`
}

/** Uses semicolons if a permission is itself a list. */
function joinPermissions(permissions: readonly string[]): string {
  const hasList = permissions.some(permission => permission.includes(' and '))
  return hasList ? permissions.join('; ') : listAnd(permissions)
}
