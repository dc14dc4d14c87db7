/** Lists who is cluster-admin, who can become it, and who may. */

import type { AdminStep } from '../../../api/permissions.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { moveToFront } from '../../../base/move-to-front.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { createGrantingRule } from '../../../kubernetes/rule-number.ts'
import { atEntry } from '../../../yaml/path.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { AdminStepDraft, HoldersDraft } from '../../contract/permissions.ts'
import {
  type AdminPath,
  createPathGraph,
  listPathLinks,
  listSubjectPaths,
  type PathGraph,
} from '../analysis/admin-paths/search.ts'
import { isAdminStep } from '../analysis/admin-paths/steps.ts'
import {
  ADMISSION_ASSUMPTION,
  formatIdentity,
  formatStepEffect,
  formatStepGrant,
  formatStepPermissions,
} from '../analysis/admin-paths/words.ts'
import type { Grant } from '../analysis/grants/grants.ts'
import { findAccessPolicy } from '../evaluate/cloud-bindings.ts'
import { MASTERS } from '../evaluate/decide.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { holderOf } from './holders.ts'
import { nameGrantingRule } from './permissions.ts'

export function findAdminHolders(index: RbacIndex, cluster: ManifestIndex): HoldersDraft {
  const graph = createPathGraph(index, cluster)
  const paths = listSubjectPaths(graph)
  const certainPaths = paths.filter(({ isCertain, step }) => isCertain && !isAdminStep(step))
  return {
    holders: moveToFront(paths, ({ isShown }) => isShown).flatMap(toHolder),
    byDefault: [`Group ${MASTERS} is cluster-admin`],
    dependsOn: listUnknownPolicies(index),
    notes: [
      ...describeBestRemoval(certainPaths, graph),
      ...(certainPaths.length > 0 ? [`This assumes that ${ADMISSION_ASSUMPTION}`] : []),
    ],
  }
}

function listUnknownPolicies({ cloudIdentities }: RbacIndex): string[] {
  const names = new Set(cloudIdentities.flatMap(({ policies }) => policies.map(({ name }) => name)))
  return [...names].flatMap(name =>
    findAccessPolicy(name) ? [] : `the rules of ${displayText(name)}, which Whichrule does not know`,
  )
}

function toHolder(path: AdminPath): HoldersDraft['holders'] {
  const { step, identity } = path
  const ownGrant = [step, ...step.permissions].find(({ grant }) => grant.bound && grant.holder === identity.holder)
  const { bound, given } = (ownGrant ?? step).grant
  const effective = step.permissions.find(({ grant }) => grant.given === given)?.effective
  const rule = effective ? nameGrantingRule(given, effective) : createGrantingRule(given.title, undefined)
  const steps = listPathLinks(path).map(toAdminStep)
  return bound ? holderOf(bound.subject, bound.binding, rule).map(holder => ({ ...holder, steps })) : []
}

function toAdminStep(link: AdminPath): AdminStepDraft {
  const { step, identity } = link
  const binding = step.grant.bound?.binding
  const type: AdminStep['type'] = isAdminStep(step) ? 'admin' : 'certain'
  return {
    type: step.possibility === undefined ? type : 'possible',
    subject: formatIdentity(identity),
    permission: formatStepPermissions(link),
    effect: formatStepEffect(link),
    ...(step.possibility !== undefined && { possibility: step.possibility }),
    via: formatStepGrant(link),
    ...(binding && { object: binding.object, at: atEntry([...binding.model.path, 'roleRef']) }),
  }
}

/** Names the binding without which the most subjects have no certain path, if these are several. */
function describeBestRemoval(paths: readonly AdminPath[], graph: PathGraph): string[] {
  const listBindings = (path: AdminPath) =>
    listPathLinks(path)
      .flatMap(({ step }): Grant[] => step.permissions.map(({ grant }) => grant))
      .flatMap(({ bound }) => bound?.binding ?? [])
  const uses = paths.flatMap(path => Array.from(new Set(listBindings(path)), binding => ({ binding, path })))
  const candidates = [...Map.groupBy(uses, ({ binding }) => binding)].sort(([, a], [, b]) => b.length - a.length)
  let best = { title: '', count: 1 }
  // Only the subjects whose path has a binding can lose it.
  for (const [binding, bindingUses] of candidates.slice(0, INPUT_LIMITS.alternatives)) {
    if (bindingUses.length <= best.count) break
    const findPath = graph.searchWithout(new Set([binding]))
    const count = bindingUses.filter(({ path }) => !findPath(path.identity)?.isCertain).length
    if (count > best.count) best = { title: binding.title, count }
  }
  return best.title ? [`Removing ${best.title} closes all certain paths of ${best.count} subjects`] : []
}
