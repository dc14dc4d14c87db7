/** Compares the object that kube-apiserver would store with the one that Whichrule predicts. */
import { isDeepStrictEqual } from 'node:util'
import { formatPath, isCollection, type Path } from './changes.ts'

/** No file can know these: they depend on the time, the client, and the history of the object. */
const UNKNOWABLE = ['uid', 'resourceVersion', 'creationTimestamp', 'generation', 'managedFields']

/** kubectl's own record of the file, which is only used for the next apply. */
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'

interface FieldDifference {
  readonly path: string
  readonly predicted: string
  readonly stored: string
}

export const compareStored = (predicted: unknown, stored: unknown): FieldDifference[] =>
  compareValues(removeUnknowable(predicted), removeUnknowable(stored), [])

function removeUnknowable(object: unknown): unknown {
  const copy = structuredClone(object) as { metadata: Record<string, unknown> }
  const { metadata } = copy
  for (const key of UNKNOWABLE) delete metadata[key]
  // The kubeconfig supplies the namespace of a file without one.
  if (metadata.namespace === 'default' || metadata.namespace === '') delete metadata.namespace
  if (isCollection(metadata.annotations) && LAST_APPLIED in metadata.annotations) {
    delete metadata.annotations[LAST_APPLIED]
    if (Object.keys(metadata.annotations).length === 0) delete metadata.annotations
  }
  return copy
}

function compareValues(predicted: unknown, stored: unknown, path: Path): FieldDifference[] {
  if (isDeepStrictEqual(predicted, stored)) return []
  if (!isCollection(predicted) || !isCollection(stored) || Array.isArray(predicted) !== Array.isArray(stored))
    return [{ path: formatPath(path), predicted: formatValue(predicted), stored: formatValue(stored) }]
  return Object.keys({ ...predicted, ...stored }).flatMap(key =>
    compareValues(predicted[key], stored[key], [...path, key]),
  )
}

const formatValue = (value: unknown): string => JSON.stringify(value) ?? 'nothing'
