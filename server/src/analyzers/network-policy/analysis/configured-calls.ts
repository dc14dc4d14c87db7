/**
 * Infers calls between workloads from the Service addresses in their settings (env, command, args and ConfigMaps),
 * regardless of policies.
 */
import { memoize } from '../../../base/memoize.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { readPodSettings, type Setting } from '../../../cluster/read-settings.ts'
import type { Service, ServicePort, Workload } from '../../../cluster/workload.ts'
import { isFinalObject } from '../../../objects/object.ts'
import { lookupInCluster } from '../evaluate/lookup.ts'
import type { NeededPort } from '../evaluate/port-set.ts'
import { createEmptySelector } from '../model/model.ts'
import { findAddressesInText } from './find-addresses.ts'
import { targetPortNumber } from './route-targets.ts'

/** A setting of `client` has the address of `service`. */
export interface ConfiguredCall {
  client: Workload
  setting: Setting
  service: Service
  /** undefined: the address does not lead to one of its ports. */
  servicePort: ServicePort | undefined
}

/**
 * Finds the addresses of Services in the settings of all workloads, such as DB_HOST=db:5432. Use with `cluster.memo`.
 */
export function listConfiguredCalls({ services, workloads, findConfigMap }: ManifestIndex): ConfiguredCall[] {
  if (services.length === 0) return []
  const serviceNames = new Set(services.map(({ name }) => name))
  const servicesByTitle = new Map(services.map(service => [`${service.namespace}/${service.name}`, service]))
  const findAddresses = memoize((text: string) => findAddressesInText(text, serviceNames))
  return workloads.flatMap(client =>
    readPodSettings(client, name => findConfigMap(client.namespace, name)).flatMap(setting =>
      (isWebPage(setting) ? [] : findAddresses(setting.text)).flatMap(address => {
        const service = servicesByTitle.get(`${address.namespace ?? client.namespace}/${address.service}`)
        return service ? { client, setting, service, servicePort: findServicePort(service, address.port) } : []
      }),
    ),
  )
}

/** A pod only serves such a file. An address in it is for the reader, or for the reader's browser. */
const isWebPage = ({ name, text }: Setting): boolean =>
  /\.x?html?$/i.test(name) || /^\s*<(?:!doctype html|html)\b/i.test(text)

/** Finds the port that an address leads to. If two protocols have its number, TCP is meant. */
function findServicePort({ ports }: Service, number: number | undefined): ServicePort | undefined {
  if (number === undefined) return ports.length === 1 ? ports[0] : undefined
  const numberedPorts = ports.filter(({ port }) => port === number)
  return numberedPorts.find(({ protocol }) => protocol === 'TCP') ?? numberedPorts[0]
}

/** Lists one connection for each workload to which the Service forwards the call. */
export function listConnectionsOfCall(
  { client, service, servicePort }: ConfiguredCall,
  cluster: ManifestIndex,
): WantedConnection[] {
  if (!servicePort) return []
  return listServiceWorkloads(service, cluster).flatMap(to => {
    const port = targetPortNumber(servicePort, to)
    return port ? { from: client, to, service, port: { protocol: servicePort.protocol, port } as NeededPort } : []
  })
}

/** Lists the workloads whose pods a Service certainly selects. */
export function listServiceWorkloads(service: Service, cluster: ManifestIndex): readonly Workload[] {
  const { selector, namespace, incomplete, object } = service
  if (incomplete || selector.size === 0 || !isFinalObject(object)) return []
  return cluster.memo(lookupInCluster).workloads(namespace, { ...createEmptySelector([]), matchLabels: selector })
}

/** A connection that the files ask for. */
export interface WantedConnection {
  from: Workload
  to: Workload
  /** The port of the pods. */
  port: NeededPort
  /** It selects the pods of `to`. */
  service: Service
}
