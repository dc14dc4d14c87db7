import type { KubernetesObject } from '../../../objects/object.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { embeddedKind } from './hosts.ts'
import { withKindClusterSettings } from './installers/kind-cluster.ts'
import { readK3sApiServer, readKopsApiServer } from './installers/read-installers.ts'
import { readKubeadmApiServer } from './installers/read-kubeadm.ts'
import { readStaticPodApiServer } from './installers/read-pod.ts'
import type { ApiServer } from './model.ts'
import { variablesToPlaceholders } from './variables.ts'

/** The kube-apiserver that an object starts. */
export function readApiServer(object: KubernetesObject): ApiServer | undefined {
  const server = readServer(object)
  if (!server) return undefined
  const names = [
    ...server.mounts.map(mount => mount.mountPath),
    ...server.arguments.map(({ text }) => text.split('=')[0]),
  ]
  const isUnknown = server.incomplete || hasPlaceholder(variablesToPlaceholders(names.join(' ')))
  const pathlessMounts = server.mounts.filter(({ mountPath }) => mountPath === '')
  return {
    ...server,
    mounts: server.mounts.filter(({ mountPath }) => mountPath !== ''),
    // A template or a patch may add the path.
    pathlessMounts: isUnknown ? [] : pathlessMounts,
    // The missing path may be the one that a flag needs, and one error is enough.
    incomplete: isUnknown || pathlessMounts.length > 0,
  }
}

/** Reads kube-apiserver's settings from a static pod, or from a k3s, kOps or kubeadm configuration. */
function readServer(object: KubernetesObject): ApiServer | undefined {
  const { root, path, apiVersion, kind } = object
  if (kind === 'Pod' && apiVersion === 'v1') return readStaticPodApiServer(root, path)
  if (kind === undefined && apiVersion === undefined) return readK3sApiServer(root, path)
  if (kind === 'Cluster' && apiVersion?.startsWith('kops.k8s.io/')) return readKopsApiServer(root, path)
  const isKubeadm = kind === embeddedKind && (apiVersion === undefined || apiVersion.startsWith('kubeadm.k8s.io/'))
  if (!isKubeadm) return undefined
  // Cluster API embeds the kubeadm configuration. Its v1beta2 expects extraArgs as a list.
  const enclosingApiVersion = createReader(object.document.root, []).text('apiVersion')
  return withKindClusterSettings(
    readKubeadmApiServer(root, path, apiVersion, enclosingApiVersion === 'controlplane.cluster.x-k8s.io/v1beta2'),
    object,
  )
}
