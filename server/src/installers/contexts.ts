/** Releases with different kubectl contexts are in different clusters. */

import { groupBy } from '../base/group-by.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import type { Installation, InstalledRelease } from './installation.ts'

/**
 * Returns one installation for each context. The releases without a known context go to the current one, which can be
 * any of the others. So they are an installation of their own, and also join each context: "helmfile.yaml@east+current".
 */
export function splitByContext(installation: Installation): Installation[] {
  const { name, alternatives = name, releases } = installation
  const byContext = groupBy(releases, ({ context }) => context)
  if (byContext.size < 2) return [installation]
  if (byContext.size > INPUT_LIMITS.installers.variants) return [withUnknownClusters(installation)]
  const ofCurrent = byContext.get(undefined) ?? []
  const toPart = (suffix: string, ownReleases: readonly InstalledRelease[]): Installation => ({
    ...installation,
    name: name + suffix,
    alternatives,
    releases: ownReleases,
  })
  return [...byContext].flatMap(([context, ownReleases]) => {
    if (context === undefined) return toPart('', ownReleases)
    const joined = ofCurrent.length > 0 ? [toPart(`@${context}+current`, [...ownReleases, ...ofCurrent])] : []
    return [toPart(`@${context}`, ownReleases), ...joined]
  })
}

const withUnknownClusters = (installation: Installation): Installation => ({
  ...installation,
  releases: installation.releases.map(release => ({
    ...release,
    unknown: [
      ...release.unknown,
      { title: 'one of too many contexts', text: release.context ?? '', affectsAllObjects: true },
    ],
  })),
})
