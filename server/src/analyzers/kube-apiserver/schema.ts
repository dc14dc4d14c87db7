import { anyStruct } from '../../objects/schema-terms.ts'

/** Only what concerns auditing is checked, and kubeadm and the kubelet know the other fields. */
export const apiServerSchema = anyStruct('A kube-apiserver: a static pod, or a ClusterConfiguration of kubeadm.')
