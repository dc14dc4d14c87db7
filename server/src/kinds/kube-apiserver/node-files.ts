import type { KubernetesObject } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import type { ApiServer } from './model.ts'

/** What `extraMounts` adds to the nodes of a kind cluster, if the object is one of its patches. */
export function nodeFilesOf({ outer, outerPath }: KubernetesObject): Pick<ApiServer, 'nodeFiles'> {
  if (!outerPath.includes('kubeadmConfigPatches')) return {}
  const cluster = readerOf(outer.root, [])
  const nodes = cluster.items('nodes').filter(({ index }) => outerPath[0] !== 'nodes' || outerPath[1] === index)
  const mounts = nodes.map(({ node, path }) => {
    const reader = readerOf(node, path)
    return reader
      .items('extraMounts')
      .map(mount => readerOf(mount.node, mount.path))
      .map(mount => ({ containerPath: mount.text('containerPath'), hostPath: mount.text('hostPath') }))
  })
  return cluster.text('apiVersion').startsWith('kind.x-k8s.io/') ? { nodeFiles: mounts.flat() } : {}
}
