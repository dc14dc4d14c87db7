/** For a request that creates or updates a role or binding, resolves the rules that the written object would grant. */
import type { GrantedRule, RequestBody } from '../../../api/request.ts'
import { findBodyCheck } from '../../../request/kubectl/body.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { FILLED_IN } from '../../contract/truth.ts'
import type { GrantedRole, RbacIndex } from './rbac-index.ts'

export type RoleRef = NonNullable<RequestBody['roleRef']>

interface Granted {
  rules: readonly GrantedRule[]
  /** Why there may be more rules. */
  gaps: string[]
  /** Set if `rules` is only an upper bound. Describes the unknown fact that determines the actual rules. */
  upperBoundReason?: string
  /** The title of the role, if it is known not to exist. */
  absentRole?: string
}

/** An aggregated ClusterRole can collect any rule. */
const EVERYTHING: readonly GrantedRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
]

const assumeAllPermissions = (upperBoundReason: string): Granted => ({ rules: EVERYTHING, gaps: [], upperBoundReason })

/**
 * Returns the rules that the written object grants, from the request body or else from the index; undefined if they are
 * unknown. A binding's roleRef is immutable, so it is still valid after an unknown change.
 */
export function resolveGrantedRules(
  request: RequestAttributes,
  { name = '', rules, isAggregated, isIncomplete, change }: RequestBody,
  roleRef: RoleRef | undefined,
  index: RbacIndex,
): Granted | undefined {
  if (rules) return { rules: isAggregated ? EVERYTHING : rules, gaps: isIncomplete ? [FILLED_IN.on] : [] }
  if (roleRef) return rulesOf(index.resolve(roleRef, request.namespace))
  if (!change) return undefined
  if (findBodyCheck(request) === 'binding') return assumeAllPermissions('the role of the binding')
  if (change === 'unknown') return assumeAllPermissions('what is written')
  // The change keeps the role's rules, as adding a label does, so the existing role decides.
  if (name === '') return assumeAllPermissions('the rules of the selected roles')
  const role = index.resolve({ kind: request.resource === 'roles' ? 'Role' : 'ClusterRole', name }, request.namespace)
  const model = (role.role ?? index.defaults.get(role.title))?.model
  if (!model && !role.complete) return assumeAllPermissions(`the rules of ${role.title}, ${formatAbsentRules(role)}`)
  const selectors = model?.kind === 'ClusterRole' ? (model.aggregationRule?.clusterRoleSelectors ?? []) : []
  return selectors.length > 0 ? { rules: EVERYTHING, gaps: [] } : rulesOf(role)
}

export const formatAbsentRules = ({ isUnread, formatScope }: GrantedRole): string =>
  isUnread ? 'which are not readable in this context' : `which are not in ${formatScope?.() ?? 'these files'}`

function rulesOf(given: GrantedRole): Granted {
  const { role, isDefault, complete, title, rules } = given
  const isFound = role !== undefined || isDefault
  if (complete && !isFound) return { rules: [], gaps: [], absentRole: title }
  const gap = isFound ? 'which are not all known' : formatAbsentRules(given)
  return { rules: rules.map(({ rule }) => rule), gaps: complete ? [] : [`the rules of ${title}, ${gap}`] }
}
