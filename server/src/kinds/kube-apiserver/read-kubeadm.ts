import { readerOf, type StructReader } from '../../objects/struct-reader.ts'
import type { Change } from '../../yaml/change.ts'
import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import type { Path } from '../../yaml/path.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { appended, inserted, withFreeNames } from './appended.ts'
import { sourceOfHostPath } from './host-path.ts'
import type { ApiServer, Argument, Mount, NewMount, ServerParts } from './model.ts'

/** The kube-apiserver that kubeadm starts for a ClusterConfiguration. */
export function readKubeadm(root: MappingNode, path: Path, apiVersion: string | undefined): ApiServer {
  const cluster = readerOf(root, path)
  const server = cluster.struct('apiServer') ?? readerOf(undefined, [...path, 'apiServer'])
  const { words, misread, asList } = readArguments(deref(fieldOf(root, 'apiServer')?.value), server.path, apiVersion)
  const mounts = server.items('extraVolumes').map(({ node, path }) => readVolume(readerOf(node, path)))
  const certificates = cluster.text('certificatesDir') || '/etc/kubernetes/pki'
  return {
    arguments: words,
    misread,
    mounts: [...[certificates, ...CERTIFICATES].map(mountPath => ownMount(mountPath, server.path)), ...mounts],
    partial: cluster.partial() || server.partial(),
    path: server.given('extraArgs') ? [...server.path, 'extraArgs'] : server.path,
    add: parts => addToKubeadm(cluster, server, asList, parts),
  }
}

/** Folders that kubeadm mounts itself (cmd/kubeadm/app/phases/controlplane/volumes.go). */
const CERTIFICATES = [
  '/etc/ssl/certs',
  '/etc/pki/ca-trust',
  '/etc/pki/tls/certs',
  '/etc/ca-certificates',
  '/usr/local/share/ca-certificates',
  '/usr/share/ca-certificates',
]

const ownMount = (mountPath: string, path: Path): Mount => ({
  mountPath,
  readOnly: true,
  source: 'folder',
  hostPath: mountPath,
  path,
  isOwn: true,
  replace: () => [],
})

interface KubeadmArguments extends Pick<ApiServer, 'misread'> {
  words: readonly Argument[]
  /** A list of names and values since v1beta4, before that a mapping. */
  asList: boolean
}

/** Reads both forms, whatever the version, so that only the form is reported if it is the wrong one. */
function readArguments(server: ReturnType<typeof deref>, path: Path, apiVersion = ''): KubeadmArguments {
  const all = server?.type === 'mapping' ? deref(fieldOf(server, 'extraArgs')?.value) : undefined
  // Without a version, the object around it determines the form.
  const asList =
    apiVersion.endsWith('/') || apiVersion === '' ? all?.type === 'sequence' : !/v1beta[123]$/.test(apiVersion)
  const own = [...path, 'extraArgs']
  if (all?.type === 'sequence') {
    const words = all.items.map(({ value }, i): Argument => {
      const argument = readerOf(value, [...own, i])
      return {
        text: `--${argument.text('name')}=${argument.text('value')}`,
        path: argument.path,
        withValue: setterOf([...argument.path, 'value']),
      }
    })
    return { words, misread: asList ? [] : [{ path: own, wanted: 'mapping' }], asList }
  }
  if (all?.type !== 'mapping') return { words: [], misread: [], asList }
  const entries = fieldsOf(all).all.map(({ key, value }) => ({ key, value: deref(value), path: [...own, key] }))
  const words = entries.map(({ key, value, path }) => ({
    text: `--${key}=${value?.type === 'scalar' ? value.text : ''}`,
    path,
    withValue: setterOf(path),
  }))
  if (asList) return { words, misread: [{ path: own, wanted: 'list' }], asList }
  const wrong = entries.filter(({ value }) => value?.type !== 'scalar' || typeof value.value !== 'string')
  return { words, misread: wrong.map(({ path }) => ({ path, wanted: 'string' })), asList }
}

const setterOf =
  (path: Path) =>
  (value: string): Change => ({ op: 'set', path, value })

const readVolume = (volume: StructReader): Mount => ({
  mountPath: volume.text('mountPath'),
  readOnly: volume.bool('readOnly') ?? false,
  source: sourceOfHostPath(volume.text('pathType')),
  hostPath: volume.text('hostPath'),
  path: volume.path,
  replace: mount => [{ op: 'set', path: volume.path, value: toVolume({ ...mount, name: volume.text('name') }) }],
})

const toVolume = ({ name, path, type, readOnly }: NewMount) => ({
  ...{ name, hostPath: path, mountPath: path },
  ...(readOnly && { readOnly }),
  pathType: type,
})

function addToKubeadm(cluster: StructReader, server: StructReader, asList: boolean, parts: ServerParts): Change[] {
  const list = Object.entries(parts.arguments).map(([name, value]) => ({ name, value }))
  const volumes = withFreeNames(parts.mounts, server, 'extraVolumes').map(toVolume)
  if (!cluster.given('apiServer')) {
    const extraArgs = asList ? list : parts.arguments
    return [{ op: 'insert', path: cluster.path, key: 'apiServer', value: { extraArgs, extraVolumes: volumes } }]
  }
  const words = asList ? appended(server, 'extraArgs', list) : inserted(server, 'extraArgs', parts.arguments)
  return [...words, ...appended(server, 'extraVolumes', volumes)]
}
