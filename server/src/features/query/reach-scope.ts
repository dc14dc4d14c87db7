/** Decides which workloads `reach --workload` lists. The option has the syntax of an end of a connection. */

import type { ReachScope } from '../../analyzers/contract/reach.ts'
import { toPodsParticipant } from '../../analyzers/contract/reads.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { PodsEnd } from '../../api/request.ts'
import type { Task } from '../../base/task.ts'
import type { ManifestIndex } from '../../cluster/cluster.ts'
import { findWorkloadOfPod } from '../../cluster/find-workload.ts'
import { selectsWorkload, type Workload } from '../../cluster/workload.ts'
import { ANY_POD, formatEnd, isAnyPod, isPodsEnd } from '../../request/line/connection.ts'
import { NO_FILES, readEnd } from '../../request/resolve/ends.ts'
import { placeOnlyEnd } from '../../request/resolve/place-ends.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { getRequestFiles } from './request-files.ts'

/** Returns the pods that a text such as "shop/web" or "deploy/web" names. Any other text is a name that no workload has. */
export function* readScopeEnd(text: string, lookups = NO_FILES): Task<PodsEnd> {
  const end = yield* readEnd(text, lookups)
  return end && isPodsEnd(end) ? end : { type: 'pod', podName: text }
}

/** Gives the namespace of -n to a workload that names none: "web" becomes "prod/web". */
export function* placeScope(text: string, snapshot: Snapshot, options: ExplainOptions): Task<string> {
  const { names: lookups = NO_FILES } = getRequestFiles(snapshot, options)
  const end = yield* readScopeEnd(text, lookups)
  const placedEnd = yield* placeOnlyEnd(end, options.namespace, lookups)
  return placedEnd === end ? text : formatEnd(placedEnd)
}

/**
 * Converts the pods that `text` names to a workload filter. A name without a namespace is first looked up in the namespace
 * that the files are applied to, and otherwise matches in all namespaces.
 */
export function resolveReachScope(
  text: string,
  end: PodsEnd,
  cluster: ManifestIndex,
): Omit<ReachScope, 'mostConnections'> {
  if (isAnyPod(end) && end.namespace !== undefined) return toNamespaceScope(end.namespace)
  const findIn = (namespace: string) => findWorkloads(end, namespace, cluster)
  const local = findIn(end.namespace ?? cluster.namespace)
  const searchesAll = local.length === 0 && end.namespace === undefined
  const workloads = searchesAll
    ? [...new Set(cluster.workloads.map(({ namespace }) => namespace))].flatMap(findIn)
    : local
  const keys = new Set(workloads.map(keyOf))
  return { title: isAnyPod(end) ? '' : text, isIn: workload => keys.has(keyOf(workload)) }
}

/** A namespace has every end in it, also the pods that only a selector describes. */
const toNamespaceScope = (namespace: string): Omit<ReachScope, 'mostConnections'> => ({
  title: namespace,
  namespace,
  isIn: end => end.namespace === namespace,
})

const keyOf = ({ kind, namespace, name }: Pick<Workload, 'kind' | 'namespace' | 'name'>): string =>
  `${namespace}/${kind}/${name}`

/** As in a request, a name means workloads, or else the pods of a Service. */
function findWorkloads(end: PodsEnd, namespace: string, cluster: ManifestIndex): readonly Workload[] {
  const workloads = cluster.workloadsIn(namespace)
  const { name, labels = {} } = toPodsParticipant(end)
  if (name === undefined || name === ANY_POD)
    return workloads.filter(workload =>
      Object.entries(labels).every(([key, value]) => workload.labels.get(key) === value),
    )
  if (end.type === 'workload')
    return workloads.filter(workload => workload.name === name && workload.kind === end.workload.kind)
  const owner = end.type === 'service' ? undefined : findWorkloadOfPod(workloads, name)?.workload
  if (owner) return workloads.filter(workload => workload.name === owner.name)
  const service = cluster.servicesIn(namespace).find(candidate => candidate.name === name)
  return workloads.filter(workload => service && selectsWorkload(service, workload))
}
