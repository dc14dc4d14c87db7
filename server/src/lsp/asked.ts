import type { CheckOptions } from '../api/problem.ts'
import type { Task } from '../base/task.ts'
import { isChart, isFileOfChart } from '../workspace/charts/chart-deployment.ts'
import { type OpenDeployment, openDeployment } from '../workspace/choice/open-deployment.ts'
import type { Deployment } from '../workspace/deployment.ts'
import { resolvePath } from '../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { snapshotForDeployment } from '../workspace/snapshot.ts'
import { deploymentOptionForChoice } from './selection.ts'
import type { OpenText } from './session.ts'

/** What a question in a file is about: the selected deployment, or else those that contain the file. */
export interface Asked {
  snapshot: Snapshot
  options: CheckOptions & { openFile?: string }
}

/** Waits until all files were read. */
export async function awaitQueryContext(text: OpenText): Promise<Asked> {
  const { session, uri, options } = text
  const { choice, cluster } = session.selections.of(uri) ?? {}
  if (cluster) {
    const kubernetesVersion = cluster.cluster?.version ?? options.kubernetesVersion
    return { snapshot: cluster.snapshot, options: { ...options, kubernetesVersion, namespace: choice?.namespace } }
  }
  return currentQueryContext(text, await session.workspace.whenRead(uri))
}

export function currentQueryContext({ session, uri, options }: OpenText, snapshot: Snapshot): Asked {
  const { choice } = session.selections.of(uri) ?? {}
  const deployment = choice && choice.context === undefined ? deploymentOptionForChoice(choice, snapshot) : undefined
  return {
    snapshot: snapshotForDeployment(snapshot, { deployment }),
    options: { ...options, deployment, openFile: uri },
  }
}

/**
 * What the lenses, hints and links of a chart's file are about; undefined for other files, whose text has the names. If
 * the selected deployment does not contain the file, it is the file's own.
 */
export function* openChartDeployment(text: OpenText): Task<OpenDeployment | undefined> {
  const { session, uri, options, fileContext } = text
  const path = resolvePath(uri)
  if (fileContext.isIncomplete || fileContext.snapshot.project().charts.folders.size === 0) return undefined
  const { snapshot } = session.workspace.current(uri)
  const asked = currentQueryContext(text, snapshot)
  const { charts } = yield* asked.snapshot.deployments()
  const isOfChart = snapshot.project().charts.isOfChart(path) || charts.some(chart => isFileOfChart(chart, path))
  if (!isOfChart && asked.options.deployment === undefined) return undefined
  const selected = yield* openDeployment(asked.snapshot, asked.options)
  const isOwn = asked.options.deployment === undefined || selected.chosen.some(({ files }) => files.has(path))
  const deployment = isOwn ? selected : yield* openDeployment(snapshot, { ...options, openFile: uri })
  return snapshot.project().charts.isOfChart(path) || deployment.chosen.some(isChart) ? deployment : undefined
}

/** The deployment of a file if kustomize renames its objects, or downloads add some. The text of the files shows neither. */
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
