/**
 * A request for an account installs the chart that has it in the account's namespace. A list of holders does not name that account,
 * and neither does a path to cluster-admin that leads through it. So they install a chart where a binding expects one of its
 * accounts (rule 5 in README.md).
 */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { concatTask, type Task } from '../../base/task.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import type { ChartTarget, InstallableChart, ReleaseOptions } from '../charts/chart-target.ts'
import { type DeclaredParticipant, listDeclaredParticipants } from '../snapshot/declared-participants.ts'
import type { Target } from '../targets/target.ts'
import { definesParticipant, hasAnyParticipant, hasParticipant, type Query } from './query.ts'
import { mentionsParticipant } from './rendered-charts.ts'

interface Placement {
  /** Also those that an installer puts elsewhere. */
  charts: readonly InstallableChart[]
  built: readonly Target[]
  releaseOptions: ReleaseOptions
}

/** Returns the releases, after moving those charts that neither the query nor an installer has placed. */
export function* placeChartsOfBoundAccounts(
  releases: readonly ChartTarget[],
  query: Query,
  { charts, built, releaseOptions }: Placement,
): Task<ChartTarget[]> {
  const movable = releaseOptions.namespace === undefined ? charts.filter(({ definition }) => !definition.namespace) : []
  const accounts = movable.length > 0 ? listUndefinedAccounts([...built, ...releases]) : []
  const isAskedFor = (release: ChartTarget) =>
    query.request ? hasAnyParticipant(release, query) : query.participants[0]?.namespace === release.namespace
  const fixed = [...built, ...releases.filter(release => release.hasOwnNamespace || isAskedFor(release))]
  const placed = yield* concatTask(movable, function* (chart) {
    const mentioned = accounts.filter(account => mentionsParticipant(chart, [account]))
    const installed = fixed.filter(target => mentioned.length > 0 && isReleaseOf(chart, target))
    // A release that stays where it is can bind an account of another namespace on purpose.
    for (const account of mentioned.filter(each => !installed.some(target => hasParticipant(target, each)))) {
      const release = yield* chart.deploy({ ...releaseOptions, namespace: account.namespace })
      if (definesParticipant(release, account)) return [release]
    }
    return []
  })
  // A path can also start at the account in the default namespace, and then no other row would show it.
  const stays = (release: ChartTarget) =>
    query.followsAccounts || isAskedFor(release) || !placed.some(({ path }) => path === release.path)
  return [...new Set([...releases.filter(stays), ...placed])]
}

const isReleaseOf = ({ chart }: InstallableChart, { releases = [] }: Target): boolean =>
  releases.some(release => release.chart.folder === chart.folder)

/** Every namespace has the account "default", and an account without a namespace can be in any. */
function listUndefinedAccounts(targets: readonly Target[]): Participant[] {
  const accounts = targets.flatMap(listDeclaredParticipants).filter(({ type }) => type === 'account')
  const identify = ({ namespace, name }: DeclaredParticipant) => `${namespace}/${name}`
  const defined = new Set(accounts.filter(({ isBound }) => !isBound).map(identify))
  const isUndefined = ({ namespace, name }: DeclaredParticipant) =>
    name !== 'default' && !defined.has(`${namespace}/${name}`) && !defined.has(`/${name}`)
  return distinctBy(accounts.filter(isUndefined), identify)
    .filter(account => account.namespace !== '' && !hasPlaceholder(identify(account)))
    .map(({ type, namespace, name }) => ({ type, namespace, name }))
}
