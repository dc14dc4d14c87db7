import type { Task } from '../../base/task.ts'
import { findDeployedObjectsAt } from '../../features/editor/deployed-objects.ts'
import {
  findManifestAt,
  findWorkloadScopes,
  formatWorkloadAddress,
} from '../../features/editor/workload-at-position.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import { deploymentWithNames } from '../../workspace/choice/open-deployment.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { documentAt } from '../../yaml/position.ts'
import { type Asked, awaitQueryContext } from '../asked.ts'
import { isObject, readPositionParam } from '../params.ts'
import type { WorkloadsResult } from '../protocol.ts'
import type { OpenText } from '../session.ts'

/** Answers whichrule/workloads: the possible scopes, and the workload at the cursor. */
export const handleWorkloads = async (text: OpenText, params: unknown): Promise<Task<WorkloadsResult>> =>
  workloadsIn(await awaitQueryContext(text), text, params)

function* workloadsIn({ snapshot, options }: Asked, text: OpenText, params: unknown): Task<WorkloadsResult> {
  const { session, uri, stream } = text
  const deployed = yield* deploymentWithNames(snapshot, options)
  const workloads = deployed.cluster().manifests.appliedTo(options.namespace ?? FILES_NAMESPACE).workloads
  const namespaces = [...new Set(workloads.map(({ namespace }) => namespace))]
    .filter(namespace => namespace !== FILES_NAMESPACE && !hasPlaceholder(namespace))
    .sort()
  const position =
    isObject(params) && params.position ? session.converter.position(stream, readPositionParam(params)) : undefined
  const at = position && documentAt(stream, position)
  const object =
    position && at && (findDeployedObjectsAt(deployed, at, position)[0] ?? findManifestAt(uri, stream, position))
  const { namespace, workload } = findWorkloadScopes(object, options.namespace)
  const titles = workloads.map(formatWorkloadAddress).sort()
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
