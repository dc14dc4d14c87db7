import type { Position } from '../../../api/text.ts'
import { readPodStorage } from '../../../cluster/read-pod-storage.ts'
import { readWorkload } from '../../../cluster/read-workload.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { applyToNamespace, FILES_NAMESPACE, formatNamespacedName } from '../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { rangeOfPlace } from '../../../objects/ranges.ts'
import { atEntry, type Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'

/**
 * Returns a sample request about a workload: the mount of the volume at the position, a connection to the port there,
 * or else its DNS lookups. The position is relative to the ranges of `source`, which is the object as written, or its patch.
 * Undefined for other kinds of object.
 */
export function findWorkloadSample(object: KubernetesObject, position: Position, source = object): string | undefined {
  const workload = readWorkload(applyToNamespace(object, FILES_NAMESPACE))
  if (!workload?.name) return undefined
  const name = formatNamespacedName(workload.namespace, workload.name)
  const written = readWorkload(source)
  const sample = (written && findSampleOnLine(name, written, position)) ?? `${name} -> dns`
  return hasPlaceholder(sample) ? undefined : sample
}

function findSampleOnLine(name: string, workload: Workload, { line }: Position): string | undefined {
  const isOnLine = ({ path }: { path: Path }): boolean => {
    const { start, end } = rangeOfPlace(workload.object, atEntry(path))
    return start.line <= line && line <= end.line
  }
  const volume = readPodStorage(workload).volumes.find(volume => volume.source !== 'other' && isOnLine(volume))
  if (volume) return `mount ${name} volume ${volume.name}`
  const port = workload.ports.find(port => port.port > 0 && isOnLine(port))
  return port && `internet -> ${name} ${port.protocol} ${port.port}`
}
