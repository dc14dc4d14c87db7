import type { HostPlace } from '../../contract/host-place.ts'

const AUDIT_POLICY = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy' }

/**
 * Paths at which other tools embed an audit policy. A policy there is detected even if its apiVersion or kind is
 * missing or misspelled.
 */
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

/** Paths of strings that contain only a policy's list of rules, as in kubespray. */
export const ruleLists: readonly HostPlace[] = [{ path: ['audit_policy_custom_rules'], implied: AUDIT_POLICY }]

/** Paths at which those tools specify the cluster's Kubernetes version, directly or as an image tag. */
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

/** The substring that identifies an audit policy embedded in a string. */
export const embeddedPolicyText = 'audit.k8s.io/'
