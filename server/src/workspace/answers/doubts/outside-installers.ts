/** If the files are only a part of a repository, an installer in another part can use their charts or modules with other values. */

import { CHART_FILE, isTerraformModuleFile } from '../../../base/file-names.ts'
import { mapTask, type Task } from '../../../base/task.ts'
import { isChart } from '../../charts/chart-target.ts'
import { createDependentsFinder, type Dependents } from '../../dependents/dependents.ts'
import { isYamlPath, mayHaveApplication } from '../../dependents/references.ts'
import { mayAffectInstallations } from '../../files/deployers.ts'
import { isInsideFolder, resolvePath } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { selectTargets } from '../../target-selection/clusters.ts'
import { isEntryPoint } from '../../targets/target.ts'
import { createQueryContext, type QueryContext, toSelectionQuery } from '../context.ts'
import { evaluateRows } from '../evaluate-rows.ts'
import { type Condition, isSameResult, type Row } from '../rows.ts'
import { createRemedy } from '../scenarios/trials.ts'

export function* findOutsideInstallers<T>(context: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const { snapshot, query } = context
  const paths = row.cluster.targets.flatMap(target => {
    if (isChart(target)) return resolvePath(target.chart.folder, CHART_FILE)
    return [...(target.installation?.usedPaths ?? [])].filter(isTerraformModuleFile)
  })
  const uris = paths.flatMap(path => snapshot.project().fileAt(path)?.uri ?? [])
  if (uris.length === 0 || !snapshot.memo(hasOutsideInstaller)) return []
  const [, ...repositories] = yield* snapshot.memo(createDependentsFinder)(uris)
  const otherRows = yield* mapTask(repositories, repository => listInstalledRows(context, repository))
  const differing = otherRows
    .flat()
    .find(installedRow => !isSameResult(installedRow, row, query) || omitsArguments(installedRow))
  if (!differing) return []
  const reason = `${differing.name}, which is outside of these folders`
  const remedy = createRemedy('configure-targets', 'ask in the whole repository')
  return [{ reason, unread: reason, keepsVerdict: true, remedy, outsideInstaller: differing.name }]
}

/** This only searches texts, so that a repository without installers is not built. */
export function hasOutsideInstaller({ files, settings }: Snapshot): boolean {
  const { repository, namedPaths = [], targets } = settings
  if (repository === undefined || targets || namedPaths.some(path => isInsideFolder(repository, path))) return false
  const [firstUri = ''] = files.keys()
  const workTree = settings.findWorkTree?.(firstUri)
  if (!workTree?.hasGit) return false
  const names = new Set(Array.from(files.keys(), workTree.nameOf))
  const mayInstall = (file: SourceFile) =>
    mayAffectInstallations(file) || (isYamlPath(file.path) && mayHaveApplication(file.text()))
  return workTree.scan().files.some(file => !names.has(file.path) && mayInstall(file))
}

function* listInstalledRows<T>({ query, options }: QueryContext<T>, { snapshot }: Dependents): Task<Row<T>[]> {
  const selection = yield* selectTargets(snapshot, toSelectionQuery(query), options)
  if (selection.isEmpty) return []
  const installed = selection.clusters.filter(({ targets }) =>
    targets.some(
      target => target.installation || isEntryPoint(target) || (!isChart(target) && target.releases?.length),
    ),
  )
  const context = createQueryContext(snapshot, { ...selection, clusters: installed }, query, options)
  return installed.length > 0 ? yield* evaluateRows(context, installed) : []
}

/** Only the installer's own inputs are loaded, so a caller that passes further flags would be missed. */
const omitsArguments = ({ cluster }: Row<unknown>): boolean =>
  cluster.targets.some(({ installation }) => installation?.omitsArguments)
