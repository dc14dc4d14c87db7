/** What the user of a context cannot list in a running cluster. */
import { listAnd, listOr } from '../base/wording.ts'
import { type Gap, searchScopeInWords } from '../cluster/gap.ts'
import type { StoredCluster } from './source-file.ts'

/** The words for several gaps together. */
export function describeUnlisted(unlistedKinds: readonly NonNullable<Gap['unlisted']>[]) {
  const plurals = listAnd([...new Set(unlistedKinds.map(({ plural }) => plural))])
  return {
    reason: `${plurals}, which context ${unlistedKinds[0]?.context} cannot list`,
    holdsIf: `no ${listOr([...new Set(unlistedKinds.map(({ singular }) => singular))])} changes this`,
    note: `context ${unlistedKinds[0]?.context} cannot list ${plurals}`,
  }
}

/** Where objects of this kind were looked for. Without a cluster, in the files. */
export const describeSearchedPlace = (kind: string, cluster: StoredCluster | undefined): string =>
  searchScopeInWords({ gaps: cluster?.gaps ?? [], isStored: cluster !== undefined }, [kind])
