import { type IpAddress, parseIp } from '../kubernetes/ip.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { readObjectMeta } from '../objects/object-meta.ts'
import { createReader, type StructReader } from '../objects/struct-reader.ts'
import { isTemplateOutputAt } from '../yaml/template/written.ts'
import { findPodPath } from './pod-places.ts'
import type { ContainerPort, Workload } from './workload.ts'

/** undefined if the object is not a workload. */
export function readWorkload(object: KubernetesObject): Workload | undefined {
  const { kind = '' } = object
  const templatePath = findPodPath(object)
  if (!templatePath) return undefined
  const reader = createReader(object.root, object.path)
  const metadata = readObjectMeta(reader)
  // The pod template. For a bare Pod, the path is empty, so `pod` is `reader` itself.
  const pod = inner(reader, templatePath)
  const podMetadata = pod === reader ? metadata : pod && readObjectMeta(pod)
  const spec = pod?.struct('spec')
  const containers = spec ? readContainers(spec) : { ports: [], incomplete: false }
  const addresses = pod === reader ? readAddresses(reader.struct('status')) : { podIPs: [], hostIPs: [] }
  return {
    object,
    kind,
    name: metadata.name,
    namespace: metadata.namespace || 'default',
    metadata,
    labels: podMetadata?.labels ?? new Map(),
    podPath: podMetadata?.path ?? object.path,
    ports: containers.ports,
    hostNetwork: spec?.bool('hostNetwork') ?? false,
    mayUseHostNetwork: isTemplateOutputAt(object.root, ...templatePath, 'spec', 'hostNetwork'),
    ...addresses,
    incomplete:
      [reader, pod, spec].some(reader => reader?.incomplete()) ||
      (podMetadata?.incomplete ?? false) ||
      containers.incomplete,
  }
}

function inner(objectReader: StructReader, path: readonly string[]): StructReader | undefined {
  let reader: StructReader | undefined = objectReader
  for (const key of path) reader = reader?.struct(key)
  return reader
}

/** Ports of containers and of sidecars, in the order in which Kubernetes searches for a port name. */
function readContainers(spec: StructReader): { ports: ContainerPort[]; incomplete: boolean } {
  const containers = spec.items('containers').map(({ node, path }) => createReader(node, path))
  const initContainers = spec.items('initContainers').map(({ node, path }) => createReader(node, path))
  const runningContainers = [
    ...containers,
    ...initContainers.filter(reader => reader.text('restartPolicy') === 'Always'),
  ]
  const entries = runningContainers
    .flatMap(reader => reader.items('ports'))
    .map(({ node, path }) => createReader(node, path))
  const ports = entries.flatMap(reader => {
    const port = reader.int32('containerPort')
    const portFields = { path: reader.path, name: reader.text('name'), protocol: reader.text('protocol') || 'TCP' }
    return port === undefined ? [] : [{ ...portFields, port }]
  })
  return { ports, incomplete: [...runningContainers, ...entries].some(reader => reader.incomplete()) }
}

function readAddresses(status: StructReader | undefined): Pick<Workload, 'podIPs' | 'hostIPs'> {
  // A pod that has ended keeps its address in its status, although another pod may have it now.
  const hasEnded = ['Succeeded', 'Failed'].includes(status?.text('phase') ?? '')
  return { podIPs: hasEnded ? [] : addressesIn(status, 'podIP'), hostIPs: addressesIn(status, 'hostIP') }
}

/** The list, and the single address from older servers, which is also the first in the list. */
function addressesIn(status: StructReader | undefined, key: string): IpAddress[] {
  if (!status) return []
  const listed = status.items(`${key}s`).map(({ node, path }) => createReader(node, path).text('ip'))
  return [...new Set([status.text(key), ...listed])].flatMap(text => parseIp(text) ?? [])
}
