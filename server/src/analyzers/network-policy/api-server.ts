/**
 * The way from a pod to kube-apiserver, for `check`, `explain` and `allow`. A client dials port 443 of the cluster IP of the
 * Service "kubernetes". Policies see the connection after that is translated to the address and the port of kube-apiserver.
 */
import type { ManifestCluster } from '../../cluster/cluster.ts'
import type { Service } from '../../cluster/workload.ts'
import type { AddressEndpoint, Endpoint } from './evaluate/endpoint.ts'
import type { IPBlock, NetworkPolicyRule } from './model.ts'

/** It has the address of a node or of a machine outside the cluster, also if it runs as a pod of kube-system. */
export const API_SERVER: AddressEndpoint = {
  type: 'address',
  title: 'kube-apiserver',
  requestName: 'kube-system/kube-apiserver',
  ip: undefined,
  unknown: true,
  isApiServer: true,
}

export const isApiServer = (end: Endpoint): boolean => end.type === 'address' && end.isApiServer === true

/** A request can name it like a pod of this namespace. */
export const API_SERVER_NAMESPACE = 'kube-system'

/** With Cilium, only this entity singles it out, because no range matches a node. */
export const API_SERVER_ENTITY = 'kube-apiserver'

export const isApiService = (namespace: string, name: string): boolean =>
  namespace === 'default' && name === 'kubernetes'

export const findApiService = ({ services }: ManifestCluster): Service | undefined =>
  services.find(({ namespace, name }) => isApiService(namespace, name))

/** Those of kubeadm, k3s, kubespray and OpenShift. The one of EKS is left out, because its network plugin does match it. */
const USUAL_CLUSTER_IPS = ['10.96.0.1', '10.43.0.1', '10.233.0.1', '172.30.0.1']

export const isUsualApiServiceIp = (address: string): boolean => USUAL_CLUSTER_IPS.includes(address)

/** Such a block was written for kube-apiserver, but does not match it. */
export const isOnlyApiServiceIp = ({ cidr }: IPBlock): boolean =>
  cidr.endsWith('/32') && isUsualApiServiceIp(cidr.slice(0, -'/32'.length))

type TcpPort = { protocol: 'TCP'; port: number }

const tcp = (port: number): TcpPort => ({ protocol: 'TCP', port })

const SERVICE_PORT = 443
const OWN_PORT = 6443

/** Unlike 443, this port shows that a rule was written for kube-apiserver. */
export const listsApiServerPort = ({ ports }: NetworkPolicyRule): boolean => ports.some(({ port }) => port === OWN_PORT)

/** kube-apiserver listens on 443 in managed clusters, and on 6443 in most others. */
const USUAL_PORTS = [SERVICE_PORT, OWN_PORT].map(tcp)

/** The ports of which policies see one. Only a file with the Service tells which. */
export function apiServerPorts(cluster: ManifestCluster): TcpPort[] {
  const targetPort = cluster.memo(findApiService)?.ports.find(({ port }) => port === SERVICE_PORT)?.targetPort
  return typeof targetPort === 'number' ? [tcp(targetPort)] : USUAL_PORTS
}

/** Some distributions use 8443. No edit opens it, but a rule for it can be a way to kube-apiserver. */
export const possibleApiServerPorts = (cluster: ManifestCluster): TcpPort[] => [...apiServerPorts(cluster), tcp(8443)]

/** Whether policies see one of `apiServerPorts` instead of the port that is dialed. */
export const dialsApiService = (to: Endpoint, { protocol, port }: { protocol: string; port: number }): boolean =>
  isApiServer(to) && protocol === 'TCP' && port === SERVICE_PORT
