/**
 * A request for an account installs the chart that has it in the account's namespace. A list of holders does not name that account,
 * and neither does a path to cluster-admin that leads through it. So they install a chart where a binding expects one of its
 * accounts (rule 5 in README.md).
 */

import { distinctBy } from '../../base/distinct-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { concatTask, type Task } from '../../base/task.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import type { ChartTarget, InstallableChart, ReleaseOptions } from '../charts/chart-target.ts'
import { hasNameAsWords, resolvePath } from '../files/paths.ts'
import { isSamplePath } from '../project/test-data.ts'
import {
  isBindingObject,
  listDeclaredParticipants,
  readDeclaredParticipants,
} from '../snapshot/declared-participants.ts'
import type { SnapshotSettings } from '../snapshot/snapshot.ts'
import { appliedObjects, type Target } from '../targets/target.ts'
import { definesParticipant, hasAnyParticipant, hasParticipant, type Query } from './query.ts'

interface Placement {
  charts: readonly InstallableChart[]
  built: readonly Target[]
  releaseOptions: ReleaseOptions
  settings: SnapshotSettings
}

interface Account {
  type: 'account'
  namespace: string
  name: string
}

/** Returns the releases, after moving those charts that neither the query nor an installer has placed. */
export function* placeChartsOfBoundAccounts(
  releases: readonly ChartTarget[],
  query: Query,
  { charts, built, releaseOptions, settings }: Placement,
): Task<ChartTarget[]> {
  const movable = releaseOptions.namespace === undefined ? charts.filter(({ definition }) => !definition.namespace) : []
  const accounts = movable.length > 0 ? listUndefinedAccounts([...built, ...releases], settings) : []
  const isAskedFor = (release: ChartTarget) =>
    query.request ? hasAnyParticipant(release, query) : query.participants[0]?.namespace === release.namespace
  const placed = yield* concatTask(accounts.length > 0 ? movable : [], function* (chart) {
    const current = releases.find(({ path }) => path === chart.path)
    const isFixed = current !== undefined && isAskedFor(current)
    if (isFixed && query.request) return []
    // Many charts call an account "controller". And a release that stays where it is can bind a namesake on purpose.
    const isMeant = (account: Account) =>
      current && hasParticipant(current, account) ? !isFixed : hasNameAsWords(account.name, chart.chart.name)
    return yield* deployForAccounts(chart, accounts.filter(isMeant), releaseOptions)
  })
  // A path can also start at the account in the default namespace, and then no other row would show it.
  const stays = (release: ChartTarget) =>
    ((query.followsAccounts || isAskedFor(release)) && appliedObjects(release).some(isBindingObject)) ||
    !placed.some(({ path }) => path === release.path)
  return [...new Set([...releases.filter(stays), ...placed])]
}

/** Renders a chart in each namespace in which it has one of the accounts. */
export function* deployForAccounts(
  chart: InstallableChart,
  accounts: readonly Account[],
  options: ReleaseOptions,
): Task<ChartTarget[]> {
  const byNamespace = Map.groupBy(accounts, ({ namespace }) => namespace)
  return yield* concatTask(
    byNamespace.size > INPUT_LIMITS.boundNamespaces ? [] : byNamespace,
    function* ([namespace, expected]) {
      const release = yield* chart.deploy({ ...options, namespace })
      return expected.some(account => definesParticipant(release, account)) ? [release] : []
    },
  )
}

/** Every namespace has the account "default", and an account without a namespace can be in any. Examples and tests expect nothing. */
export function listUndefinedAccounts(targets: readonly Target[], settings: SnapshotSettings): Account[] {
  const identify = ({ namespace, name }: Omit<Account, 'type'>) => `${namespace}/${name}`
  const declared = targets.flatMap(listDeclaredParticipants)
  const defined = new Set(declared.filter(({ type, isBound }) => type === 'account' && !isBound).map(identify))
  const isUndefined = ({ namespace, name }: Account) =>
    namespace !== '' && name !== 'default' && !defined.has(`${namespace}/${name}`) && !defined.has(`/${name}`)
  const accounts = targets.flatMap(appliedObjects).flatMap(object =>
    object
      .memo(readDeclaredParticipants)
      .flatMap(({ type, namespace, name }): Account[] => (type === 'account' ? [{ type, namespace, name }] : []))
      .filter(account => isUndefined(account) && !isSamplePath(resolvePath(object.uri), settings)),
  )
  return distinctBy(accounts, identify).filter(account => !hasPlaceholder(identify(account)))
}
