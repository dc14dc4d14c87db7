/** Releases with different kubectl contexts are in different clusters. */

import { INPUT_LIMITS } from '../base/limits.ts'
import type { InstalledRelease, InstallPlan } from './plan.ts'

/**
 * Returns one plan for each context. The releases without a known context go to the current one, which can be
 * any of the others. So they are a plan of their own, and also join each context: "helmfile.yaml@east+current".
 */
export function splitByContext(plan: InstallPlan): InstallPlan[] {
  const { name, alternatives = name, releases } = plan
  const byContext = Map.groupBy(releases, ({ context }) => context)
  if (byContext.size < 2) return [plan]
  if (byContext.size > INPUT_LIMITS.installers.variants) return [withUnknownClusters(plan)]
  const ofCurrent = byContext.get(undefined) ?? []
  const toPart = (suffix: string, ownReleases: readonly InstalledRelease[]): InstallPlan => ({
    ...plan,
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

const withUnknownClusters = (plan: InstallPlan): InstallPlan => ({
  ...plan,
  releases: plan.releases.map(release => ({
    ...release,
    unknown: [
      ...release.unknown,
      {
        title: 'the kubectl context',
        why: 'over-limit' as const,
        message: 'there are too many contexts',
        text: release.context ?? '',
        affectsAllObjects: true,
      },
    ],
  })),
})
