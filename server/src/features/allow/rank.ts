/** The order in which edits are offered. */

import type { Diff, PermissionChange } from '../../api/diff.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { PREFERENCES, senderOfRequest } from './proposed-edit.ts'
import { findUnstatedEffects, type VerifiedEdit } from './verified-edit.ts'

/** The criteria that order edits, the most important first. For each, the lower number wins. docs/allow.md has the same list. */
const CRITERIA: readonly ((edit: VerifiedEdit) => number)[] = [
  // 1. It corrects a mistake.
  ({ preference }) => Number(preference !== 'correction'),
  // 2. It fits the repository, and `check` has nothing new to say.
  ({ misfits, hasNewWarning }) => misfits + Number(hasNewWarning),
  // 3. It is the kind of edit that a maintainer would write.
  ({ preference }) => PREFERENCES.indexOf(preference),
  // 4. It opens less. For the object at fault, only the effects that its title does not state count.
  edit => countOpenings(edit.preference === 'object at fault' ? findUnstatedEffects(edit) : edit.alsoOpens),
  // 5. It is written into a file, and not only printed.
  ({ printed }) => printed.length,
  // 6. It changes the overlay that was asked about, and not its base.
  ({ inBases }) => inBases,
  // 7. It is shorter. The analyzer has already ordered the edits of an object at fault.
  ({ preference, lines }) => (preference === 'object at fault' ? 0 : lines),
]

/** Orders two edits, the one that a maintainer would merge first. */
export const compareEdits = (a: VerifiedEdit, b: VerifiedEdit): number =>
  CRITERIA.map(criterion => criterion(a) - criterion(b)).find(difference => difference !== 0) ?? 0

/** How much an edit opens apart from the requests. The same effect in several overlays counts once, and a danger twice. */
export function countOpenings({ permissions, connections }: Diff): number {
  const effects = distinctBy(
    [...permissions, ...connections.filter(({ after }) => after.length > 0)],
    ({ target, location, relatedLocations, ...effect }) => JSON.stringify(effect),
  )
  return effects.reduce((sum, { danger }) => sum + (danger ? 2 : 1), 0)
}

/**
 * Whether an edit of values opens something that the edit of an object does not. Further verbs on the same resource do not
 * count: the author of a switch knows which belong together.
 */
export function opensMoreThan(values: VerifiedEdit, ofObject: VerifiedEdit, requests: readonly Request[]): boolean {
  const { permissions, connections } = values.alsoOpens
  const permissionKeysOfObject = new Set(ofObject.alsoOpens.permissions.flatMap(listPermissionKeys))
  const furtherPermissions = permissions.filter(change => !isOnRequestedResources(change, requests))
  return (
    furtherPermissions.flatMap(listPermissionKeys).some(permissionKey => !permissionKeysOfObject.has(permissionKey)) ||
    countOpenings({ ...values.alsoOpens, permissions: [], connections }) >
      countOpenings({ ...ofObject.alsoOpens, permissions: [] })
  )
}

/** Whose permission it is, where, and on what: "ServiceAccount shop/web shop pods". */
const listPermissionKeys = ({ subject, namespace, rule }: PermissionChange): string[] =>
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
