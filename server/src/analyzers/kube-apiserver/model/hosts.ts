import type { HostPlace } from '../../contract/host-place.ts'

/** The apiVersion has no version, because the format of extraArgs depends on the version of the enclosing object. */
const CLUSTER_CONFIGURATION = { apiVersion: 'kubeadm.k8s.io/', kind: 'ClusterConfiguration' }

/** Objects of Cluster API that contain a ClusterConfiguration of kubeadm. */
export const hosts: readonly HostPlace[] = [
  {
    kind: 'KubeadmControlPlane',
    path: ['spec', 'kubeadmConfigSpec', 'clusterConfiguration'],
    implied: CLUSTER_CONFIGURATION,
  },
  {
    kind: 'KubeadmControlPlaneTemplate',
    path: ['spec', 'template', 'spec', 'kubeadmConfigSpec', 'clusterConfiguration'],
    implied: CLUSTER_CONFIGURATION,
  },
]

/** Where a kube-apiserver names its own version. */
export const versionPlaces: readonly HostPlace[] = [
  { kind: 'Pod', path: ['spec', 'containers', 0, 'image'] },
  { kind: 'ClusterConfiguration', path: ['kubernetesVersion'] },
  // kind
  { kind: 'Cluster', path: ['nodes', 0, 'image'] },
]

/** The object kind in a kind cluster's kubeadmConfigPatches. These patches are strings and need no apiVersion. */
export const embeddedKind = 'ClusterConfiguration'
