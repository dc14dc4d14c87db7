import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { ANY_NAMESPACE } from '../../../cluster/read-caller.ts'
import type { Backend, Route, Service, ServicePort, Workload } from '../../../cluster/workload.ts'
import { isFinalObject } from '../../../objects/object.ts'
import { indexByLabels } from '../evaluate/selector-index.ts'
import type { CalledPort } from './admits-caller.ts'
import type { EvaluationContext } from './pod-policies.ts'

/** A port of a pod that an object in the files needs to be open. */
export interface RouteTarget {
  route: Route
  backend: Backend
  pod: Workload
  port: CalledPort
  /** The port of the Service in between, if there is one. */
  servicePort?: number
}

/**
 * Resolves the routes into a namespace (such as Ingresses and webhooks) to the pods and ports that they call. Empty if
 * a template or an unread source may add pods.
 */
export function listRouteTargets(namespace: string, { cluster, lookup }: EvaluationContext): RouteTarget[] {
  const backendsIn = (name: string) => cluster.memo(groupBackendsByNamespace).get(name) ?? []
  const routeBackends = [...backendsIn(namespace), ...backendsIn(ANY_NAMESPACE)]
  if (routeBackends.length === 0 || lookup.hasIncomplete(namespace)) return []
  const services = cluster
    .servicesIn(namespace)
    .filter(service => !service.incomplete && isFinalObject(service.object) && service.selector.size > 0)
  const servicesByName = Map.groupBy(services, ({ name }) => name)
  const findServicesBySelector = indexByLabels(services, ({ metadata }) => metadata.labels)
  return routeBackends.flatMap(({ route, backend }) => {
    const targetsOf = (pods: readonly Workload[], portMapping: Forwarding): RouteTarget[] =>
      pods.flatMap(pod => {
        const number = targetPortNumber(portMapping, pod)
        return number
          ? [{ route, backend, pod, port: { protocol: portMapping.protocol, number }, servicePort: portMapping.port }]
          : []
      })
    // This backend selects pods directly, so there is no Service port (0).
    if (backend.pods)
      return targetsOf(lookup.workloads(namespace, backend.pods), {
        port: 0,
        targetPort: backend.port,
        protocol: 'TCP',
      })
    const backendServices = backend.services
      ? findServicesBySelector(backend.services)
      : (servicesByName.get(backend.service) ?? [])
    return backendServices.flatMap(service => {
      const selector = { path: [], matchLabels: service.selector, matchExpressions: [], incomplete: false }
      const pods = lookup.workloads(namespace, selector)
      if (backend.targetPort !== undefined)
        return service.ports
          .flatMap(servicePort => targetsOf(pods, servicePort))
          .filter(({ port }) => port.protocol === 'TCP' && port.number === backend.targetPort)
      return (route.caller === 'outside' ? service.ports : portsOf(service, backend)).flatMap(servicePort =>
        targetsOf(pods, servicePort),
      )
    })
  })
}

/**
 * Groups the backends of all routes and exposed Services by namespace. Skips routes without a Gateway, which receive no
 * requests. A NodePort Service that a controller routes to does not count as exposed, because some controllers require
 * that type.
 */
function groupBackendsByNamespace({ routes, services }: ManifestIndex) {
  const routedServiceKeys = new Set(
    routes
      .flatMap(route => (route.caller === 'controller' ? route.backends : []))
      .map(backend => `${backend.namespace}/${backend.service}`),
  )
  const exposedServices = services.filter(
    ({ type, namespace, name }) =>
      type === 'LoadBalancer' || (type === 'NodePort' && !routedServiceKeys.has(`${namespace}/${name}`)),
  )
  return Map.groupBy(
    [...routes, ...exposedServices.map(routeFromOutside)]
      .filter(({ incomplete, gateways, object }) => !incomplete && !object.document.template && gateways?.length !== 0)
      .flatMap(route => route.backends.map(backend => ({ route, backend }))),
    ({ backend }) => backend.namespace,
  )
}

function routeFromOutside({ object, type, name, namespace, incomplete }: Service): Route {
  const backends = [{ path: [...object.path, 'spec', 'type'], namespace, service: name, port: undefined }]
  return { object, kind: type, name, namespace, incomplete, caller: 'outside', gateways: undefined, backends }
}

/** kube-apiserver rejects a backend without a port, unless the Service has only one. */
function portsOf({ ports }: Service, { port }: Backend): ServicePort[] {
  if (port === undefined) return ports.length === 1 ? ports : []
  const matchingPort = ports.find(servicePort =>
    typeof port === 'number' ? servicePort.port === port : servicePort.name === port,
  )
  return matchingPort ? [matchingPort] : []
}

type Forwarding = Pick<ServicePort, 'port' | 'targetPort' | 'protocol'>

/** undefined: the pod has no port with this name. */
export function targetPortNumber({ port, targetPort, protocol }: Forwarding, { ports }: Workload): number | undefined {
  if (typeof targetPort !== 'string' || targetPort === '') return Number(targetPort || port)
  return ports.find(containerPort => containerPort.name === targetPort && containerPort.protocol === protocol)?.port
}
