/** Handles the requests of the target picker. */

import type { CancellationToken } from 'vscode-languageserver'
import { fileNameOfPath } from '../../base/file-names.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { describeAssumedEmpty, describeGap, mayAddObjects } from '../../cluster/gap.ts'
import { addTargetToConfig } from '../../config/add-target.ts'
import { isChart } from '../../workspace/charts/chart-target.ts'
import { fitsChart } from '../../workspace/charts/values-files.ts'
import { folderPath, relativePath, resolvePath } from '../../workspace/files/paths.ts'
import { describeGapAt } from '../../workspace/snapshot/gap-places.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { openTarget } from '../../workspace/target-selection/open-target.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { mapTargetPaths } from '../../workspace/targets/target.ts'
import { isObject, readObjectParam, readOptionalTextParam, readTextParam, readUriParam } from '../connection/params.ts'
import { pathToUri } from '../connection/uri-spelling.ts'
import { readTargetDefinitions } from '../files/file-groups.ts'
import {
  type CurrentTarget,
  CurrentTargetRequest,
  RenderedTextRequest,
  SaveTargetRequest,
  type SelectedTarget,
  type SelectResult,
  SelectTargetRequest,
  type TargetOffer,
  TargetsRequest,
  ValuesFilesRequest,
} from '../protocol.ts'
import { awaitQueryContext, type QueryContext } from '../session/query-context.ts'
import type { Requests } from '../session/requests.ts'
import type { OpenText, Session } from '../session/session.ts'

/**
 * Registers the requests that list, describe, select and save targets. `onSelected` is called when problems and
 * hints can be different.
 */
export function registerTargetRequests(
  { answer, answerText }: Requests,
  session: Session,
  onSelected: () => void,
): void {
  const { workspace, selections } = session
  answerText(CurrentTargetRequest, null, async text => describeCurrentTarget(text, await awaitQueryContext(text)))
  answerText(
    TargetsRequest,
    [],
    async (text, params) => {
      const contexts =
        isObject(params) && params.clusters === true ? await session.host.clusters?.contexts() : undefined
      return listOffers(text, await workspace.whenRead(text.uri), contexts)
    },
    'verified files',
  )
  answer(ValuesFilesRequest, async params => {
    const snapshot = await workspace.whenRead(readUriParam(params))
    const project = snapshot.project()
    const chart = project.charts.at(folderPath(readTextParam(params, 'helm')))
    return project.files.filter(file => chart && fitsChart(file, chart, project)).map(({ uri }) => uri)
  })
  answer(RenderedTextRequest, params => ({ text: selections.selectionFor(readUriParam(params))?.cluster?.text ?? '' }))
  answer(SaveTargetRequest, params => {
    const folder = resolvePath(workspace.groupNameOf(readUriParam(params)), '..')
    const { name, ...target } = mapTargetPaths(readSelectionParam(params), uri => relativePath(folder, folderPath(uri)))
    const text = addTargetToConfig(readTextParam(params, 'text'), name ?? '', target)
    return text === undefined ? null : { text }
  })
  answer(SelectTargetRequest, createSelectHandler(session, onSelected))
}

/**
 * Creates the handler of whichrule/selectTarget. It answers null if the request is canceled, or if a later
 * selection overtakes it.
 */
function createSelectHandler({ selections }: Session, onSelected: () => void) {
  let latestController: AbortController | undefined
  return async (params: { selection: unknown }, token: CancellationToken): Promise<SelectResult> => {
    const uri = readUriParam(params)
    const selectedTarget = params.selection ? readSelectionParam(params) : undefined
    // The latest selection wins, even if an earlier one finishes later.
    latestController?.abort()
    const controller = new AbortController()
    latestController = controller
    token.onCancellationRequested(() => controller.abort())
    try {
      await selections.select(uri, selectedTarget, controller.signal)
    } catch (error) {
      if (controller.signal.aborted) return null
      return { problem: error instanceof Error ? error.message : String(error) }
    }
    onSelected()
    return { unread: selections.selectionFor(uri)?.cluster?.unread ?? [] }
  }
}

/** Reads `params.selection`. The keys are always in the same order, so that equal selections share a cached build. */
function readSelectionParam(params: unknown): SelectedTarget {
  const selection = readObjectParam(readObjectParam(params, 'params').selection, 'selection')
  const text = (key: string) => readOptionalTextParam(selection, key)
  const list = (key: string) => {
    const texts = [selection[key]].flat().filter(value => typeof value === 'string')
    return texts.length > 0 ? texts : undefined
  }
  return {
    name: text('name'),
    kustomize: text('kustomize'),
    helm: text('helm'),
    context: text('context'),
    values: list('values'),
    set: list('set'),
    release: text('release'),
    namespace: text('namespace'),
  }
}

/**
 * Tells the editor which live cluster, chart or overlay the answers in a file are based on: the user's selection, or
 * else those that contain the file. Folders of plain files are omitted. `gaps` are sources that could not be read.
 */
function* describeCurrentTarget({ session, uri }: OpenText, { snapshot, options }: QueryContext): Task<CurrentTarget> {
  const { selection, cluster: liveCluster } = session.selections.selectionFor(uri) ?? {}
  const configuration = session.workspace.groupNameOf(uri)
  const isWritable = session.host.isSafeToWrite?.(configuration) ?? true
  const sharedFields = { ...(isWritable && { configuration }), isSelected: selection !== undefined }
  if (liveCluster) {
    const names = [selection?.name ?? `cluster ${selection?.context}`]
    const gaps = [...liveCluster.unread, ...(liveCluster.cluster?.gaps ?? []).map(describeGap)]
    return { ...sharedFields, names, selection, assumptions: [], gaps, objectsUri: liveCluster.uri }
  }
  const activeTargets = (yield* openTarget(snapshot, options)).chosen.filter(({ source }) => source !== 'files')
  // A selection only applies while its target still exists in the files.
  const isSelected = options.target !== undefined
  const onlyTarget = activeTargets.length === 1 ? activeTargets[0] : undefined
  const configuredDefinition = onlyTarget && snapshot.settings.targets?.find(({ name }) => name === onlyTarget.path)
  const detectedDefinition = onlyTarget && toSelectedTarget(onlyTarget)
  return {
    ...sharedFields,
    isSelected,
    names: activeTargets.map(({ path }) => formatTitle(path, snapshot)),
    selection: configuredDefinition ?? (isSelected ? selection : detectedDefinition),
    assumptions: [
      ...new Set(activeTargets.flatMap(({ assumptions, gaps }) => [...assumptions, ...describeAssumedEmpty(gaps)])),
    ],
    gaps: [
      ...new Set(
        activeTargets.flatMap(({ gaps }) => gaps.filter(mayAddObjects).map(gap => describeGapAt(gap, snapshot))),
      ),
    ],
  }
}

const toSelectedTarget = (target: Target): SelectedTarget =>
  isChart(target) ? { helm: pathToUri(target.path) } : { kustomize: pathToUri(target.path) }

/**
 * Returns the name of a path for a menu. Answers call the top folder of the workspace ".", so it gets its real name
 * here.
 */
function formatTitle(path: string, snapshot: Snapshot): string {
  const name = snapshot.nameOf(path)
  return name === '.' ? fileNameOfPath(path) : name
}

/** Lists what the user can select. `contexts` is absent unless the client has asked for live clusters. */
function* listOffers(text: OpenText, snapshot: Snapshot, contexts?: string[]): Task<TargetOffer[]> {
  const clusters = (contexts ?? []).map(
    (context): TargetOffer => ({ source: 'cluster', title: context, selection: { context } }),
  )
  const detected = yield* listDetectedOffers(snapshot)
  return [...listConfiguredOffers(text, snapshot, contexts !== undefined), ...detected, ...clusters]
}

/**
 * Lists the targets of the file's .whichrule.yaml for the user to select. Live clusters are only included if
 * `withClusters` is true.
 */
function listConfiguredOffers({ session, uri }: OpenText, snapshot: Snapshot, withClusters: boolean): TargetOffer[] {
  const describeSources = ({ kustomize, helm, values = [] }: SelectedTarget) =>
    [kustomize ?? helm ?? '', ...values].map(source => formatTitle(folderPath(source), snapshot)).join(' + ')
  return readTargetDefinitions(session.workspace.configurationFor(uri))
    .filter(definition => withClusters || definition.context === undefined)
    .map(selection => ({
      source: 'configuration',
      title: selection.name ?? '',
      description: selection.context ?? describeSources(selection),
      selection,
    }))
}

/** Lists the entry points, kustomizations and charts that are found in the files, by their folders. */
function* listDetectedOffers(snapshot: Snapshot): Task<TargetOffer[]> {
  const snapshotWithoutConfig = snapshot.withDefinitions(undefined)
  const { built: builtTargets, charts } = yield* snapshotWithoutConfig.targets()
  const builtOffers = yield* flatMapTask(builtTargets, ({ source, path }): TargetOffer[] => {
    if (source === 'files' || source === 'output') return []
    // A kustomize Component cannot be deployed on its own.
    if (snapshotWithoutConfig.project().kustomizationAt(path)?.isComponent) return []
    return [{ source, title: formatTitle(path, snapshot), selection: { kustomize: pathToUri(path) } }]
  })
  const chartOffers = charts.map(({ path, plan }): TargetOffer => {
    const title = formatTitle(path, snapshot)
    return plan
      ? { source: 'installation', title, selection: { kustomize: pathToUri(path) } }
      : { source: 'chart', title, selection: { helm: pathToUri(path) } }
  })
  return [...builtOffers, ...chartOffers]
}
