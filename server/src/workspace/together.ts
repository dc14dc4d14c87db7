import type { AreTogether } from '../analyzers/context.ts'
import { memoize } from '../base/memoize.ts'
import { runSync } from '../base/task.ts'
import { isFileOfChart } from './charts/chart-target.ts'
import type { Snapshot } from './snapshot.ts'

/**
 * For `snapshot.memo`. Returns whether two objects can be in one target. It compares their files, because each
 * target builds objects of its own.
 */
export function createTogetherTest({ files, targets }: Snapshot): AreTogether {
  const containing = memoize((uri: string) => {
    const { built, charts } = runSync(targets())
    const path = files.get(uri)?.path ?? uri
    return new Set([
      ...built.filter(target => target.files.has(path)),
      ...charts.filter(chart => isFileOfChart(chart, path)),
    ])
  })
  return (a, b) => a.uri === b.uri || [...containing(a.uri)].some(target => containing(b.uri).has(target))
}
