/** Part of step 1: fallbacks for a service account that no enabled target has or may have. */

import type { Participant } from '../../analyzers/reads.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Task } from '../../base/task.ts'
import { inTargetNamespace } from '../../objects/applied-to.ts'
import type { InstallableChart, ReleaseOptions } from '../charts/chart-target.ts'
import { replaceSubjectAccounts } from '../kustomize/names.ts'
import { type Resource, readObjectName, withRoot } from '../kustomize/resource.ts'
import { isEnabled, isEntryPoint, type Target } from '../target.ts'
import { findMatches, findMatchesInAnyNamespace } from './participants.ts'
import { hasParticipant, mayHaveParticipant, type Query } from './query.ts'
import { chooseReleases } from './releases.ts'

export interface AccountSearch {
  targets: readonly Target[]
  /** The charts that a kustomization or application installs. Users can also install them under other release names. */
  includedCharts: readonly InstallableChart[]
  releaseOptions: ReleaseOptions
  nameOf(path: string): string
}

/**
 * Extends the target list if the query's service account is not found. Tries, in order: disabled resources, another
 * release of an included chart, and, after an observed denial, moving a kustomization to the account's namespace.
 */
export function* withMissingAccount(query: Query, search: AccountSearch): Task<readonly Target[]> {
  const { targets, includedCharts, releaseOptions, nameOf } = search
  // Every namespace has the account "default".
  const account = query.participants.find(({ type, name }) => type === 'account' && name !== 'default')
  if (!account) return targets
  const hasAccount = (target: Target) => hasParticipant(target, account)
  const canHaveAccount = (target: Target) => hasAccount(target) || mayHaveParticipant(target, account)
  const accountTargets = targets.filter(isEnabled).filter(canHaveAccount)
  if (accountTargets.length > 0) return withoutBundles(targets, accountTargets, account)
  const changeIfAccountAppears = (change: (target: Target) => Target) =>
    targets.map(target => [change(target)].find(hasAccount) ?? target)

  const targetsAfterEnabling = changeIfAccountAppears(target => enableAccount(target, account, nameOf))
  if (targetsAfterEnabling.some(hasAccount)) return targetsAfterEnabling
  // Require the chart's name in the account's name, because any chart would match any account with a suitable release
  // name.
  const namedCharts = includedCharts.filter(({ chart }) => account.name?.includes(chart.name))
  const releases = (yield* chooseReleases(namedCharts, query.participants, releaseOptions, () => false)).filter(
    hasAccount,
  )
  if (releases.length > 0) return [...targets, ...releases]
  const wasDenied = query.request && 'wasDenied' in query.request && query.request.wasDenied
  return wasDenied ? changeIfAccountAppears(target => moveToAccount(target, account)) : targets
}

/**
 * If only OLM bundles have the account, replaces them with the operator's own kustomizations, moved to the account's
 * namespace. Bundles are not evaluated, and OLM can install an operator in any namespace.
 */
function withoutBundles(
  targets: readonly Target[],
  accountTargets: readonly Target[],
  account: Participant,
): readonly Target[] {
  const hasOwnAccount = (target: Target) => findMatches(account, target).some(({ isOfBundle }) => !isOfBundle)
  const isBundle = (target: Target) => findMatches(account, target).length > 0 && !hasOwnAccount(target)
  if (!accountTargets.every(isBundle)) return targets
  const movedTargets = targets.map(target => [moveToAccount(target, account)].find(hasOwnAccount) ?? target)
  return movedTargets.filter(isEnabled).some(hasOwnAccount) ? movedTargets.filter(target => !isBundle(target)) : targets
}

/** Enables an unused application, or the optional parts that have the account. */
function enableAccount(target: Target, account: Participant, nameOf: AccountSearch['nameOf']): Target {
  if (hasParticipant(target, account)) {
    const assumptions = [...target.assumptions, `${nameOf(target.path)} is applied`]
    return { ...target, isDisabled: false, assumptions }
  }
  // Resources that are commented out in a Flux or Argo CD cluster do not run there.
  const parts = isEntryPoint(target) ? [] : findPartsWithParticipant(target, account)
  if (parts.length === 0) return target
  return { ...target, isDisabled: false, openParts: [...(target.openParts ?? []), ...parts] }
}

/** The optional parts of a target that have a participant. */
export function findPartsWithParticipant(target: Target, participant: Participant): string[] {
  const resourcesByPart = groupBy(target.resources, ({ optional }) => optional)
  return [...resourcesByPart].flatMap(([part, resources]) => {
    if (part === undefined) return []
    return hasParticipant({ ...target, resources, embedded: [], openParts: [part] }, participant) ? part : []
  })
}

/**
 * Moves a kustomization to the account's namespace, if it defines an account with that name in exactly one namespace.
 * Returns other targets unchanged.
 */
function moveToAccount(target: Target, account: Participant): Target {
  if (target.source !== 'kustomization' || !account.namespace) return target
  const definitions = findMatchesInAnyNamespace(account, target).filter(
    ({ isBound, isOfBundle }) => !isBound && !isOfBundle,
  )
  const [oldNamespace, ...otherNamespaces] = new Set(definitions.map(({ namespace }) => namespace))
  if (oldNamespace === undefined || otherNamespaces.length > 0) return target
  const newNamespace = account.namespace
  return {
    ...target,
    resources: target.resources.map(resource => moveResource(resource, oldNamespace, newNamespace)),
    assumptions: [...target.assumptions, `namespace ${newNamespace} in place of ${oldNamespace}`],
  }
}

function moveResource(resource: Resource, from: string, to: string): Resource {
  const { object } = resource
  const { root } = readObjectName(object).namespace === from ? inTargetNamespace(object, to) : object
  const moved = replaceSubjectAccounts(root, ({ namespace, name }) =>
    namespace === from ? { namespace: to, name } : undefined,
  )
  return withRoot(resource, moved)
}
