/** Merges the pairs of ends that have the same change and the same cause into one diff entry. */
import type { ConnectionChange, ConnectionEnd } from '../../../api/diff.ts'
import { groupBy } from '../../../base/group-by.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { VERSIONS } from '../../../objects/changes.ts'
import type { EntryDraft } from '../../diff.ts'
import { getOrAdd } from '../evaluate/policy-set.ts'
import { listBrokenCalls } from './broken-calls.ts'
import { type DangerContext, findDangers } from './dangers.ts'
import { createPodNamer, endOfAddressGroups, isWithoutLabels, type PodNamer } from './end-names.ts'
import type { EndClass } from './ends.ts'
import type { GapFinder } from './gaps.ts'
import {
  followsFromIsolation,
  groupIsolatedPods,
  type IsolatedPods,
  type IsolatedRow,
  isDeselected,
} from './isolation.ts'
import type { PortChange } from './port-changes.ts'
import type { Row } from './rows.ts'

type Entry = EntryDraft<ConnectionChange>

interface Context extends DangerContext, Pick<GapFinder, 'gapsOf'> {
  /** The ends that both versions have. */
  kept: readonly EndClass[]
}

interface ExplainedRow extends IsolatedRow {
  causes: Entry['causes']
  isFromIsolation: boolean
  isDeselected: boolean
}

/** One selected end with all peers that have the same change. */
interface JoinedRow extends ExplainedRow {
  outside: ConnectionEnd | undefined
  isolated: IsolatedPods | undefined
  danger: string | undefined
}

type NumberOf = (item: object | undefined) => number

/** Merges rows in two passes: first the peers of each selected end, then the selected ends that have the same peers. */
export function* mergeRowsIntoEntries(rows: readonly Row[], context: Context): Task<Entry[]> {
  const numbers = new Map<object | undefined, number>(context.kept.map((end, i) => [end, i]))
  const numberOf: NumberOf = item => getOrAdd(numbers, item, numbers.size)
  const explained = explainRows(rows, context, numberOf)
  const isolations = yield* groupIsolatedPods(
    explained.filter(({ isFromIsolation }) => isFromIsolation),
    context.views,
  )
  const changeKey = memoize((row: ExplainedRow) => {
    const { change, causeNumber, dependsOn, pods, isIncidental, isDeselected } = row
    const isolation = numberOf(isolations.get(row))
    return JSON.stringify([
      portsKey(change),
      causeNumber,
      dependsOn,
      pods.length > 0,
      isIncidental,
      isDeselected,
      isolation,
    ])
  })
  const bySelectedEnd = groupBy(explained, row => `${changeKey(row)} ${numberOf(row.selectedEnd)}`)
  const joined = Array.from(bySelectedEnd.values(), alike => {
    const [first] = alike as [ExplainedRow]
    const pods = alike.flatMap(row => row.pods).sort((a, b) => numberOf(a) - numberOf(b))
    const groups = alike.flatMap(({ addresses }) => addresses ?? [])
    const outside = groups.length > 0 ? endOfAddressGroups(groups) : undefined
    const key = `${changeKey(first)} ${JSON.stringify(outside ?? pods.map(numberOf))}`
    return { ...first, pods, groups, outside, isolated: isolations.get(first), key }
  })
  const namer = createPodNamer(context.kept.flatMap(({ members }) => members))
  const dangers = yield* findDangers(joined, context)
  const rated = joined.map(row => ({ ...row, danger: dangers.get(row) }))
  const byEntry = groupBy(rated, ({ key, danger }) => `${key} ${danger}`)
  return [...byEntry.values()].flatMap(alike => entryOf(alike, namer, context) ?? [])
}

const portsKey = memoizeByObject(({ side, before, after }: PortChange) => JSON.stringify([side, before, after]))

/**
 * Annotates each row with its causes and the unknowns that it depends on. Drops rows that have no cause in the files.
 */
function explainRows(rows: readonly Row[], context: Context, numberOf: NumberOf): ExplainedRow[] {
  const influencesOn = memoize(({ differences }: PortChange) =>
    VERSIONS.toReversed().flatMap(version =>
      [...differences.flatMap(({ reasons }) => reasons[version].map(({ rule }) => rule)), undefined].flatMap(
        context.influences[version],
      ),
    ),
  )
  const bySelectedEnd = groupBy(rows, ({ selectedEnd }) => selectedEnd)
  return rows.flatMap(row => {
    const { change, selectedEnd, pods } = row
    const [suspect, ...more] = [
      ...change.suspects,
      ...selectedEnd.suspects,
      ...(pods[0]?.suspects ?? []),
      ...influencesOn(change),
    ]
    if (!suspect) return []
    const causes = context.changes.causes([suspect, ...more])
    const isFromIsolation = followsFromIsolation(row, context)
    return {
      ...row,
      causes,
      causeNumber: numberOf(causes[0]),
      dependsOn: [...new Set([...change.dependsOn, ...context.gapsOf(row)])],
      isFromIsolation,
      isDeselected: isDeselected(row, context),
      isIncidental:
        isUpToPlugin(row) && (isFromIsolation || isLikeNeighbors(row, bySelectedEnd.get(selectedEnd) ?? [])),
    }
  })
}

const isUpToPlugin = ({ change, pods }: Row): boolean =>
  change.dependsOn.length > 0 && pods.length > 0 && pods.every(({ after }) => after.hostNetwork)

/** Checks whether unlabeled pods in the namespaces of the row's peers have the same port change. */
function isLikeNeighbors({ change, pods }: Row, rowsOfSelectedEnd: readonly Row[]): boolean {
  const namespaces = new Set(
    rowsOfSelectedEnd
      .filter(row => portsKey(row.change) === portsKey(change))
      .flatMap(row => row.pods.flatMap(({ members }) => members.filter(isWithoutLabels)))
      .map(({ pod }) => pod.namespace),
  )
  return pods.every(({ members }) => members.every(({ pod }) => namespaces.has(pod.namespace)))
}

/** Builds one entry from rows that differ only in their selected ends. */
function entryOf(rows: readonly JoinedRow[], namer: PodNamer, context: Context): Entry | undefined {
  const [{ change, causes, dependsOn, pods, danger, outside, selectedEnd, isolated, isDeselected, isIncidental }] =
    rows as [JoinedRow]
  const [members, peers] = [rows.flatMap(row => row.selectedEnd.members), pods.flatMap(end => end.members)]
  // A pod always reaches itself.
  if (members.length * peers.length === 1 && members[0] === peers[0] && members[0]?.pod.podName !== undefined)
    return undefined
  const [selectedPodEnd, peerEnd] = [namer.endOf(members), outside ?? namer.endOf(peers)]
  const [from, to] = change.side === 'egress' ? [selectedPodEnd, peerEnd] : [peerEnd, selectedPodEnd]
  const [clients, servers] = change.side === 'egress' ? [members, peers] : [peers, members]
  const brokenCalls = listBrokenCalls(clients, servers, change.before, context.after.cluster)
  return {
    from,
    to,
    side: change.side,
    before: change.before,
    after: change.after,
    causes,
    // The entries of one isolation stay in one target.
    owner: (isolated?.selectedEnd ?? selectedEnd).after.workload?.object,
    ...(isolated && { isolation: isolated.isolation }),
    ...(isDeselected && { isDeselected }),
    ...(isIncidental && { isIncidental }),
    ...(dependsOn.length > 0 && { dependsOn: [...dependsOn] }),
    ...(danger && { danger }),
    ...(brokenCalls.length > 0 && { brokenCalls }),
  }
}
