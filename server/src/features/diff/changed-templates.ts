/** The values of a chart can hide a change of a template. */

import { formatShortList, identity } from '../../analyzers/quoting.ts'
import type { Task } from '../../base/task.ts'
import type { Versions } from '../../objects/changes.ts'
import type { ChartDeployment } from '../../workspace/charts/chart-deployment.ts'
import { isChart } from '../../workspace/charts/chart-deployment.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import { pathOf } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { isUnchanged } from './cluster-pairs.ts'

/** A chart with the values that make one template print something. */
interface SwitchedPair extends Versions<readonly Deployment[]> {
  template: string
  set: readonly string[]
}

/** The changed templates of policies that print nothing, switched on; and a note on those that print the same as before. */
export function* changedTemplates(
  snapshots: Versions<Snapshot>,
  pair: Versions<readonly Deployment[]>,
): Task<{ switched: SwitchedPair[]; notes: string[]; assumptions: string[] }> {
  const { reader, project, nameOf } = snapshots.after
  const isChangedPolicy = (path: string) =>
    !isUnchanged(path, snapshots) &&
    project()
      .fileAt(path)
      ?.objects()
      .some(one => one.document.template && reader.policyOf(one))
  const [switched, same, assumptions]: [SwitchedPair[], string[], string[]] = [[], [], []]
  for (const after of pair.after.filter(isChart)) {
    const before = pair.before.filter(isChart).find(({ path }) => path === after.path)
    for (const path of [...after.files].filter(isChangedPolicy)) {
      if (!before || outputOf(before, path) !== outputOf(after, path)) continue
      const template = after.silent.find(one => one.path === path)
      const on = template && (yield* after.withTemplate(template))
      if (on)
        switched.push({
          before: [yield* before.withValues(on.set)],
          after: [on.deployment],
          template: path,
          set: on.set,
        })
      else same.push(nameOf(path))
      assumptions.push(...after.assumptions)
    }
  }
  const notes =
    same.length > 0
      ? [`Changed, but other values decide whether that has an effect: ${formatShortList(same, identity)}.`]
      : []
  return { switched, notes, assumptions }
}

const outputOf = ({ resources }: ChartDeployment, path: string): string =>
  resources.flatMap(({ object }) => (pathOf(object.uri) === path ? object.document.text : [])).join()
