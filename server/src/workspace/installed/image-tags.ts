/** A new image is the most common change of a pipeline. It is left out of the texts that a diff compares, unless a policy reads it. */

import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { InstallerFiles, InstallPlan, Unknown } from '../../installers/plan.ts'

const IMAGE_KEY = /(?:^|\.)(?:\w*tag|digest|image|image\.repository)$/i

/** A key of --set or a variable, and its literal value. */
const ASSIGNMENT = /(?<![\w.-])([\w.]+)(["']? *[:?]?[:=] *["']?)[\w.:@/+-]+/g

/** A read of a variable, as in `image.tag=$TAG`, `app:$(TAG)` and `${{ inputs.tag }}`. */
const READ = /(?<![\w.])(?:([\w.]+)=["']?|[\w.]*(:)|[\w.]*)(?:\$[({]*|\{\{) ?\.?(?:\w+\.)?(\w+)/g

const listReads = memoizeByObject((script: ChartFile) =>
  Map.groupBy(
    [
      ...script
        .text()
        .replace(/^[\s@-]{0,99}echo\b[^>\n]*$/gm, '')
        .matchAll(READ),
    ],
    ([, , , name]) => name,
  ),
)

function maskImages(text: string, script: ChartFile, isForImage: (key: string) => boolean): string {
  const isOnlyForImage = (name: string): boolean => {
    const reads = listReads(script).get(name) ?? []
    return reads.some(([, key]) => key) && reads.every(([, key, colon]) => (key ? isForImage(key) : colon))
  }
  return text.replace(ASSIGNMENT, (whole, name: string, operator: string, at: number) => {
    const isKey = /--set\S* *["']?$|,$/.test(text.slice(Math.max(at - 20, 0), at))
    return (isKey ? isForImage(name) : isOnlyForImage(name)) ? name + operator : whole
  })
}

export function withoutImageTags(plan: InstallPlan, { canDecideAccess }: InstallerFiles): InstallPlan {
  function mask(sources: readonly Unknown[], releases: InstallPlan['releases']): Unknown[] {
    const isForImage = memoize(
      (key: string) =>
        IMAGE_KEY.test(key) &&
        releases.every(({ chart }) => chart.type === 'local' && !canDecideAccess?.(chart.folder, [key])),
    )
    return sources.map(source => ({ ...source, text: maskImages(source.text, plan.file, isForImage) }))
  }
  return {
    ...plan,
    calls: plan.calls && mask(plan.calls, plan.releases),
    releases: plan.releases.map(release => ({ ...release, unknown: mask(release.unknown, [release]) })),
  }
}
