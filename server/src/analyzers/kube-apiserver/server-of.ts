import type { KubernetesObject } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { embeddedKind } from './hosts.ts'
import { inKindCluster } from './kind-cluster.ts'
import type { ApiServer } from './model.ts'
import { readK3s, readKops } from './read-installers.ts'
import { readKubeadm } from './read-kubeadm.ts'
import { readPod } from './read-pod.ts'
import { withPlaceholders } from './variables.ts'

/** The kube-apiserver that an object starts. */
export function serverOf(object: KubernetesObject): ApiServer | undefined {
  const server = readServer(object)
  if (!server) return undefined
  const names = [
    ...server.mounts.map(mount => mount.mountPath),
    ...server.arguments.map(({ text }) => text.split('=')[0]),
  ]
  return hasPlaceholder(withPlaceholders(names.join(' '))) ? { ...server, incomplete: true } : server
}

function readServer(object: KubernetesObject): ApiServer | undefined {
  const { root, path, apiVersion, kind } = object
  if (kind === 'Pod' && apiVersion === 'v1') return readPod(root, path)
  if (kind === undefined && apiVersion === undefined) return readK3s(root, path)
  if (kind === 'Cluster' && apiVersion?.startsWith('kops.k8s.io/')) return readKops(root, path)
  const isKubeadm = kind === embeddedKind && (apiVersion === undefined || apiVersion.startsWith('kubeadm.k8s.io/'))
  if (!isKubeadm) return undefined
  const around = readerOf(object.document.root, []).text('apiVersion')
  return inKindCluster(readKubeadm(root, path, apiVersion, around === 'controlplane.cluster.x-k8s.io/v1beta2'), object)
}
