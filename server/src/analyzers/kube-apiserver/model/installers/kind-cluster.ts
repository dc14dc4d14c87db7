import type { KubernetesObject } from '../../../../objects/object.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { ApiServer } from '../model.ts'
import { isWithinFolder } from '../review.ts'
import { variablesToPlaceholders } from '../variables.ts'
import { appendToList } from './appended.ts'

/**
 * If the object is a kubeadm patch in a kind cluster configuration, adds the control plane nodes' extraMounts to the
 * server. Marks the server as incomplete if other patches may change it.
 */
export function withKindClusterSettings(server: ApiServer, { outer, outerPath }: KubernetesObject): ApiServer {
  const cluster = createReader(outer.root, [])
  if (!outerPath.includes('kubeadmConfigPatches') || !cluster.text('apiVersion').startsWith('kind.x-k8s.io/'))
    return server
  const nodes = cluster
    .items('nodes')
    .filter(({ index }) => outerPath[0] !== 'nodes' || outerPath[1] === index)
    .map(({ node, path }) => createReader(node, path))
    .filter(node => node.text('role') !== 'worker')
  const nodeFiles = nodes
    .flatMap(node => node.items('extraMounts'))
    .map(mount => createReader(mount.node, mount.path))
    .map(mount => ({
      containerPath: variablesToPlaceholders(mount.text('containerPath')),
      hostPath: mount.text('hostPath'),
    }))
  const owners = [cluster, ...nodes]
  const patches = owners
    .flatMap(owner => owner.texts('kubeadmConfigPatches'))
    .filter(text => text.includes('apiServer:'))
  const incomplete =
    server.incomplete ||
    patches.length > 1 ||
    owners.some(owner => owner.given('kubeadmConfigPatchesJSON6902') || owner.incomplete()) ||
    nodeFiles.some(({ containerPath }) => hasPlaceholder(containerPath))
  const addNodeFile = (path: string) => {
    if (nodeFiles.some(({ containerPath }) => isWithinFolder(path, containerPath))) return []
    const extraMounts = [{ hostPath: `.${path.slice(path.lastIndexOf('/'))}`, containerPath: path, readOnly: true }]
    if (nodes.length === 0) return appendToList(cluster, 'nodes', [{ role: 'control-plane', extraMounts }])
    return nodes.flatMap(node => appendToList(node, 'extraMounts', extraMounts))
  }
  return nodes.length === 0 && outerPath[0] === 'nodes' ? server : { ...server, nodeFiles, addNodeFile, incomplete }
}
