import { INPUT_LIMITS } from '../base/limits.ts'
import type { Task } from '../base/task.ts'
import { formatMinor } from '../kubernetes/version.ts'
import { versionsOf } from '../workspace/options.ts'
import { createSnapshot } from '../workspace/snapshot.ts'
import { editedFile } from '../workspace/source-file.ts'
import { parseStream } from '../yaml/stream.ts'
import { objectParam } from './params.ts'
import {
  type DeploymentChoice,
  DeploymentsRequest,
  DeployRequest,
  RENDERED_SCHEME,
  type RenderedResult,
  RenderedTextRequest,
} from './protocol.ts'
import { type HandlerResult, isTask, type Requests } from './requests.ts'
import type { OpenText, Session } from './session.ts'

/** Lets a client choose what answers are about. */
export function answerDeployments({ answer }: Requests, session: Session): void {
  answer(DeploymentsRequest, () => session.host.deployments?.list(session.workspace.folders()) ?? [])
  answer(RenderedTextRequest, () => ({ text: session.deployed?.text ?? '' }))
  let latest: AbortController | undefined
  answer(DeployRequest, async (params, token) => {
    objectParam(params, 'params')
    const { choice } = params
    // The last choice counts, even if an earlier one takes longer.
    latest?.abort()
    const aborting = new AbortController()
    latest = aborting
    token.onCancellationRequested(() => aborting.abort())
    if (choice === null) {
      session.deployed = undefined
      return null
    }
    try {
      return await deploy(choice, session, aborting.signal)
    } catch (error) {
      if (aborting.signal.aborted) return null
      return { problem: error instanceof Error ? error.message : String(error) }
    }
  })
}

async function deploy(
  { title, uri: place, deployment }: DeploymentChoice,
  session: Session,
  signal: AbortSignal,
): Promise<RenderedResult | null> {
  const { options } = await session.scopes.of(place)
  const uri = `${RENDERED_SCHEME}:/${title.split('/').map(encodeURIComponent).join('/')}.yaml`
  const kubernetesVersion = formatMinor(versionsOf(options.kubernetesVersion).to)
  const rendered = await session.host.deployments?.render(deployment, { uri, kubernetesVersion, signal })
  if (!rendered) return null
  signal.throwIfAborted()
  if (rendered.text.length > INPUT_LIMITS.manifestsLength)
    throw new Error(
      `The objects have more than ${INPUT_LIMITS.manifestsLength / 1_000_000} MB. The command line can read them.`,
    )
  const snapshot = createSnapshot([{ ...editedFile(uri, parseStream(rendered.text)), lacks: rendered.lacks }])
  session.deployed = { ...rendered, snapshot, namespace: deployment.namespace }
  return { uri, sources: rendered.sources, unread: rendered.unread }
}

type Handler<P, R> = (text: OpenText, params: P) => HandlerResult<R>

/** If the user chose a deployment, the answer is about its objects, and leads to the files that they come from. */
export const aboutDeployment =
  <P, R>(handler: Handler<P, R>): Handler<P, R> =>
  async (text, params) => {
    const { session, options } = text
    const { deployed } = session
    if (!deployed) return handler(text, params)
    const { snapshot, toSources, namespace = options.namespace } = deployed
    const workspace = { ...session.workspace, whenRead: async () => snapshot }
    const found = await handler(
      { ...text, session: { ...session, workspace }, options: { ...options, namespace } },
      params,
    )
    return isTask(found) ? asTask(found, toSources) : toSources(found)
  }

function* asTask<R>(steps: Task<R>, toSources: (answer: R) => R): Task<R> {
  return toSources(yield* steps)
}
