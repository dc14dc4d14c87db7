/** Finds the account of a workload whose installer takes that name from a variable, as in env "ACCOUNT" | default "web". */

import { runSync } from '../../../base/task.ts'
import { type AccountUse, readWorkloadAccount } from '../../../cluster/account-use.ts'
import { installedChartOf, installRelease } from '../../../workspace/charts/install.ts'
import { getClusterPart } from '../../../workspace/snapshot/cluster.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { canBecomeText, hasPlaceholder } from '../../../yaml/placeholder.ts'

/** Renders the workload's chart again, as if no variable were set. */
export function findDefaultAccount(use: AccountUse, snapshot: Snapshot): string | undefined {
  const installed = installedChartOf(use.object)
  if (!installed?.release.values.some(({ withDefaults }) => withDefaults)) return undefined
  const { chart, release } = installed
  const values = release.values.map(layer => layer.withDefaults ?? layer)
  const { resources } = runSync(installRelease(chart, { ...release, values }, snapshot.project().fileAt))
  return resources
    .filter(({ object }) => object.uri === use.object.uri && object.kind === use.object.kind)
    .flatMap(({ object }) => getClusterPart(object).workloads)
    .map(readWorkloadAccount)
    .find(({ name, account }) => canBecomeText(use.name, name) && !hasPlaceholder(account))?.account
}
