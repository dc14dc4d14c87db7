/** Compares a changed cluster again with each add-on that a role or policy of its charts looks for. */

import { mapTask, type Task } from '../../base/task.ts'
import type { Version, Versions } from '../../objects/changes.ts'
import { groupApis } from '../../workspace/charts/apis.ts'
import { listOpenApis, withApis } from '../../workspace/snapshot/add-on-apis.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { without } from '../../workspace/targets/group.ts'
import type { Comparison } from './inputs/comparison.ts'

export function pairWithApis(snapshots: Versions<Snapshot>, cluster: Comparison): Task<Comparison[]> {
  const { before, after } = cluster
  const changed = [...without(after, before), ...without(before, after)]
  return mapTask([...groupApis(changed.flatMap(listOpenApis))], function* ([group, apis]) {
    const render = (version: Version) => mapTask(cluster[version], target => withApis(target, apis, snapshots[version]))
    const variant = { name: `the API ${group}`, condition: `the cluster has the API ${group}`, isWhatIf: true }
    return { ...cluster, before: yield* render('before'), after: yield* render('after'), variant }
  })
}
