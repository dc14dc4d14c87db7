import { createReader } from '../objects/struct-reader.ts'
import type { Path } from '../yaml/path.ts'
import { readPodSpec } from './read-pod-storage.ts'
import type { Workload } from './workload.ts'

/** The strings in a workload's containers. Paths start at the root of the workload's document. */
export interface PodTexts {
  serviceAccountName: string
  containers: Container[]
  /** The hostPath volumes of the pods. */
  hostPaths: PlacedText[]
}

export interface Container {
  name: string
  image: string
  path: Path
  /** Command, arguments, and the values of environment variables. */
  texts: PlacedText[]
}

export interface PlacedText {
  text: string
  path: Path
}

/**
 * Reads a workload's service account, container strings and hostPaths. They are not part of `Workload`, so that they
 * are only read on demand.
 */
export function readPodTexts(workload: Workload): PodTexts {
  const spec = readPodSpec(workload)
  const hostPaths = spec.items('volumes').flatMap(({ node, path }) => {
    const host = createReader(node, path).struct('hostPath')
    return host ? [{ text: host.text('path'), path: [...host.path, 'path'] }] : []
  })
  return {
    serviceAccountName: spec.text('serviceAccountName') || spec.text('serviceAccount') || 'default',
    containers: [...spec.items('containers'), ...spec.items('initContainers')].map(({ node, path }) =>
      readContainer(node, path),
    ),
    hostPaths,
  }
}

function readContainer(node: Parameters<typeof createReader>[0], path: Path): Container {
  const reader = createReader(node, path)
  const commandAndArgs = (['command', 'args'] as const).flatMap(key =>
    reader.texts(key).map((text, i): PlacedText => ({ text, path: [...path, key, i] })),
  )
  const env = reader.items('env').map((item): PlacedText => {
    const variable = createReader(item.node, item.path)
    return { text: variable.text('value'), path: [...item.path, 'value'] }
  })
  return { name: reader.text('name'), image: reader.text('image'), path, texts: [...commandAndArgs, ...env] }
}
