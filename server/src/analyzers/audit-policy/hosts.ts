import type { HostPlace } from '../host-place.ts'

const AUDIT_POLICY = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy' }

/** Objects with an embedded audit policy. Here it is found even if its header is missing or misspelled. */
export const hosts: readonly HostPlace[] = [
  // Talos machine configuration, and the separate document since Talos 1.15.
  { path: ['cluster', 'apiServer', 'auditPolicy'], implied: AUDIT_POLICY },
  { kind: 'KubeAuditPolicyConfig', path: ['configuration'], implied: AUDIT_POLICY },
  // RKE1 cluster.yml, alone, in Rancher's export of it and in Rancher's Cluster object. RKE requires the header.
  { path: ['services', 'kube-api', 'audit_log', 'configuration', 'policy'] },
  { path: ['rancher_kubernetes_engine_config', 'services', 'kube-api', 'audit_log', 'configuration', 'policy'] },
  { path: ['spec', 'rancherKubernetesEngineConfig', 'services', 'kubeApi', 'auditLog', 'configuration', 'policy'] },
  // k0rdent
  { kind: 'ClusterAuditPolicy', path: ['spec', 'policy'], implied: AUDIT_POLICY },
]

/** Strings that contain only the rules of an audit policy: the variable of kubespray. */
export const ruleLists: readonly HostPlace[] = [{ path: ['audit_policy_custom_rules'], implied: AUDIT_POLICY }]

/** Where objects with an audit policy name the Kubernetes version of their cluster, as a version or as an image. */
export const versionPlaces: readonly HostPlace[] = [
  // kops and Rancher, and the topology of Cluster API.
  { kind: 'Cluster', path: ['spec', 'kubernetesVersion'] },
  { kind: 'Cluster', path: ['spec', 'topology', 'version'] },
  { kind: 'KubeadmControlPlane', path: ['spec', 'version'] },
  { kind: 'RKE2ControlPlane', path: ['spec', 'version'] },
  // Talos
  { path: ['cluster', 'apiServer', 'image'] },
  { path: ['machine', 'kubelet', 'image'] },
  // RKE1
  { path: ['kubernetes_version'] },
  { path: ['rancher_kubernetes_engine_config', 'kubernetes_version'] },
  { kind: 'Cluster', path: ['spec', 'rancherKubernetesEngineConfig', 'kubernetesVersion'] },
  // kubespray
  { path: ['kube_version'] },
]

/** The content by which a string with an audit policy is recognized. */
export const embeddedPolicyText = 'audit.k8s.io/'
