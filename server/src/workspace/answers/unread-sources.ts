/** Words the sources that an answer or a list depends on, and that were not read. */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { formatDoubtedSource } from '../../api/doubt.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { formatMore, formatQuantity, listAnd } from '../../base/wording.ts'
import type { Gap } from '../../cluster/gap.ts'
import { canBeDownloaded, describeGap, doubtOfGap, isGapNamed } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { hasUnknownChanges } from '../../objects/object.ts'
import { describeGapAt, formatGapPlace } from '../snapshot/gap-places.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { toUnknownChangeGap } from '../targets/resource.ts'
import type { Condition } from './rows.ts'

/** Several releases or rows can have one source, and one error can hide several things. */
export const distinctGaps = (gaps: readonly Gap[]): Gap[] =>
  distinctBy(gaps, gap =>
    gap.origin && gap.message ? `${gap.origin.file.path} ${gap.origin.start} ${gap.message}` : describeGap(gap),
  )

/**
 * Returns one condition for the gaps, and for the first of `objects` that has an unknown change. A gap is named if
 * it is the only source, or has the name of a participant. Naming an arbitrary one would suggest that it is the cause.
 */
export function describeUnreadSources(
  objects: readonly KubernetesObject[],
  gaps: readonly Gap[],
  participants: readonly Participant[],
  snapshot: Snapshot,
): Condition[] {
  const changes = objects
    .filter(hasUnknownChanges)
    .slice(0, 1)
    .map(object => ({ ...toUnknownChangeGap(object), object }))
  const sources = distinctGaps([...changes, ...gaps])
  if (sources.length === 0) return []
  // A result always says that it hit one of Whichrule's own limits.
  const firstLimit = sources.find(({ cause }) => cause.type === 'limit')
  const isLikely = (gap: Gap, index: number) =>
    index < changes.length || gap === firstLimit || participants.some(participant => isGapNamed(gap, participant))
  const named = (sources.length === 1 ? sources : sources.filter(isLikely)).map(gap => describeGapAt(gap, snapshot))
  const unread = named.length > 0 ? fitList(named, sources.length, 'source') : describeByReason(sources, snapshot)
  return [{ reason: unread, unread, gaps, sources }]
}

/** Joins the conditions that the rows of a list have for their unread sources. */
export function joinUnreadSources(conditions: readonly Condition[], snapshot: Snapshot): Condition[] {
  const unread = conditions.filter(({ sources }) => sources)
  if (new Set(unread.map(({ reason }) => reason)).size < 2) return [...conditions]
  const sources = unread.flatMap(({ sources = [] }) => sources)
  return [...conditions.filter(({ sources }) => !sources), ...describeUnreadSources([], sources, [], snapshot)]
}

/** Describes the sources of each reason together. Downloads come last, because the advice already speaks of them. */
function describeByReason(gaps: readonly Gap[], snapshot: Snapshot): string {
  const groups = [...Map.groupBy(gaps, gap => doubtOfGap(gap).why).values()].sort(
    (a, b) => Number(canBeDownloaded(a[0])) - Number(canBeDownloaded(b[0])),
  )
  const texts = groups.map(alike =>
    alike.length > 1 ? countSources(alike, groups.length > 1 ? 1 : 2, snapshot) : describeGapAt(alike[0], snapshot),
  )
  const shown = takeFitting(texts)
  return fitList(shown, shown.length + groups.slice(shown.length).flat().length, 'source')
}

/** "9 sources at apps/a.yaml:6, apps/b.yaml:6 and 7 more (not downloaded)" */
function countSources(gaps: readonly [Gap, ...Gap[]], placeCount: number, snapshot: Snapshot): string {
  const places = gaps.slice(0, placeCount).flatMap(gap => formatGapPlace(gap, snapshot) ?? [])
  const shown = new Set(places)
  const doubt = doubtOfGap(gaps[0])
  const isShared = gaps.every(gap => gap.about === doubt.about && gap.message === doubt.message)
  return formatDoubtedSource(
    formatQuantity(gaps.length, 'source'),
    isShared || doubt.why === 'rejected' ? doubt : { why: doubt.why },
    shown.size > 0 ? fitList([...shown], gaps.length - places.length + shown.size) : undefined,
  )
}

const takeFitting = (texts: readonly string[]): string[] =>
  texts.filter((_, i) => i === 0 || texts.slice(0, i + 1).join(', ').length <= DISPLAY_LIMITS.listLine)

/** Lists the first text, and as many others as fit. */
function fitList(texts: readonly string[], total: number, noun?: string): string {
  const shown = takeFitting(texts)
  return listAnd(shown.length < total ? [...shown, formatMore(total - shown.length, noun)] : shown)
}
