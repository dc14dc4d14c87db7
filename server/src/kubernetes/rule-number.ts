/** JSON counts a role's rules from 0, like a field path. Texts for people count them from 1. */
import type { Permission } from '../api/permissions.ts'

export type GrantingRule = Pick<Permission, 'by' | 'byRule'>

/** Creates the JSON fields that name a rule. Without an index, they only name the role. */
export const createGrantingRule = (role: string, index: number | undefined): GrantingRule =>
  index === undefined ? { by: role } : { by: `${role} rules[${index}]`, byRule: { role, index } }

/** Names a rule for people: "Role shop/reader rule 1". */
export const formatGrantingRule = ({ by, byRule }: GrantingRule): string =>
  byRule ? `${byRule.role} rule ${byRule.index + 1}` : by
