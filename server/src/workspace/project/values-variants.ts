import type { Reuse } from '../../base/reuse.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { findInstallableChart, type InstallableChart } from '../charts/chart-target.ts'
import { isValuesFileOf } from '../charts/values-files.ts'
import type { Project } from './project.ts'

/** Lists a chart once with each of its further values files, such as values-prod.yaml. Each has the path of that file. */
export const listValuesVariants = (chart: Chart, project: Project, reuse: Reuse): InstallableChart[] =>
  project.files
    .filter(file => isValuesFileOf(chart, file, project))
    .flatMap(
      ({ path, uri }) =>
        findInstallableChart({ name: path, helm: chart.folder, values: [uri] }, true, project, reuse) ?? [],
    )
