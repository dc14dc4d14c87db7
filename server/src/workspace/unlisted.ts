/** What the user of a context cannot list in a running cluster. */

import { listAnd, listOr } from '../base/wording.ts'
import type { UnlistedKind } from '../cluster/gap.ts'
import { formatSearchScope, type Gap } from '../cluster/gap.ts'
import type { StoredCluster } from './source-file.ts'

/** The gap for objects of these kinds. With `outside`, those in that namespace are known. */
export const createUnlistedGap = (unlisted: UnlistedKind, kinds: readonly string[], outside?: string): Gap => ({
  id: `unlisted ${unlisted.context} ${unlisted.plural}`,
  reason: describeUnlisted([unlisted]).reason,
  cause: { type: 'unlisted', ...unlisted },
  scope: { kinds, namespaces: { type: 'all', ...(outside !== undefined && { except: outside }) } },
})

export const listUnlistedKinds = (gaps: readonly Gap[]): UnlistedKind[] =>
  gaps.flatMap(({ cause }) => (cause.type === 'unlisted' ? cause : []))

/** The words for several gaps together. */
export function describeUnlisted(unlistedKinds: readonly UnlistedKind[]) {
  const plurals = listAnd([...new Set(unlistedKinds.map(({ plural }) => plural))])
  return {
    reason: `${plurals}, which context ${unlistedKinds[0]?.context} cannot list`,
    holdsIf: `no ${listOr([...new Set(unlistedKinds.map(({ singular }) => singular))])} changes this`,
    note: `context ${unlistedKinds[0]?.context} cannot list ${plurals}`,
  }
}

/** Where objects of this kind were looked for. Without a cluster, in the files. */
export const describeSearchedPlace = (kind: string, cluster: StoredCluster | undefined): string =>
  formatSearchScope({ gaps: cluster?.gaps ?? [], isStored: cluster !== undefined }, [kind])
