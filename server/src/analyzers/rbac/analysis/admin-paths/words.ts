/** Describes the steps of a path to cluster-admin. */

import { listAnd } from '../../../../base/wording.ts'
import { formatKindAndName } from '../../../../objects/changes.ts'
import { displayText } from '../../../../yaml/placeholder.ts'
import { formatSubjectName } from '../../../shared/granted-rule.ts'
import type { Identity } from './identities.ts'
import { type AdminPath, listPathLinks } from './search.ts'
import { isAdminStep } from './steps.ts'

export const ADMISSION_ASSUMPTION = 'no admission policy rejects these steps'

/** "mill/mover", "User dana". An identity that has given itself a role has no name of its own. */
export function formatIdentity(identity: Identity): string {
  if (identity.kind === 'ClusterRole') return 'with that role, it'
  const name = displayText(formatSubjectName(identity))
  return identity.kind === 'ServiceAccount' ? name : `${identity.kind} ${name}`
}

/** "bind on clusterroles, create on clusterrolebindings" */
export function formatStepPermissions({ step }: AdminPath): string {
  if (isAdminStep(step)) return 'every verb on every resource'
  const byResource = Map.groupBy(step.permissions, ({ resource }) => resource)
  const texts = Array.from(byResource, ([resource, held]) => `${listAnd(held.map(({ verb }) => verb))} on ${resource}`)
  return texts.join(', ') || step.grant.given.title
}

/** "can run a pod as mill/mover" */
export function formatStepEffect({ step, entrance, rest }: AdminPath): string {
  if (isAdminStep(step)) return 'is cluster-admin'
  const object = entrance.use ? displayText(formatKindAndName(entrance.use.object)) : ''
  const effect = step.describe(rest ? formatIdentity(rest.identity) : '', object)
  return `${step.possibility === undefined ? 'can' : 'may'} ${displayText(effect)}`
}

/** Names the binding of a step, or the role if no file binds it. */
export function formatStepGrant({ step: { grant }, identity }: AdminPath): string {
  if (grant.bound) return grant.bound.binding.title
  return identity.kind === 'ClusterRole' ? grant.given.title : `the default ${grant.given.title}`
}

/** Names the first permission of a path, and the identities on it: "pods/exec and mill/mover". */
export function formatRoute(path: AdminPath): string {
  const [held] = path.step.permissions
  const isSpecialVerb = held !== undefined && ['bind', 'escalate', 'impersonate'].includes(held.verb)
  const others = listPathLinks(path)
    .slice(1)
    .filter(({ identity }) => identity.kind !== 'ClusterRole')
  const first = (isSpecialVerb ? held.verb : held?.resource) ?? path.step.grant.given.title
  return listAnd([first, ...others.map(({ identity }) => formatIdentity(identity))])
}
