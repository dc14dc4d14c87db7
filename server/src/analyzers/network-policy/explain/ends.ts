import type { ContainerPort, Workload } from '../../../cluster/workload.ts'
import type { IpAddress } from '../../../kubernetes/ip.ts'
import type { Labels } from '../../../objects/selectors.ts'
import type { Labeled } from './evaluate-selector.ts'

/** An end of a connection with everything that is known about it. */
export type Endpoint = PodEndpoint | AddressEndpoint

export interface PodEndpoint extends Labeled {
  type: 'pod'
  /** "shop/web", "shop/(app=web)". */
  title: string
  namespace: string
  namespaceLabels: Labels
  /** A template may add labels to its namespace. */
  isNamespaceIncomplete?: boolean
  ports: readonly ContainerPort[]
  /** False if its ports are unknown. */
  portsKnown: boolean
  /**
   * The request names the port of a Service, and no file shows which one this is on the pods: the name of their port, or
   * "" if that is also unknown.
   */
  targetPort?: string
  podIPs: readonly IpAddress[]
  /** If the request names the address of a Service, whose pods these are. */
  serviceIPs: readonly IpAddress[]
  hostIPs: readonly IpAddress[]
  hostNetwork: boolean
  /** The pod with this name, not another replica. */
  podName: string | undefined
  workload: Workload | undefined
}

export interface AddressEndpoint {
  type: 'address'
  title: string
  /** undefined: the text is not an address. */
  ip: IpAddress | undefined
  /** It is an address, but no file shows which one. */
  unknown?: boolean
}
