import type { Task } from '../base/task.ts'
import { objectsAt } from '../features/editor/deployed-objects.ts'
import { manifestAt, scopesOf, workloadAddress } from '../features/editor/workload-at-position.ts'
import { FILES_NAMESPACE } from '../objects/applied-to.ts'
import { deploymentWithNames } from '../workspace/choice/open-deployment.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import { documentAt } from '../yaml/position.ts'
import { type Asked, askedIn } from './asked.ts'
import { isObject, positionIn } from './params.ts'
import type { WorkloadsResult } from './protocol.ts'
import type { OpenText } from './session.ts'

/** Answers whichrule/workloads: the possible scopes, and the workload at the cursor. */
export const workloads = async (text: OpenText, params: unknown): Promise<Task<WorkloadsResult>> =>
  workloadsIn(await askedIn(text), text, params)

function* workloadsIn({ snapshot, options }: Asked, text: OpenText, params: unknown): Task<WorkloadsResult> {
  const { session, uri, stream } = text
  const deployed = yield* deploymentWithNames(snapshot, options)
  const workloads = deployed.cluster().manifests.appliedTo(options.namespace ?? FILES_NAMESPACE).workloads
  const namespaces = [...new Set(workloads.map(({ namespace }) => namespace))]
    .filter(namespace => namespace !== FILES_NAMESPACE && !hasPlaceholder(namespace))
    .sort()
  const position =
    isObject(params) && params.position ? session.converter.position(stream, positionIn(params)) : undefined
  const at = position && documentAt(stream, position)
  const object = position && at && (objectsAt(deployed, at, position)[0] ?? manifestAt(uri, stream, position))
  const { namespace, workload } = scopesOf(object, options.namespace)
  const titles = workloads.map(workloadAddress).sort()
  const needsDownload = deployed.chosen.some(({ gaps }) => gaps.some(({ remote }) => remote !== undefined))
  return {
    namespaces,
    workloads: titles,
    ...(needsDownload && { needsDownload }),
    here: {
      ...(namespace !== undefined && namespaces.includes(namespace) && { namespace }),
      ...(workload !== undefined && titles.includes(workload) && { workload }),
    },
  }
}
