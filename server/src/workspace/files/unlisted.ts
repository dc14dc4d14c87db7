/**
 * If a kubectl context is not allowed to list a kind, the objects of that kind are unknown. This file records that as a
 * `Gap`, and describes it for messages.
 */

import { listAnd, listOr } from '../../base/wording.ts'
import { formatSearchScope, type Gap, type UnlistedKind } from '../../cluster/gap.ts'
import type { LiveClusterInfo } from './source-file.ts'

/**
 * Creates the gap for these kinds. If `outside` is set, the objects in that namespace are known and not part of the
 * gap.
 */
export const createUnlistedGap = (unlisted: UnlistedKind, kinds: readonly string[], outside?: string): Gap => ({
  id: `unlisted ${unlisted.context} ${unlisted.plural}`,
  title: unlisted.plural,
  message: `context ${unlisted.context} cannot list them`,
  cause: { type: 'unlisted', ...unlisted },
  scope: { kinds, namespaces: { type: 'all', ...(outside !== undefined && { except: [outside] }) } },
})

export const listUnlistedKinds = (gaps: readonly Gap[]): UnlistedKind[] =>
  gaps.flatMap(({ cause }) => (cause.type === 'unlisted' ? cause : []))

/** Describes several unlisted kinds in one condition. */
export function describeUnlisted(unlistedKinds: readonly UnlistedKind[]) {
  const plurals = listAnd([...new Set(unlistedKinds.map(({ plural }) => plural))])
  return {
    reason: `${plurals}, which context ${unlistedKinds[0]?.context} cannot list`,
    holdsIf: `no ${listOr([...new Set(unlistedKinds.map(({ singular }) => singular))])} changes this`,
    note: `context ${unlistedKinds[0]?.context} cannot list ${plurals}`,
  }
}

/** Describes where objects of this kind were searched for: in the live cluster, or else in the files. */
export const describeSearchedPlace = (kind: string, cluster: LiveClusterInfo | undefined): string =>
  formatSearchScope({ gaps: cluster?.gaps ?? [], isFromLiveCluster: cluster !== undefined }, [kind])
