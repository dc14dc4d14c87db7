import { createReader, type StructReader } from '../../../../objects/struct-reader.ts'
import type { Change } from '../../../../yaml/change.ts'
import type { Path } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { MappingNode } from '../../../../yaml/tree.ts'
import type { ApiServer, Argument, Mount, NewMount, ServerParts } from '../model.ts'
import { appendToList, withUniqueMountNames } from './appended.ts'
import { sourceOfHostPath } from './host-path.ts'

/** The kube-apiserver of a static pod; undefined if the pod runs something else. */
export function readStaticPodApiServer(root: MappingNode, path: Path): ApiServer | undefined {
  const pod = createReader(root, path)
  const spec = pod.struct('spec')
  const containers = spec ? structsOf(spec, 'containers') : []
  const container = containers.find(isApiServer)
  if (!spec || !container) return undefined
  // The kube-apiserver of a hosted control plane is an ordinary pod of another cluster.
  const isStatic = spec.bool('hostNetwork') === true || pod.struct('metadata')?.text('namespace') === 'kube-system'
  const volumes = new Map(structsOf(spec, 'volumes').map(volume => volumeOf(volume, isStatic)))
  const volumeNames = [...volumes.keys(), ...structsOf(container, 'volumeMounts').map(mount => mount.text('name'))]
  const otherContainers = [
    ...containers.filter(otherContainer => otherContainer !== container),
    ...structsOf(spec, 'initContainers'),
  ]
  const sharedVolumeNames = new Set(
    otherContainers
      .flatMap(otherContainer => structsOf(otherContainer, 'volumeMounts'))
      .map(mount => mount.text('name')),
  )
  const volumeMounts = structsOf(container, 'volumeMounts')
  const mounts = volumeMounts.map(mount => {
    const name = mount.text('name')
    const hasSibling = volumeMounts.some(sibling => sibling !== mount && sibling.text('name') === name)
    return readMount(mount, volumes, sharedVolumeNames.has(name), hasSibling)
  })
  const commandLine = [...wordsOf(container, 'command'), ...wordsOf(container, 'args')]
  const argumentsKey = container.given('args') ? 'args' : 'command'
  return {
    // Arguments before the binary belong to a wrapper such as go-runner.
    arguments: commandLine.slice(commandLine.findIndex(({ text }) => PROGRAM.test(text)) + 1),
    mounts,
    misread: [],
    workingDir: container.text('workingDir') || '/',
    // A container without a command line is assumed to be a patch.
    incomplete:
      spec.incomplete() || container.incomplete() || commandLine.length === 0 || volumeNames.some(hasPlaceholder),
    path: [...container.path, argumentsKey],
    add: parts => addToPod(spec, container, argumentsKey, parts),
  }
}

const structsOf = (owner: StructReader, key: string): StructReader[] =>
  owner.items(key).map(({ node, path }) => createReader(node, path))

const PROGRAM = /^(?:[^\s=]*\/)?kube-apiserver$/

/**
 * Checks whether the container runs kube-apiserver directly, as in kubeadm and most guides. Shell wrappers are not
 * parsed.
 */
const isApiServer = (container: StructReader): boolean =>
  [...container.texts('command'), ...container.texts('args')].some(word => PROGRAM.test(word)) ||
  (container.text('name') === 'kube-apiserver' && !container.given('command'))

const wordsOf = (container: StructReader, key: string): Argument[] =>
  container.texts(key).map((text, i) => {
    const path = [...container.path, key, i]
    return { text, path, withValue: value => ({ op: 'set', path, value: `${text.split('=')[0]}=${value}` }) }
  })

type Volume = Pick<Mount, 'source' | 'hostPath' | 'needsApi'> & { path?: Path }

const FROM_API = ['configMap', 'secret', 'persistentVolumeClaim']

function volumeOf(volume: StructReader, isStatic: boolean): [string, Volume] {
  const host = volume.struct('hostPath')
  const source = sourceOfVolume(volume, host)
  const projected = volume.struct('projected')
  const parts = projected ? structsOf(projected, 'sources') : [volume]
  const needsApi = isStatic && parts.some(part => FROM_API.some(key => part.given(key)))
  return [volume.text('name'), { source, needsApi, hostPath: host?.text('path'), path: volume.path }]
}

function sourceOfVolume(volume: StructReader, hostPath: StructReader | undefined): Volume['source'] {
  if (hostPath) return sourceOfHostPath(hostPath.text('type'))
  return volume.given('emptyDir') ? 'pod' : 'any'
}

/**
 * Combines a volumeMount with its volume, whose YAML path is `path`. `isShared` means that another container mounts the
 * volume, and `hasSibling` that this container mounts it twice. In both cases, `remove` keeps the volume.
 */
function readMount(
  mount: StructReader,
  volumes: ReadonlyMap<string, Volume>,
  isShared: boolean,
  hasSibling: boolean,
): Mount {
  const {
    source,
    hostPath,
    path,
    needsApi = false,
  }: Volume = volumes.get(mount.text('name')) ?? { source: 'none', hostPath: undefined }
  const subPath = mount.text('subPath')
  return {
    mountPath: mount.text('mountPath'),
    readOnly: mount.bool('readOnly') ?? false,
    source: subPath !== '' && source === 'folder' ? 'any' : source,
    hostPath: hostPath && subPath ? `${hostPath}/${subPath}` : hostPath,
    path: mount.path,
    isShared,
    needsApi,
    replace(newMount) {
      const replacement = { ...newMount, name: mount.text('name') }
      return path && !isShared
        ? [
            { op: 'set', path: mount.path, value: toMount(replacement) },
            { op: 'set', path, value: toVolume(replacement) },
          ]
        : []
    },
    remove: () =>
      [mount.path, ...(path && !isShared && !hasSibling ? [path] : [])].map(path => ({ op: 'remove', path })),
  }
}

const toMount = ({ name, path, readOnly }: NewMount) => ({ name, mountPath: path, ...(readOnly && { readOnly }) })
const toVolume = ({ name, path, type }: NewMount) => ({ name, hostPath: { path, type } })

function addToPod(spec: StructReader, container: StructReader, list: string, parts: ServerParts): Change[] {
  const words = Object.entries(parts.arguments).map(([name, value]) => `--${name}=${value}`)
  const added = withUniqueMountNames(parts.mounts, spec, 'volumes')
  return [
    ...words.map((value): Change => ({ op: 'append', path: [...container.path, list], value })),
    ...appendToList(container, 'volumeMounts', added.map(toMount)),
    ...appendToList(spec, 'volumes', added.map(toVolume)),
  ]
}
