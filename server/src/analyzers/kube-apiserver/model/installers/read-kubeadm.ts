import { createReader, type StructReader } from '../../../../objects/struct-reader.ts'
import type { Change } from '../../../../yaml/change.ts'
import { deref } from '../../../../yaml/fields.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import type { Path } from '../../../../yaml/path.ts'
import type { MappingNode } from '../../../../yaml/tree.ts'
import type { ApiServer, Mount, NewMount, ServerParts } from '../model.ts'
import { appendToList, insertIntoMapping, withUniqueMountNames } from './appended.ts'
import { sourceOfHostPath } from './host-path.ts'
import { readExtraArgs } from './read-extra-args.ts'

/**
 * Reads the kube-apiserver of a kubeadm ClusterConfiguration. `prefersList` selects the format of extraArgs if neither
 * the apiVersion nor existing arguments determine it.
 */
export function readKubeadmApiServer(
  root: MappingNode,
  path: Path,
  apiVersion: string | undefined,
  prefersList: boolean,
): ApiServer {
  const cluster = createReader(root, path)
  const server = cluster.struct('apiServer') ?? createReader(undefined, [...path, 'apiServer'])
  const extraArgs = deref(nodeAt(root, ['apiServer', 'extraArgs']))
  const version = apiVersion?.split('/')[1]
  const isListByContent = server.given('extraArgs') ? extraArgs?.type === 'sequence' : prefersList
  const expectsList = version ? !/v1beta[123]$/.test(version) : isListByContent
  const parsedExtraArgs = readExtraArgs(extraArgs, [...server.path, 'extraArgs'], expectsList)
  const builtInFolders = { 'k8s-certs': cluster.text('certificatesDir') || '/etc/kubernetes/pki', ...CERTIFICATES }
  const mounts = new Map(
    Object.entries(builtInFolders).map(([name, folder]) => [name, createBuiltInMount(folder, server.path)]),
  )
  const volumes = server.items('extraVolumes').map(({ node, path }) => createReader(node, path))
  // kubeadm silently keeps only the last volume with a name.
  for (const [i, volume] of volumes.entries()) mounts.set(volume.text('name') || `#${i}`, readVolume(volume))
  return {
    ...parsedExtraArgs,
    mounts: [...mounts.values()],
    workingDir: '/',
    incomplete: parsedExtraArgs.incomplete || [cluster, server, ...volumes].some(reader => reader.incomplete()),
    path: server.given('extraArgs') ? [...server.path, 'extraArgs'] : server.path,
    add: parts => addToKubeadm(cluster, server, expectsList, parts),
  }
}

/** Folders that kubeadm mounts itself (cmd/kubeadm/app/phases/controlplane/volumes.go). */
const CERTIFICATES = {
  'ca-certs': '/etc/ssl/certs',
  'etc-pki-ca-trust': '/etc/pki/ca-trust',
  'etc-pki-tls-certs': '/etc/pki/tls/certs',
  'etc-ca-certificates': '/etc/ca-certificates',
  'usr-local-share-ca-certificates': '/usr/local/share/ca-certificates',
  'usr-share-ca-certificates': '/usr/share/ca-certificates',
}

export const createBuiltInMount = (mountPath: string, path: Path): Mount => ({
  mountPath,
  readOnly: true,
  source: 'folder',
  hostPath: mountPath,
  path,
  isOwn: true,
  replace: () => [],
  remove: () => [],
})

const readVolume = (volume: StructReader): Mount => ({
  mountPath: volume.text('mountPath'),
  readOnly: volume.bool('readOnly') ?? false,
  source: sourceOfHostPath(volume.text('pathType')),
  hostPath: volume.text('hostPath'),
  path: volume.path,
  replace: mount => [{ op: 'set', path: volume.path, value: toVolume({ ...mount, name: volume.text('name') }) }],
  remove: () => [{ op: 'remove', path: volume.path }],
})

const toVolume = ({ name, path, type, readOnly }: NewMount) => ({
  name,
  hostPath: path,
  mountPath: path,
  ...(readOnly && { readOnly }),
  pathType: type,
})

/**
 * Returns the changes that add flags and mounts to a kubeadm ClusterConfiguration. `asList` writes extraArgs as a list
 * of names and values (v1beta4) instead of a mapping.
 */
function addToKubeadm(cluster: StructReader, server: StructReader, asList: boolean, parts: ServerParts): Change[] {
  const argumentList = Object.entries(parts.arguments).map(([name, value]) => ({ name, value }))
  const volumes = withUniqueMountNames(parts.mounts, server, 'extraVolumes').map(toVolume)
  if (!cluster.given('apiServer')) {
    const extraArgs = asList ? argumentList : parts.arguments
    return [{ op: 'insert', path: cluster.path, key: 'apiServer', value: { extraArgs, extraVolumes: volumes } }]
  }
  const argumentChanges = asList
    ? appendToList(server, 'extraArgs', argumentList)
    : insertIntoMapping(server, 'extraArgs', parts.arguments)
  return [...argumentChanges, ...appendToList(server, 'extraVolumes', volumes)]
}
