import type { RequestPart } from '../../../analyzers/editing.ts'
import { analyzers } from '../../../analyzers/index.ts'
import { readPodStorage } from '../../../cluster/read-pod-storage.ts'
import type { ContainerPort, Workload } from '../../../cluster/workload.ts'
import { FILES_NAMESPACE, formatNamespacedName } from '../../../objects/applied-to.ts'
import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import type { Snapshot } from '../../../workspace/snapshot.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'

/** A workload or Service as the end of a connection: "shop/web", or "web" if its namespace is unknown. */
export const formatWorkloadEnd = ({ namespace, name }: Pick<Workload, 'namespace' | 'name'>): string =>
  formatNamespacedName(namespace, name)

/** Formats each port like "TCP 5432", skipping templated ports. */
export const formatContainerPorts = (ports: readonly Pick<ContainerPort, 'protocol' | 'port'>[]): string[] =>
  ports
    .filter(({ port, protocol }) => port > 0 && !hasPlaceholder(protocol))
    .map(({ protocol, port }) => `${protocol} ${port}`)

/** Returns the workload's namespace, or "default" if it is unknown, for requests that require a namespace. */
export const namespaceOrDefault = ({ namespace }: Workload): string =>
  namespace === FILES_NAMESPACE ? 'default' : namespace

/** The volumes that a CSI driver may mount, each with the request that asks about it. */
export const listMountRequests = (workload: Workload) =>
  readPodStorage(workload)
    .volumes.filter(({ source, name }) => source !== 'other' && !hasPlaceholder(name))
    .map(volume => ({
      volume,
      request: `mount ${namespaceOrDefault(workload)}/${workload.name} volume ${volume.name}`,
    }))

/** The users, groups or namespaces in the files. */
export function listRequestNames(snapshot: Snapshot, part: RequestPart, { deployed }: FeatureOptions): string[] {
  const named = analyzers.flatMap(analyzer =>
    analyzer.editing.requestNames(part, createCheckContext({ snapshot, deployed }, analyzer)),
  )
  if (part !== 'Namespace') return named
  const { namespaces, workloads } = (deployed?.cluster ?? snapshot.written)().manifests
  return [...namespaces.keys(), ...workloads.map(({ namespace }) => namespace), ...named]
}
