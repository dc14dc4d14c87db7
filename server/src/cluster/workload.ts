import type { IpAddress } from '../kubernetes/ip.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { canDifferInStructure } from '../objects/object.ts'
import type { ObjectMeta } from '../objects/object-meta.ts'
import type { LabelSelector, Labels } from '../objects/selectors.ts'
import type { Path } from '../yaml/path.ts'

/** A Pod, or the pods of a Deployment or another workload. Paths start at the root of the object's document. */
export interface Workload {
  object: KubernetesObject
  /** "Pod", or the kind that creates the pods. */
  kind: string
  name: string
  /** "default" if unset. */
  namespace: string
  /** The metadata of the object. A workload's labels are not those of its pods. */
  metadata: ObjectMeta
  /** The pods' labels. */
  labels: Labels
  /** The path of the pods' metadata. */
  podPath: Path
  ports: ContainerPort[]
  hostNetwork: boolean
  /** A template fills in hostNetwork. */
  mayUseHostNetwork?: boolean
  /** status.podIPs and status.podIP, for Pods that were exported from a cluster. */
  podIPs: IpAddress[]
  /** status.hostIPs and status.hostIP. */
  hostIPs: IpAddress[]
  /** A template may change the pods' labels or ports, or a part is unreadable. */
  incomplete: boolean
}

export interface ContainerPort {
  path: Path
  /** "" if it has none. */
  name: string
  port: number
  /** TCP if unset. */
  protocol: string
}

export interface Namespace {
  object: KubernetesObject
  name: string
  /** With kubernetes.io/metadata.name, which the API server sets. */
  labels: Labels
  path: Path
  incomplete: boolean
}

export interface Service {
  object: KubernetesObject
  name: string
  namespace: string
  metadata: ObjectMeta
  /** "LoadBalancer", "NodePort" …; "" if unset. */
  type: string
  /** For the type ExternalName: the DNS name that the Service is an alias for, without a final dot. Otherwise "". */
  externalName: string
  /** It has no cluster IP, so its clients connect to the pods directly, and no port is translated. */
  isHeadless: boolean
  /** Whether traffic from outside the cluster can arrive with a node's address as its source. */
  mayReplaceSource: boolean
  /** If it is empty, the Service does not select pods. */
  selector: Labels
  ports: ServicePort[]
  clusterIPs: IpAddress[]
  /** All addresses that lead to its pods, also those of a load balancer. */
  addresses: IpAddress[]
  incomplete: boolean
}

export interface ServicePort {
  path: Path
  name: string
  port: number
  /** The pod's port, by number or name; undefined: the same number. */
  targetPort: number | string | undefined
  nodePort?: number | undefined
  protocol: string
}

/** Who opens the connections of a route. */
export type Caller = 'controller' | 'outside' | 'apiServer' | 'prometheus'

/** An object that needs connections to pods: an Ingress, a Gateway API or OpenShift route, a webhook, a monitor or an exposed Service. */
export interface Route {
  caller: Caller
  object: KubernetesObject
  /** "Ingress", "HTTPRoute" … */
  kind: string
  name: string
  namespace: string
  /** The namespaces of its Gateways; empty if there are none. undefined: not a Gateway API route. */
  gateways: readonly string[] | undefined
  backends: Backend[]
  /** It is an Ingress or a Gateway of the class cilium, whose proxy is not a pod. */
  isOfCilium?: boolean
  incomplete: boolean
}

/** A Service that a route sends to. */
export interface Backend {
  path: Path
  namespace: string
  service: string
  /** Monitors select Services or pods, instead of naming a Service. */
  services?: LabelSelector
  pods?: LabelSelector
  /** The port of the Service, by number or name; undefined if unset. */
  port: number | string | undefined
  /** The port of the pods, instead of `port`. Only an OpenShift Route has it. */
  targetPort?: number
}

export const selectsWorkload = ({ namespace, selector }: Service, workload: Workload): boolean =>
  namespace === workload.namespace &&
  selector.size > 0 &&
  [...selector].every(([key, value]) => workload.labels.get(key) === value)

/** Whether the files show all that policies see of a workload: its namespace, labels and ports, and that it is in the pod network. */
export const isKnownToPolicies = ({ object, incomplete, hostNetwork, mayUseHostNetwork }: Workload): boolean =>
  !incomplete && !hostNetwork && !mayUseHostNetwork && !canDifferInStructure(object)
