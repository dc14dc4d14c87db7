/** Explains the request "become cluster-admin" for one user. */

import type { ApiRequest } from '../../../api/request.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { once } from '../../../base/memoize.ts'
import { capitalize, formatQuantity } from '../../../base/wording.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type RequestAttributes, toAuthorizationAttributes } from '../../../request/model/normalize.ts'
import { DEFAULT_USER, DEFAULT_USER_NOTE, isDefaultUser } from '../../../request/model/user.ts'
import { atEntry } from '../../../yaml/path.ts'
import type { ExplanationDraft, Reason, StepDraft } from '../../contract/explanation.ts'
import { toEntranceKey } from '../analysis/admin-paths/entrances.ts'
import { type Identity, listCloudHolders, toIdentity } from '../analysis/admin-paths/identities.ts'
import { type AdminPath, listPathLinks, type PathGraph } from '../analysis/admin-paths/search.ts'
import type { Step } from '../analysis/admin-paths/step.ts'
import { isAdminStep } from '../analysis/admin-paths/steps.ts'
import {
  ADMISSION_ASSUMPTION,
  formatIdentity,
  formatRoute,
  formatStepEffect,
  formatStepGrant,
  formatStepPermissions,
} from '../analysis/admin-paths/words.ts'
import { groupGrantsByHolder } from '../analysis/grants/grants.ts'
import { MASTERS } from '../evaluate/decide.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { locateGrantedRule } from '../evaluate/results.ts'
import type { IndexedBinding } from '../model/model.ts'

export function explainAdminPaths(
  request: ApiRequest,
  index: RbacIndex,
  graph: PathGraph,
  fallback: KubernetesObject,
): ExplanationDraft {
  const attributes = toAuthorizationAttributes(request)
  const { user, groups } = attributes
  const answer = { kind: 'rbac' as const, object: fallback, trace: () => [] }
  if (groups.includes(MASTERS)) {
    const reason = () => ({ text: `Every member of ${MASTERS} is cluster-admin` })
    return { ...answer, reason, outcome: { allowed: true, dependsOn: [], by: MASTERS } }
  }
  const holders = user === undefined ? [] : [`User ${user}`, ...groups.map(group => `Group ${group}`)]
  const identity = toIdentity(`User ${user ?? ''}`, index, [
    ...holders,
    ...listCloudHolders(attributes.isImpersonated ? undefined : user, index),
  ])
  const templateSteps = listTemplatedSubjectSteps(attributes, index)
  const best = graph.findPath(identity, templateSteps)
  const who = user === DEFAULT_USER ? 'this user' : formatIdentity(identity)
  const userNotes = isDefaultUser(request) ? [DEFAULT_USER_NOTE] : []
  if (!best) {
    const reason = () => ({ text: `No permission of ${who} leads to cluster-admin`, notes: userNotes })
    return { ...answer, reason, outcome: { allowed: false, dependsOn: [] } }
  }
  const paths = once(() => listIndependentPaths(best, identity, templateSteps, graph))
  const possibleLink = listPathLinks(best).find(({ step }) => step.possibility !== undefined)
  const dependsOn = possibleLink
    ? [`whether ${formatIdentity(possibleLink.identity)} can ${possibleLink.step.possibility}`]
    : []
  const via = best.step.grant.bound?.binding
  return {
    kind: 'rbac',
    object: via?.object ?? fallback,
    reason: () => describePaths(paths(), who, possibleLink, userNotes),
    outcome: { allowed: best.isCertain || 'depends', dependsOn, ...(via && best.isCertain && { via: via.title }) },
    trace: () => paths().map(path => tracePath(path, fallback)),
  }
}

/** A subject that a template fills in may be this user. */
function listTemplatedSubjectSteps({ user, groups }: RequestAttributes, index: RbacIndex): Step[] {
  const subjects = new Set(index.possiblyBound(user, groups).map(({ subject }) => subject.path.join()))
  const bindings = new Set(index.possiblyBound(user, groups).map(({ binding }) => binding))
  const grants = bindings.size > 0 ? [...groupGrantsByHolder(index).values()].flat() : []
  return grants
    .filter(({ bound }) => bound && bindings.has(bound.binding) && subjects.has(bound.subject.path.join()))
    .map(grant => ({
      grant,
      permissions: [],
      to: toEntranceKey('identity', '', grant.holder),
      possibility: 'be a subject that a template fills in',
      describe: subject => `be ${subject}`,
    }))
}

/** Deletes the first binding of each path and searches again, because removing one binding may not be enough. */
function listIndependentPaths(
  best: AdminPath,
  identity: Identity,
  furtherSteps: readonly Step[],
  graph: PathGraph,
): [AdminPath, ...AdminPath[]] {
  const paths: [AdminPath, ...AdminPath[]] = [best]
  const deleted = new Set<IndexedBinding>()
  for (let { bound } = best.step.grant; bound && paths.length < DISPLAY_LIMITS.items;) {
    deleted.add(bound.binding)
    const steps = furtherSteps.filter(({ grant }) => !grant.bound || !deleted.has(grant.bound.binding))
    const path = graph.searchWithout(new Set(deleted))(identity, steps)
    if (path?.isCertain !== best.isCertain) break
    paths.push(path)
    bound = path.step.grant.bound
  }
  return paths
}

function describePaths(
  [best, ...others]: readonly [AdminPath, ...AdminPath[]],
  who: string,
  possibleLink: AdminPath | undefined,
  notes: readonly string[],
): Reason {
  const name = who.startsWith('this ') ? capitalize(who) : who
  const otherNotes = others.length > 0 ? [`Without ${formatStepGrant(best)}, another path remains`] : []
  if (isAdminStep(best.step))
    return { text: `${name} is cluster-admin through ${formatStepGrant(best)}`, notes: [...otherNotes, ...notes] }
  if (possibleLink) {
    const route = possibleLink === best ? '' : ` through ${formatRoute(best)}`
    const text = route ? `${name} may become cluster-admin${route}` : `${name} ${formatStepEffect(best)}`
    return { text, notes: ['The files show no certain path', ...notes] }
  }
  return {
    text: `${name} can become cluster-admin through ${formatRoute(best)}`,
    notes: [...otherNotes, `This assumes that ${ADMISSION_ASSUMPTION}`, ...notes],
  }
}

function tracePath(path: AdminPath, fallback: KubernetesObject): StepDraft {
  const links = listPathLinks(path)
  const { bound } = path.step.grant
  const object = bound?.binding.object ?? fallback
  return {
    role: 'policy',
    label: formatStepGrant(path),
    result: path.isCertain ? 'match' : 'depends',
    reason: `starts a path of ${formatQuantity(links.length, 'step')}`,
    object,
    at: atEntry(bound?.subject.path ?? object.path),
    steps: links.map(link => ({
      role: 'rule',
      label: formatStepPermissions(link),
      result: link.isCertain ? 'match' : 'depends',
      reason: link === path ? formatStepEffect(link) : describeLaterStep(link),
      ...locateStep(link, object),
    })),
  }
}

function describeLaterStep(link: AdminPath): string {
  const text = `${formatIdentity(link.identity)} ${formatStepEffect(link)}`
  return link.identity.kind === 'ClusterRole' ? text : `${text} (${formatStepGrant(link)})`
}

/** A step of a default binding has no line, so it becomes a note on `object`. */
function locateStep({ step: { grant, permissions } }: AdminPath, object: KubernetesObject) {
  const { bound, given } = grant
  return bound
    ? locateGrantedRule(bound.binding, given, permissions[0]?.effective)
    : { object, at: atEntry(object.path) }
}
