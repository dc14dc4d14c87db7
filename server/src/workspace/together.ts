import type { AreTogether } from '../analyzers/context.ts'
import { memoize } from '../base/memoize.ts'
import { runSync } from '../base/task.ts'
import { isFileOfChart } from './charts/chart-deployment.ts'
import type { Snapshot } from './snapshot.ts'

/**
 * For `snapshot.memo`. Returns whether two objects can be in one deployment. It compares their files, because each
 * deployment builds objects of its own.
 */
export function createTogetherTest({ files, deployments }: Snapshot): AreTogether {
  const containing = memoize((uri: string) => {
    const { built, charts } = runSync(deployments())
    const path = files.get(uri)?.path ?? uri
    return new Set([
      ...built.filter(deployment => deployment.files.has(path)),
      ...charts.filter(chart => isFileOfChart(chart, path)),
    ])
  })
  return (a, b) => a.uri === b.uri || [...containing(a.uri)].some(deployment => containing(b.uri).has(deployment))
}
