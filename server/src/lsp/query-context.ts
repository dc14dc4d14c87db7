import type { CheckOptions } from '../api/problem.ts'
import type { Task } from '../base/task.ts'
import { isChart, isFileOfChart } from '../workspace/charts/chart-deployment.ts'
import { type OpenDeployment, openDeployment } from '../workspace/choice/open-deployment.ts'
import type { Deployment } from '../workspace/deployment.ts'
import { resolvePath } from '../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { snapshotForDeployment } from '../workspace/snapshot.ts'
import { deploymentOptionForFiles } from './selection.ts'
import type { OpenText } from './session.ts'

/** What a question in a file is about: the selected deployment, or else those that contain the file. */
export interface QueryContext {
  snapshot: Snapshot
  options: CheckOptions & { openFile?: string }
}

/** Returns the selected live cluster, or else waits until all files were read. */
export async function awaitQueryContext(text: OpenText): Promise<QueryContext> {
  const { session, uri, options } = text
  const { choice, cluster } = session.selections.selectionFor(uri) ?? {}
  if (cluster) {
    const kubernetesVersion = cluster.cluster?.version ?? options.kubernetesVersion
    return { snapshot: cluster.snapshot, options: { ...options, kubernetesVersion, namespace: choice?.namespace } }
  }
  return currentQueryContext(text, await session.workspace.whenRead(uri))
}

/** Returns the context in a snapshot without waiting. A selected live cluster is ignored. */
export function currentQueryContext({ session, uri, options }: OpenText, snapshot: Snapshot): QueryContext {
  const { choice } = session.selections.selectionFor(uri) ?? {}
  const deployment = deploymentOptionForFiles(choice, snapshot)
  return {
    snapshot: snapshotForDeployment(snapshot, { deployment }),
    options: { ...options, deployment, openFile: uri },
  }
}

/**
 * Finds the deployment that the lenses, hints and links in a chart's file are about. A template has to be rendered
 * before its objects have names. Returns undefined for other files, because their text already has the names.
 */
export function* openChartDeployment(text: OpenText): Task<OpenDeployment | undefined> {
  const { session, uri, options, fileContext } = text
  const path = resolvePath(uri)
  if (fileContext.isIncomplete || fileContext.snapshot.project().charts.folders.size === 0) return undefined
  const { snapshot } = session.workspace.current(uri)
  const context = currentQueryContext(text, snapshot)
  const hasSelection = context.options.deployment !== undefined
  const { charts } = yield* context.snapshot.deployments()
  const isInChartFolder = snapshot.project().charts.isOfChart(path)
  // A values file can be outside of the chart's folder.
  const isUsedByChart = isInChartFolder || charts.some(chart => isFileOfChart(chart, path))
  if (!isUsedByChart && !hasSelection) return undefined
  const selected = yield* openDeployment(context.snapshot, context.options)
  // If the selected deployment does not contain the file, the deployment that does is used instead.
  const containsFile = !hasSelection || selected.chosen.some(({ files }) => files.has(path))
  const deployment = containsFile ? selected : yield* openDeployment(snapshot, { ...options, openFile: uri })
  return isInChartFolder || deployment.chosen.some(isChart) ? deployment : undefined
}

/**
 * Finds the deployment of a file if kustomize adds a name prefix or suffix to its objects, or if downloads add objects.
 * The text of the files shows neither.
 */
export function* deploymentWithOtherNames(text: OpenText): Task<OpenDeployment | undefined> {
  const { uri, options, fileContext } = text
  if (fileContext.isIncomplete) return undefined
  const { snapshot } = fileContext
  const { built } = yield* snapshot.deployments()
  const isDownloaded = (path: string) => snapshot.project().fileAt(path)?.download !== undefined
  const deployments = built.filter(({ files }) => files.has(resolvePath(uri)))
  const hasDownloads = deployments.some(({ files }) => [...files].some(isDownloaded))
  return hasDownloads || deployments.some(hasRenamedObjects)
    ? yield* openDeployment(snapshot, { ...options, openFile: uri })
    : undefined
}

const hasRenamedObjects = ({ resources }: Deployment): boolean =>
  resources.some(({ prefixes, suffixes }) => prefixes !== '' || suffixes !== '')
