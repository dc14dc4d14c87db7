import { withNameLabel } from '../../../cluster/read-namespace.ts'
import type { ContainerPort } from '../../../cluster/workload.ts'
import type { Labels } from '../../../objects/selectors.ts'
import { createPodEndpoint, type PodEndpoint } from './endpoint.ts'

/** Labels of the cluster DNS pods in kubeadm, k3s, managed clusters and the CoreDNS chart. */
export const DNS_LABELS: Labels = new Map([
  ['k8s-app', 'kube-dns'],
  ['app.kubernetes.io/name', 'coredns'],
])

/** Kubernetes names the Service of the cluster DNS kube-dns, and its Deployment coredns. */
export const isClusterDnsName = (namespace: string, name: string): boolean =>
  namespace === 'kube-system' && (name === 'kube-dns' || name === 'coredns')

export const dnsContainerPorts = (number: number): ContainerPort[] => [
  { path: [], name: 'dns', port: number, protocol: 'UDP' },
  { path: [], name: 'dns-tcp', port: number, protocol: 'TCP' },
]

/** The cluster DNS if it is not in the files, with the labels of common installations. */
export const DNS_POD: PodEndpoint = {
  ...createPodEndpoint({
    namespace: 'kube-system',
    namespaceLabels: withNameLabel('kube-system'),
    labels: DNS_LABELS,
    ports: dnsContainerPorts(53),
  }),
  title: 'cluster DNS',
  requestName: 'kube-system/kube-dns',
}
