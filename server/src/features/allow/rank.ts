/** The order in which edits are offered. */

import type { Diff, PermissionChange } from '../../api/diff.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { comparePreferences, senderOfRequest } from './proposed-edit.ts'
import { findUnstatedEffects, type VerifiedEdit } from './verified-edit.ts'

/**
 * Orders two edits, the one that a maintainer would merge first:
 *
 * 1. The correction of a part that `check` warns about.
 * 2. A switch of the chart, and then a list in the user's values, unless it opens more than the edit of the object.
 * 3. The object at fault. It is meant to open more, so only what its title does not say counts against it.
 * 4. A list of further permissions in the chart's own values.
 * 5. A new object that gives a program what it needs.
 * 6. All others.
 *
 * Of equal ones, that which opens less wins. Then a file wins over printing, an overlay over its base, and fewer lines.
 */
export function compareEdits(a: VerifiedEdit, b: VerifiedEdit): number {
  if (a.preference !== b.preference) return comparePreferences(a, b)
  if (a.preference === 'object at fault')
    return countOpenings(findUnstatedEffects(a)) - countOpenings(findUnstatedEffects(b))
  return (
    countOpenings(a.alsoOpens) - countOpenings(b.alsoOpens) ||
    a.printed.length - b.printed.length ||
    a.inBases - b.inBases ||
    a.lines - b.lines
  )
}

/** How much an edit opens apart from the requests. The same effect in several overlays counts once, and a danger twice. */
export function countOpenings({ permissions, connections }: Diff): number {
  const effects = distinctBy(
    [...permissions, ...connections.filter(({ after }) => after.length > 0)],
    ({ deployment, location, relatedLocations, ...effect }) => JSON.stringify(effect),
  )
  return effects.reduce((sum, { danger }) => sum + (danger ? 2 : 1), 0)
}

/**
 * Whether an edit of values opens something that the edit of an object does not. Further verbs on the same resource do not
 * count: the author of a switch knows which belong together.
 */
export function opensMoreThan(values: VerifiedEdit, ofObject: VerifiedEdit, requests: readonly Request[]): boolean {
  const { permissions, connections } = values.alsoOpens
  const targetsOfObject = new Set(ofObject.alsoOpens.permissions.flatMap(listTargets))
  const furtherPermissions = permissions.filter(change => !isOnRequestedResources(change, requests))
  return (
    furtherPermissions.flatMap(listTargets).some(target => !targetsOfObject.has(target)) ||
    countOpenings({ ...values.alsoOpens, permissions: [], connections }) >
      countOpenings({ ...ofObject.alsoOpens, permissions: [] })
  )
}

/** Whose permission it is, where, and on what: "ServiceAccount shop/web shop pods". */
const listTargets = ({ subject, namespace, rule }: PermissionChange): string[] =>
  (rule.resources ?? rule.nonResourceURLs ?? ['']).map(
    resource => `${subject.kind} ${subject.namespace}/${subject.name} ${namespace} ${withoutSubresource(resource)}`,
  )

const withoutSubresource = (resource: string): string => resource.replace(/(?<=.)\/.*/, '')

function isOnRequestedResources({ subject, namespace, rule }: PermissionChange, requests: readonly Request[]): boolean {
  const isRequested = (resource: string) =>
    requests.some(
      request =>
        'verb' in request &&
        `:${senderOfRequest(request)}`.endsWith(`:${subject.name}`) &&
        (request.namespace ?? '') === namespace &&
        request.resource === withoutSubresource(resource),
    )
  return rule.resources?.every(isRequested) ?? false
}

/** A switch that grants everything, such as one that binds cluster-admin, allows any request without being meant for it. */
export const isSweeping = ({ alsoOpens }: VerifiedEdit): boolean =>
  alsoOpens.permissions.some(({ rule }) => rule.resources?.includes('*')) ||
  alsoOpens.connections.some(({ danger }) => danger !== undefined)
