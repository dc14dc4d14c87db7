/** Renders the charts of a target for a cluster that has further APIs. */

import type { Task } from '../../base/task.ts'
import { isChart } from '../charts/chart-target.ts'
import { installedChartOf, installRelease } from '../charts/install.ts'
import type { Resource } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'
import type { Snapshot } from './snapshot.ts'

/** Lists the APIs that a target's charts look for, if nothing states which the cluster has. */
export const listOpenApis = (target: Target): readonly string[] =>
  isChart(target) && target.apiVersions !== undefined
    ? []
    : (target.releases ?? []).flatMap(({ absentPolicyApis }) => absentPolicyApis)

/** A new rendering lacks the patches of its installer, so it only replaces the objects that the APIs change. */
export function* withApis(target: Target, apis: readonly string[], { project }: Snapshot): Task<Target> {
  if (!listOpenApis(target).some(api => apis.includes(api))) return target
  if (isChart(target)) return yield* target.withApis(apis)
  let { resources } = target
  for (const installed of target.releases ?? []) {
    const { chart, release, absentPolicyApis } = installed
    if (!absentPolicyApis.some(api => apis.includes(api))) continue
    const render = (added: readonly string[]) =>
      installRelease(chart, { ...release, apis: [...(release.apis ?? []), ...added] }, project().fileAt)
    const before = new Set((yield* render([])).resources.map(readRenderedText))
    const after = (yield* render(apis)).resources
    const kept = new Set(after.map(readRenderedText))
    const isRemoved = (resource: Resource) =>
      installedChartOf(resource.object) === installed &&
      before.has(readRenderedText(resource)) &&
      !kept.has(readRenderedText(resource))
    resources = [
      ...resources.filter(resource => !isRemoved(resource)),
      ...after.filter(resource => !before.has(readRenderedText(resource))),
    ]
  }
  return { ...target, resources }
}

const readRenderedText = ({ object }: Resource): string => object.document.text
