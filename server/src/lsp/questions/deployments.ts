/** Lets a client show, select and save what answers are about. */

import { flatMapTask, type Task } from '../../base/task.ts'
import { addDeploymentToConfig } from '../../config/add-deployment.ts'
import { findValuesFiles } from '../../features/editor/values-files.ts'
import { isChart } from '../../workspace/charts/chart-deployment.ts'
import { relativePath } from '../../workspace/charts/find-charts.ts'
import { openDeployment } from '../../workspace/choice/open-deployment.ts'
import { folderPath, resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type Asked, awaitQueryContext } from '../asked.ts'
import { mapDeploymentPaths, readDeploymentDefinitions } from '../files/file-groups.ts'
import { isObject, readObjectParam, readOptionalTextParam, readTextParam, readUriParam } from '../params.ts'
import {
  type CurrentDeployment,
  CurrentDeploymentRequest,
  type DeploymentChoice,
  type DeploymentOffer,
  DeploymentsRequest,
  RenderedTextRequest,
  SaveDeploymentRequest,
  SelectDeploymentRequest,
  ValuesFilesRequest,
} from '../protocol.ts'
import type { Requests } from '../requests.ts'
import type { OpenText, Session } from '../session.ts'

/** `onSelected` is called when problems and hints can be different. */
export function registerDeploymentRequests(
  { answer, answerText }: Requests,
  session: Session,
  onSelected: () => void,
): void {
  const { workspace, selections } = session
  answerText(CurrentDeploymentRequest, null, async text => describe(text, await awaitQueryContext(text)))
  answerText(DeploymentsRequest, [], async (text, params) => {
    const contexts = isObject(params) && params.clusters === true ? await session.host.clusters?.contexts() : undefined
    return offersFor(text, await workspace.whenRead(text.uri), contexts)
  })
  answer(ValuesFilesRequest, async params => {
    const snapshot = await workspace.whenRead(readUriParam(params))
    return findValuesFiles(snapshot, folderPath(readTextParam(params, 'helm'))).map(({ uri }) => uri)
  })
  answer(RenderedTextRequest, params => ({ text: selections.of(readUriParam(params))?.cluster?.text ?? '' }))
  answer(SaveDeploymentRequest, params => {
    const folder = resolvePath(workspace.groupOf(readUriParam(params)), '..')
    const { name, ...deployment } = mapDeploymentPaths(choiceIn(params), uri => relativePath(folder, folderPath(uri)))
    const text = addDeploymentToConfig(readTextParam(params, 'text'), name ?? '', deployment)
    return text === undefined ? null : { text }
  })
  let latest: AbortController | undefined
  answer(SelectDeploymentRequest, async (params, token) => {
    const [uri, choice] = [readUriParam(params), params.choice ? choiceIn(params) : undefined]
    // The last choice counts, even if an earlier one takes longer.
    latest?.abort()
    const aborting = new AbortController()
    latest = aborting
    token.onCancellationRequested(() => aborting.abort())
    try {
      await selections.select(uri, choice, aborting.signal)
    } catch (error) {
      return aborting.signal.aborted ? null : { problem: error instanceof Error ? error.message : String(error) }
    }
    onSelected()
    return { unread: selections.of(uri)?.cluster?.unread ?? [] }
  })
}

/** The keys are always in the same order, because equal definitions share what is built. */
function choiceIn(params: unknown): DeploymentChoice {
  const choice = readObjectParam(readObjectParam(params, 'params').choice, 'choice')
  const text = (key: string) => readOptionalTextParam(choice, key)
  const list = (key: string) => {
    const texts = [choice[key]].flat().filter(value => typeof value === 'string')
    return texts.length > 0 ? texts : undefined
  }
  return {
    ...{ name: text('name'), kustomize: text('kustomize'), helm: text('helm'), context: text('context') },
    ...{ values: list('values'), set: list('set'), release: text('release'), namespace: text('namespace') },
  }
}

function* describe({ session, uri }: OpenText, { snapshot, options }: Asked): Task<CurrentDeployment> {
  const { choice, cluster } = session.selections.of(uri) ?? {}
  const common = { configuration: session.workspace.groupOf(uri), isSelected: choice !== undefined }
  if (cluster) {
    const names = [choice?.name ?? `cluster ${choice?.context}`]
    const gaps = [...cluster.unread, ...(cluster.cluster?.gaps ?? []).map(({ reason }) => reason)]
    return { ...common, names, choice, assumptions: [], gaps, objectsUri: cluster.uri }
  }
  const chosen = (yield* openDeployment(snapshot, options)).chosen.filter(({ source }) => source !== 'files')
  const [only] = chosen.length === 1 ? chosen : []
  const named = only && snapshot.settings.deployments?.find(({ name }) => name === only.path)
  const detectedChoice = only && (isChart(only) ? { helm: only.path } : { kustomize: only.path })
  return {
    ...common,
    isSelected: options.deployment !== undefined,
    names: chosen.map(({ path }) => titleOf(path, snapshot)),
    choice: named ?? (options.deployment === undefined ? detectedChoice : choice),
    assumptions: [...new Set(chosen.flatMap(({ assumptions }) => assumptions))],
    gaps: [...new Set(chosen.flatMap(({ gaps }) => gaps.map(({ reason }) => reason)))],
  }
}

/** The folder of the workspace itself has the name "." in answers. */
function titleOf(path: string, snapshot: Snapshot): string {
  const name = snapshot.nameOf(path)
  return name === '.' ? path.slice(path.lastIndexOf('/') + 1) : name
}

/** What the configuration names does not hide the others here, so that more can be saved. */
function* offersFor({ session, uri }: OpenText, snapshot: Snapshot, contexts?: string[]): Task<DeploymentOffer[]> {
  const search = snapshot.settings.deployments ? snapshot.withDefinitions(undefined) : snapshot
  const { built: deployments, charts } = yield* search.deployments()
  const named = readDeploymentDefinitions(session.workspace.configurationFor(uri)).filter(
    definition => contexts || definition.context === undefined,
  )
  const describeNamed = ({ kustomize, helm, context, values = [] }: DeploymentChoice) =>
    context ?? [kustomize ?? helm ?? '', ...values].map(uri => titleOf(folderPath(uri), snapshot)).join(' + ')
  const built = yield* flatMapTask(deployments, ({ source, path }): DeploymentOffer[] =>
    source === 'files' || source === 'output' || search.project().kustomizationAt(path)?.isComponent
      ? []
      : [{ source, title: titleOf(path, snapshot), choice: { kustomize: path } }],
  )
  return [
    ...named.map(choice => ({
      source: 'configuration' as const,
      title: choice.name ?? '',
      description: describeNamed(choice),
      choice,
    })),
    ...built,
    ...charts.map(({ path }) => ({
      source: 'chart' as const,
      title: titleOf(path, snapshot),
      choice: { helm: path },
    })),
    ...(contexts ?? []).map(context => ({ source: 'cluster' as const, title: context, choice: { context } })),
  ]
}
