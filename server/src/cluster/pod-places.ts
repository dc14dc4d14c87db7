/** Kinds with a pod or a pod template: their API groups, and where it is. */
export const POD_PLACES: Readonly<Record<string, { groups: readonly string[]; path: readonly string[] }>> = {
  Pod: { groups: [''], path: [] },
  ReplicationController: { groups: [''], path: ['spec', 'template'] },
  Deployment: { groups: ['apps', 'extensions'], path: ['spec', 'template'] },
  ReplicaSet: { groups: ['apps', 'extensions'], path: ['spec', 'template'] },
  DaemonSet: { groups: ['apps', 'extensions'], path: ['spec', 'template'] },
  StatefulSet: { groups: ['apps'], path: ['spec', 'template'] },
  Job: { groups: ['batch'], path: ['spec', 'template'] },
  CronJob: { groups: ['batch'], path: ['spec', 'jobTemplate', 'spec', 'template'] },
}

const WORDS = [
  ...Object.keys(POD_PLACES),
  'Namespace',
  'Service',
  'PersistentVolume',
  'StorageClass',
  'HTTPRoute',
  'GRPCRoute',
  'TLSRoute',
  'TCPRoute',
  'WebhookConfiguration',
  'monitoring.coreos.com',
  'RoleBinding',
  'authorization.openshift.io/v1',
  'serviceaccounts/token',
  'kubeVersion',
  'dependencies:',
  'cilium.io',
  'projectcalico.org',
  'crd.antrea.io',
  'policy.networking.k8s.io',
  'CustomResourceDefinition',
]
/** The word "Ingress" alone appears in most policies. */
const INGRESS = /kind['"]?[ \t]*:[ \t]*['"]?Ingress/

/** false if no object in the text can be part of a cluster (cluster.ts): a quick search for words. */
export const mayHoldParts = (text: string): boolean => WORDS.some(word => text.includes(word)) || INGRESS.test(text)

const WORKLOAD = new RegExp(`kind['"]?[ \\t]*:[ \\t]*['"]?(?:${Object.keys(POD_PLACES).join('|')})(?:List)?\\b`)

export const mayHoldWorkloads = (text: string): boolean => WORKLOAD.test(text)
