import type { Task } from '../../base/task.ts'
import { findDeployedObjectsAt } from '../../features/editor/deployed-objects.ts'
import {
  findManifestAt,
  findWorkloadScopes,
  formatWorkloadAddress,
} from '../../features/editor/workload-at-position.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import { type OpenTarget, targetWithNames } from '../../workspace/target-selection/open-target.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { documentAt } from '../../yaml/position.ts'
import { isObject, readPositionParam } from '../connection/params.ts'
import type { WorkloadsResult } from '../protocol.ts'
import { awaitQueryContext, type QueryContext } from '../session/query-context.ts'
import type { OpenText } from '../session/session.ts'

/** Answers whichrule/workloads: the possible scopes, and the workload at the cursor. */
export const handleWorkloads = async (text: OpenText, params: unknown): Promise<Task<WorkloadsResult>> =>
  listWorkloads(await awaitQueryContext(text), text, params)

/**
 * Lists the deployed workloads, and the namespaces with a workload or a network policy, as scopes for whichrule/reach.
 * `here` has the workload and namespace at the cursor, if they are in these lists.
 */
function* listWorkloads({ snapshot, options }: QueryContext, text: OpenText, params: unknown): Task<WorkloadsResult> {
  const builtTarget = yield* targetWithNames(snapshot, options)
  const { manifests, policies } = builtTarget.cluster()
  const { workloads } = manifests.appliedTo(options.namespace ?? FILES_NAMESPACE)
  const networkPolicies = policies.flatMap(({ analyzer, object }) =>
    analyzer.id === 'network-policy' ? readObjectName(object) : [],
  )
  // Only real names are offered. FILES_NAMESPACE is the substitute for a namespace that the files do not name.
  const namespaces = [...new Set([...workloads, ...networkPolicies].map(({ namespace }) => namespace))]
    .filter(namespace => namespace !== '' && namespace !== FILES_NAMESPACE && !hasPlaceholder(namespace))
    .sort()
  const object = findObjectAtCursor(text, builtTarget, params)
  const { namespace, workload } = findWorkloadScopes(object, options.namespace)
  const addresses = workloads.map(formatWorkloadAddress).sort()
  return {
    namespaces,
    workloads: addresses,
    here: {
      ...(namespace !== undefined && namespaces.includes(namespace) && { namespace }),
      ...(workload !== undefined && addresses.includes(workload) && { workload }),
    },
  }
}

/**
 * Returns the object at `params.position`, if the client has sent one. The deployed object comes first, because a chart
 * or an overlay can change the name and namespace that the text has.
 */
function findObjectAtCursor({ session, uri, stream }: OpenText, deployed: OpenTarget, params: unknown) {
  if (!isObject(params) || !params.position) return undefined
  const position = session.converter.position(stream, readPositionParam(params))
  const streamDocument = documentAt(stream, position)
  if (!streamDocument) return undefined
  return findDeployedObjectsAt(deployed, streamDocument, position)[0] ?? findManifestAt(uri, stream, position)
}
