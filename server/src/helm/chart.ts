import type { Task } from '../base/task.ts'
import type { ChartFile, ChartFiles, Release, Rendering } from './types.ts'

export interface Chart {
  folder: string
  name: string
  isLibrary: boolean
  /** The folders of the charts that it takes in, at any depth, from charts/ or with file://. Borrowed ones are not listed. */
  subchartFolders: readonly string[]
  /** The names and aliases of its dependencies, at any depth. */
  dependencies: readonly string[]
  /** Every file that a rendering can read. As long as these are the same, so is the chart. */
  files: readonly ChartFile[]
}

/** Reads no template and no values yet. undefined if the folder has no Chart.yaml. */
export declare function loadChart(folder: string, files: ChartFiles): Chart | undefined

/** Never throws. */
export declare function renderChart(chart: Chart, release: Release): Task<Rendering>

/** The fewest arguments of --set ("networkPolicy.enabled=true") with which a silent template prints something. */
export declare function switchOn(chart: Chart, release: Release, template: ChartFile): Task<string[] | undefined>
