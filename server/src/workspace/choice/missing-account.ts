/** A part of step 1: where to look for an account that no deployment has, or may have. */

import type { Subject } from '../../analyzers/reads.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Task } from '../../base/task.ts'
import { inTargetNamespace } from '../../objects/applied-to.ts'
import type { InstallableChart, ReleaseChoice } from '../charts/chart-deployment.ts'
import { type Deployment, isEntryPoint, isSwitchedOn } from '../deployment.ts'
import { replaceSubjectAccounts } from '../kustomize/names.ts'
import { type Resource, readObjectName, withRoot } from '../kustomize/resource.ts'
import { hasSubject, mayHaveSubject, type Query } from './query.ts'
import { chooseReleases } from './releases.ts'
import { findMatches, findMatchesInAnyNamespace } from './subjects.ts'

export interface AccountSearch {
  deployments: readonly Deployment[]
  /** The charts that a kustomization or an application installs. People can still install them under other names. */
  includedCharts: readonly InstallableChart[]
  choice: ReleaseChoice
  nameOf(path: string): string
}

/**
 * The deployments, together with the first of these that has the account of the question: what is switched off, another
 * release of an included chart, or, after a denial, a kustomization in the account's namespace.
 */
export function* withMissingAccount(query: Query, search: AccountSearch): Task<readonly Deployment[]> {
  const { deployments, includedCharts, choice, nameOf } = search
  // Every namespace has the account "default".
  const account = query.subjects.find(({ type, name }) => type === 'account' && name !== 'default')
  if (!account) return deployments
  const hasAccount = (deployment: Deployment) => hasSubject(deployment, account)
  const canHaveAccount = (deployment: Deployment) => hasAccount(deployment) || mayHaveSubject(deployment, account)
  const having = deployments.filter(isSwitchedOn).filter(canHaveAccount)
  if (having.length > 0) return withoutBundles(deployments, having, account)
  const replaceIfFound = (change: (deployment: Deployment) => Deployment) =>
    deployments.map(deployment => [change(deployment)].find(hasAccount) ?? deployment)

  const switchedOn = replaceIfFound(deployment => switchOnAccount(deployment, account, nameOf))
  if (switchedOn.some(hasAccount)) return switchedOn
  // With a free release name, any chart would fit any account.
  const namedCharts = includedCharts.filter(({ chart }) => account.name?.includes(chart.name))
  const releases = (yield* chooseReleases(namedCharts, query.subjects, choice, () => false)).filter(hasAccount)
  if (releases.length > 0) return [...deployments, ...releases]
  const wasDenied = query.request && 'wasDenied' in query.request && query.request.wasDenied
  return wasDenied ? replaceIfFound(deployment => moveToAccount(deployment, account)) : deployments
}

/**
 * OLM installs an operator into any namespace, and its bundle is not evaluated. So if only bundles have the account, they are
 * replaced by the operator's own kustomizations, moved into the account's namespace.
 */
function withoutBundles(
  deployments: readonly Deployment[],
  having: readonly Deployment[],
  account: Subject,
): readonly Deployment[] {
  const hasOwnAccount = (deployment: Deployment) =>
    findMatches(account, deployment).some(({ isOfBundle }) => !isOfBundle)
  const isBundle = (deployment: Deployment) => findMatches(account, deployment).length > 0 && !hasOwnAccount(deployment)
  if (!having.every(isBundle)) return deployments
  const moved = deployments.map(deployment => [moveToAccount(deployment, account)].find(hasOwnAccount) ?? deployment)
  return moved.filter(isSwitchedOn).some(hasOwnAccount)
    ? moved.filter(deployment => !isBundle(deployment))
    : deployments
}

/** Switches on an unused application, or the optional parts that have the account. */
function switchOnAccount(deployment: Deployment, account: Subject, nameOf: AccountSearch['nameOf']): Deployment {
  if (hasSubject(deployment, account)) {
    const assumptions = [...deployment.assumptions, `${nameOf(deployment.path)} is applied`]
    return { ...deployment, isSwitchedOff: false, assumptions }
  }
  // What a cluster of Flux or Argo CD has in a comment does not run there.
  const parts = isEntryPoint(deployment) ? [] : findPartsWithSubject(deployment, account)
  if (parts.length === 0) return deployment
  return { ...deployment, isSwitchedOff: false, openParts: [...(deployment.openParts ?? []), ...parts] }
}

/** The optional parts of a deployment that have a subject. */
export function findPartsWithSubject(deployment: Deployment, subject: Subject): string[] {
  const resourcesByPart = groupBy(deployment.resources, ({ optional }) => optional)
  return [...resourcesByPart].flatMap(([part, resources]) => {
    if (part === undefined) return []
    return hasSubject({ ...deployment, resources, embedded: [], openParts: [part] }, subject) ? part : []
  })
}

/** A kustomization that defines the account in one other namespace, as it is with the account's namespace in its place. */
function moveToAccount(deployment: Deployment, account: Subject): Deployment {
  if (deployment.source !== 'kustomization' || !account.namespace) return deployment
  const definitions = findMatchesInAnyNamespace(account, deployment).filter(
    ({ isBound, isOfBundle }) => !isBound && !isOfBundle,
  )
  const [from, ...further] = new Set(definitions.map(({ namespace }) => namespace))
  if (from === undefined || further.length > 0) return deployment
  const to = account.namespace
  return {
    ...deployment,
    resources: deployment.resources.map(resource => moveResource(resource, from, to)),
    assumptions: [...deployment.assumptions, `namespace ${to} in place of ${from}`],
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
