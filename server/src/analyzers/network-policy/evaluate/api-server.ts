/**
 * Models connections from a pod to kube-apiserver, for `check`, `explain` and `allow`. A client connects to port 443 of
 * the cluster IP of the Service "kubernetes". Policies see the connection after it is translated to kube-apiserver's
 * own address and port.
 */
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { Service } from '../../../cluster/workload.ts'
import { isApiService } from '../../../kubernetes/names.ts'
import type { IPBlock, NetworkPolicyRule } from '../model/model.ts'
import type { AddressEndpoint, Endpoint } from './endpoint.ts'

/** Modeled as an address: kube-apiserver is assumed to have the IP of a node, even if it runs as a pod in kube-system. */
export const API_SERVER: AddressEndpoint = {
  type: 'address',
  title: 'kube-apiserver',
  requestName: 'kube-system/kube-apiserver',
  ip: undefined,
  unknown: true,
  isNode: true,
  isApiServer: true,
}

/** For lint rules. An answer can state an assumption, but a warning must also hold if a provider runs kube-apiserver. */
export const API_SERVER_ANYWHERE: AddressEndpoint = { ...API_SERVER, isNode: false }

export const isApiServer = (end: Endpoint): boolean => end.type === 'address' && end.isApiServer === true

/** A request can name kube-apiserver as if it were a pod in this namespace. */
export const API_SERVER_NAMESPACE = 'kube-system'

/** With Cilium, only this entity singles out kube-apiserver, because CIDRs do not match nodes. */
export const API_SERVER_ENTITY = 'kube-apiserver'

export const findApiService = ({ services }: ManifestIndex): Service | undefined =>
  services.find(({ namespace, name }) => isApiService(namespace, name))

/**
 * The cluster IP of the Service "kubernetes" in kubeadm, k3s, kubespray and OpenShift. EKS is omitted, because its
 * network plugin does match the cluster IP.
 */
const USUAL_CLUSTER_IPS = ['10.96.0.1', '10.43.0.1', '10.233.0.1', '172.30.0.1']

export const isUsualApiServiceIp = (address: string): boolean => USUAL_CLUSTER_IPS.includes(address)

/**
 * Checks whether an ipBlock is exactly that cluster IP. Such a block is intended for kube-apiserver, but does not match
 * it.
 */
export const isOnlyApiServiceIp = ({ cidr }: IPBlock): boolean =>
  cidr.endsWith('/32') && isUsualApiServiceIp(cidr.slice(0, -'/32'.length))

type TcpPort = { protocol: 'TCP'; port: number }

const tcp = (port: number): TcpPort => ({ protocol: 'TCP', port })

const SERVICE_PORT = 443

/** The only port of the Service "kubernetes". */
export const API_SERVICE_PORT = tcp(SERVICE_PORT)

const OWN_PORT = 6443

/** Checks whether a rule lists port 6443, which, unlike 443, shows that the rule is intended for kube-apiserver. */
export const listsApiServerPort = ({ ports }: NetworkPolicyRule): boolean => ports.some(({ port }) => port === OWN_PORT)

/** kube-apiserver listens on 443 in managed clusters, and on 6443 in most others. */
const USUAL_PORTS = [SERVICE_PORT, OWN_PORT].map(tcp)

/**
 * Returns the ports that kube-apiserver may listen on: the targetPort of the Service "kubernetes" if a file has it,
 * otherwise 443 and 6443.
 */
export function apiServerPorts(cluster: ManifestIndex): TcpPort[] {
  const targetPort = cluster.memo(findApiService)?.ports.find(({ port }) => port === SERVICE_PORT)?.targetPort
  return typeof targetPort === 'number' ? [tcp(targetPort)] : USUAL_PORTS
}

/**
 * Adds 8443, which some distributions use. Edits never open that port, but an existing rule for it may allow
 * kube-apiserver.
 */
export const possibleApiServerPorts = (cluster: ManifestIndex): TcpPort[] => [...apiServerPorts(cluster), tcp(8443)]

/** Whether policies see one of `apiServerPorts` instead of the port that is dialed. */
export const dialsApiService = (to: Endpoint, { protocol, port }: { protocol: string; port: number }): boolean =>
  isApiServer(to) && protocol === 'TCP' && port === SERVICE_PORT
