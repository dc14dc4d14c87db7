/** A permission that a program needs. Sources produce requirements and know nothing about roles. */

import type { GrantedRule } from '../../../api/request.ts'
import { listAnd } from '../../../base/wording.ts'
import { permissionsInWords } from '../../granted-rule.ts'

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
export function formatMissingRequirements(program: string, missing: readonly Requirement[]): string {
  const permissions = [...new Set(missing.map(formatRequirement))]
  const consequences = [...new Set(missing.map(({ consequence }) => consequence))]
  return `${program} needs ${joinPermissions(permissions)}. ${consequences.join(' ')}`
}

/** "get on pods in namespace storage" */
export const formatRequirement = ({ rule, scope }: Requirement): string =>
  scope === 'cluster' ? permissionsInWords(rule) : `${permissionsInWords(rule)} in namespace ${scope.namespace}`

/** Uses semicolons if a permission is itself a list. */
export function joinPermissions(permissions: readonly string[]): string {
  const hasList = permissions.some(permission => permission.includes(' and '))
  return hasList ? permissions.join('; ') : listAnd(permissions)
}
