/** Orders a check by chart, so that each rendered chart and its parsed files can be freed before the next one. */

import { dropResults } from '../../base/memoize.ts'
import { runSync } from '../../base/task.ts'
import { usesExpectations } from '../../features/query/comments/read.ts'
import { type InstallableChart, isFileOfChart, toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { OpenGroup } from '../input/group.ts'

/** The files that are checked together, and what no later turn needs. */
interface ChartTurn {
  files: SourceFile[]
  finishedCharts: InstallableChart[]
  finishedFiles: SourceFile[]
}

/**
 * Gives each chart a turn. A file of several charts is checked in the last of their turns, so they are all kept until then.
 * `otherFiles` must be checked first, because one of their findings can need all charts.
 */
export function planChartTurns(files: readonly SourceFile[], { snapshot, options, target }: OpenGroup) {
  const { built, charts, includedCharts } = runSync(snapshot.targets())
  // A baseline and the query of an expectation keep the releases that they have rendered, whose files must stay the same objects.
  if (options.baseline || target !== undefined || snapshot.memo(usesExpectations))
    return { otherFiles: [...files], turns: [] }
  const allCharts = [...includedCharts, ...charts]
  const turns = allCharts.map((): ChartTurn => ({ files: [], finishedCharts: [], finishedFiles: [] }))
  const ownPaths = allCharts.map(chart => [...chart.files].filter(path => isFileOfChart(chart, path)))
  const turnOfPath = new Map(ownPaths.flatMap((paths, turn) => paths.map(path => [path, turn] as const)))
  const lastReads = new Map<string, number>()
  for (const [turn, chart] of allCharts.entries()) {
    const lastTurn = (ownPaths[turn] ?? []).reduce((last, path) => Math.max(last, turnOfPath.get(path) ?? 0), turn)
    turns[lastTurn]?.finishedCharts.push(chart)
    for (const path of chart.files) lastReads.set(path, Math.max(lastTurn, lastReads.get(path) ?? 0))
  }
  // A build is kept, and with it the documents that its objects come from.
  for (const { files } of built) for (const path of files) lastReads.delete(path)
  for (const [path, turn] of lastReads) {
    const file = snapshot.project().fileAt(path)
    if (file) turns[turn]?.finishedFiles.push(file)
  }
  const otherFiles: SourceFile[] = []
  for (const file of files) (turns[turnOfPath.get(file.path) ?? -1]?.files ?? otherFiles).push(file)
  return { otherFiles, turns }
}

/** Frees what a turn has finished. The gaps of its charts are kept for the report. */
export function endChartTurn({ finishedCharts, finishedFiles }: ChartTurn, { snapshot, options }: OpenGroup): void {
  const { charts } = runSync(snapshot.targets())
  for (const chart of finishedCharts) {
    if (charts.includes(chart)) runSync(chart.outline(toReleaseOptions(options)))
    chart.drop()
  }
  for (const file of finishedFiles) dropResults(file)
}
