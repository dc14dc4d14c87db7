/** Lists the changes that can change Istio's verdicts. They are not compared. */

import type { Doubt } from '../../../../api/doubt.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { listWorkloadsWithLabels } from '../../../../cluster/find-workload.ts'
import type { Service, Workload } from '../../../../cluster/workload.ts'
import { formatNamespacedName } from '../../../../objects/applied-to.ts'
import { type ObjectChanges, VERSIONS, type Versions } from '../../../../objects/changes.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import type { Labels } from '../../../../objects/selectors.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import { nodeToValue } from '../../../../yaml/value.ts'
import type { OmissionDraft } from '../../../contract/diff.ts'
import { createPodEndpoint, type PodEndpoint } from '../../evaluate/endpoint.ts'
import { describeMeshRole } from '../../evaluate/istio/check.ts'
import { findPodPolicies, WAYPOINT_LABEL } from '../../evaluate/istio/policies.ts'
import { endpointOfWorkload } from '../../explain/resolve-ends.ts'
import { listMeshFields, readMeshPolicy } from '../../model/istio/read.ts'

const NOT_EVALUATED: Doubt = { why: 'not-evaluated', about: "what this changes in Istio's mesh" }

export function listMeshChanges(clusters: Versions<ManifestIndex>, changes: ObjectChanges): OmissionDraft[] {
  const report = (subject: string, version: 'before' | 'after', object: KubernetesObject, path = object.path) => ({
    subject,
    ...NOT_EVALUATED,
    cause: changes.causes([{ version, object, path }])[0],
  })
  const policies = VERSIONS.flatMap(version =>
    clusters[version].meshPolicies
      .filter(object => {
        const counterpart = changes.counterpart(version, object)
        return !counterpart || (version === 'after' && serialize(object) !== serialize(counterpart))
      })
      .map(object => report(readMeshPolicy(object).title, version, object)),
  )
  const { before, after } = clusters
  if (after.meshPolicies.length === 0) return policies
  const isChanged = ({ object }: { object: KubernetesObject }) => changes.isChanged('after', object)
  const workloads = after.workloads.filter(isChanged).filter(workload => {
    const former = before.workloads.find(({ object }) => object === changes.counterpart('after', workload.object))
    return former && differInMesh(endpointOfWorkload(former, after), endpointOfWorkload(workload, after), after)
  })
  const namespaces = [...new Set([...before.namespaces.keys(), ...after.namespaces.keys()])].flatMap(name => {
    const version = after.namespaces.has(name) ? 'after' : 'before'
    const { object } = clusters[version].namespaces.get(name) ?? {}
    const [formerPod, pod] = [createAnyPod(name, before), createAnyPod(name, after)]
    const hasOtherRole =
      differInMesh(formerPod, pod, after) ||
      serializeWaypoint(formerPod.namespaceLabels) !== serializeWaypoint(pod.namespaceLabels)
    const hadPods = before.namespaces.has(name) || before.workloadsIn(name).length > 0
    const hasPods = after.namespaces.has(name) || after.workloadsIn(name).length > 0
    return object && hasOtherRole && hadPods && hasPods
      ? report(`the Istio labels of Namespace ${name}`, version, object)
      : []
  })
  const titleOf = ({ kind, namespace, name }: Workload) =>
    `the account or labels of ${kind} ${formatNamespacedName(namespace, name)}`
  const services = after.services.filter(isChanged).flatMap(service => {
    const former = before.services.find(({ object }) => object === changes.counterpart('after', service.object))
    const title = `Service ${formatNamespacedName(service.namespace, service.name)}`
    return former && leadsElsewhere(former, service, after) ? report(title, 'after', service.object) : []
  })
  return [
    ...policies,
    ...namespaces,
    ...services,
    ...workloads.map(workload => report(titleOf(workload), 'after', workload.object)),
  ]
}

/** Other labels and annotations decide nothing. */
const serialize = (object: KubernetesObject): string =>
  JSON.stringify([readMeshPolicy(object).action, nodeToValue(nodeAt(object.root, [...object.path, 'spec']))])

const createAnyPod = (namespace: string, cluster: ManifestIndex): PodEndpoint =>
  createPodEndpoint({ namespace, namespaceLabels: cluster.namespaceLabels(namespace), labels: new Map(), ports: [] })

function differInMesh(before: PodEndpoint, after: PodEndpoint, cluster: ManifestIndex): boolean {
  const namesAccounts = cluster.meshPolicies
    .flatMap(object => readMeshPolicy(object).rules.flatMap(listMeshFields))
    .some(({ attribute }) => attribute === 'source.principal' || attribute === 'source.serviceAccount')
  const [a, b] = [before, after].map(pod => {
    const { account, ...role } = describeMeshRole(pod, cluster)
    return JSON.stringify([role, namesAccounts && account])
  })
  return a !== b
}

const serializeWaypoint = (labels: Labels): string =>
  [...labels].filter(([key]) => key.startsWith(WAYPOINT_LABEL)).join()

/** Whether a Service has another waypoint, other pods or other ports, and policies apply to its pods. */
function leadsElsewhere(before: Service, after: Service, cluster: ManifestIndex): boolean {
  if (serializeWaypoint(before.metadata.labels) !== serializeWaypoint(after.metadata.labels)) return true
  const serializeTarget = ({ selector, ports }: Service) =>
    JSON.stringify([[...selector].sort(), ports.map(({ port, targetPort }) => [port, targetPort])])
  return (
    serializeTarget(before) !== serializeTarget(after) &&
    [before, after]
      .flatMap(({ namespace, selector }) => listWorkloadsWithLabels(cluster.workloadsIn(namespace), selector))
      .some(workload => findPodPolicies(endpointOfWorkload(workload, cluster), cluster))
  )
}
