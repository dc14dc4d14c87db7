import type { AreTogether } from '../../analyzers/contract/context.ts'
import { memoize } from '../../base/memoize.ts'
import { runSync } from '../../base/task.ts'
import { isFileOfChart } from '../charts/chart-target.ts'
import type { Snapshot } from './snapshot.ts'

/**
 * Creates a predicate that checks whether two objects can be in the same target. It compares their files, because each
 * target builds its own object instances. Use it with `snapshot.memo`.
 */
export function createTogetherTest({ files, targets }: Snapshot): AreTogether {
  const findTargetsWithFile = memoize((uri: string) => {
    const { built, charts } = runSync(targets())
    const path = files.get(uri)?.path ?? uri
    return new Set([
      ...built.filter(target => target.files.has(path)),
      ...charts.filter(chart => isFileOfChart(chart, path)),
    ])
  })
  return (a, b) =>
    a.uri === b.uri || [...findTargetsWithFile(a.uri)].some(target => findTargetsWithFile(b.uri).has(target))
}
