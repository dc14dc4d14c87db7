/** Loads the packaged chart that an installer names, or says why that is not possible. */

import type { Doubt } from '../../api/doubt.ts'
import { chartNameOfArchive } from '../../base/archive-names.ts'
import { fileNameOfPath } from '../../base/file-names.ts'
import type { Gap, GapInput } from '../../cluster/gap.ts'
import { digestOfArchive } from '../../helm/load/archive.ts'
import type { LoadFailure } from '../../helm/load/load.ts'
import type { Chart } from '../../helm/render/chart.ts'
import type { ArchiveReference, InstalledRelease } from '../../installers/plan.ts'
import { elidePlaceholders } from '../../yaml/placeholder.ts'
import type { Project } from '../project/project.ts'
import { nameSource } from '../targets/source-name.ts'

/** The parts of a release's gap that depend on where its chart comes from. */
export interface UnreadChart extends Pick<Gap, 'name' | 'cause' | 'isOverLimit' | keyof Doubt> {
  chartName: string
  inputs: readonly GapInput[]
}

export const listArchivePaths = ({ chart }: InstalledRelease): readonly string[] =>
  chart.type === 'archive' ? chart.paths : []

export function loadInstalledArchive({ pattern, paths }: ArchiveReference, project: Project): Chart | LoadFailure {
  const name = elidePlaceholders(fileNameOfPath(pattern))
  const [file, ...others] = paths.flatMap(path => project.fileAt(path) ?? [])
  if (!file) return { reason: `${name} is not in these files` }
  if (others.length > 0) return { reason: `${paths.length} archives fit ${name}` }
  if (file.unreadReason !== undefined) return { reason: `${name} was skipped: ${file.unreadReason}` }
  return project.charts.packaged(file)
}

export function describeUnreadArchive(reference: ArchiveReference, project: Project): UnreadChart {
  const { pattern, paths } = reference
  const failure = loadInstalledArchive(reference, project)
  const digests = paths.map(path => digestOfArchive(project.fileAt(path)))
  return {
    chartName: chartNameOfArchive(pattern),
    why: 'skipped',
    message: 'reason' in failure ? failure.reason : undefined,
    isOverLimit: 'reason' in failure ? failure.isOverLimit : undefined,
    // An archive that is there can be repaired, so it cannot be assumed to be empty.
    name:
      paths.length === 1 ? undefined : nameSource({ type: 'chart', name: chartNameOfArchive(pattern) || 'archive' }),
    // An earlier step may download or build the archive, so its absence is not reported as an error.
    cause: { type: 'unsupported', paths },
    inputs: [
      { name: 'archive', title: 'the archive', path: paths[0], text: [fileNameOfPath(pattern), ...digests].join() },
    ],
  }
}
