/**
 * Collects all permissions that a known sidecar lacks. If an edit granted only the denied request, the sidecar would
 * fail with the next 403.
 */

import { distinctBy } from '../../../base/distinct-by.ts'
import { type RequestAttributes, toAuthorizationAttributes } from '../../../request/model/normalize.ts'
import type { ExplainContext } from '../../contract/context.ts'
import { type ComparedPermission, joinIntoRequirements } from '../analysis/requirements/compare.ts'
import { listAccountDenials } from '../analysis/requirements/denials.ts'
import { formatMissingRequirements } from '../analysis/requirements/requirement.ts'
import type { Grantee } from '../evaluate/rbac-index.ts'
import type { Need } from './service-account.ts'

export interface SidecarNeeds {
  /** The requested and the additional permissions, each in the scope in which the sidecar needs it. */
  needs: Need[]
  /** Explains to the user why additional permissions are granted. */
  reason: string
}

/**
 * Extends the requested permissions with the other permissions that the same sidecar lacks. Returns undefined if no
 * sidecar needs a requested permission, or if it lacks nothing else.
 */
export function findSidecarNeeds(
  requestedNeeds: readonly Need[],
  { user, index }: Grantee,
  { cluster, version }: ExplainContext,
): SidecarNeeds | undefined {
  const isRequested = ({ request }: ComparedPermission) =>
    requestedNeeds.some(({ permission }) => covers(toAuthorizationAttributes(request), permission))
  const denials = listAccountDenials(user, { index, cluster }, version).filter(
    ({ program, missing }) => !program.isGeneric && missing.some(isRequested) && !missing.every(isRequested),
  )
  if (denials.length === 0) return undefined
  const sidecarNeeds = distinctBy(
    denials.flatMap(({ missing }) => missing.map(({ request }) => request)),
    request => JSON.stringify(request),
  ).map((request): Need => ({ request, permission: toAuthorizationAttributes(request) }))
  const unrelatedNeeds = requestedNeeds.filter(
    need => !sidecarNeeds.some(({ permission }) => covers(permission, need.permission)),
  )
  const reasons = denials.map(({ program, missing, workload }) => {
    const extraRequirements = joinIntoRequirements(missing.filter(permission => !isRequested(permission)))
    return formatMissingRequirements(`${program.name} also`, extraRequirements, workload.namespace)
  })
  return { needs: [...unrelatedNeeds, ...sidecarNeeds], reason: [...new Set(reasons)].join(' ') }
}

const covers = (required: RequestAttributes, requested: RequestAttributes): boolean =>
  (['verb', 'apiGroup', 'resource', 'subresource'] as const).every(key => required[key] === requested[key]) &&
  ['', requested.namespace].includes(required.namespace)
