import type { Path } from '../yaml/path.ts'
import type { Labels } from './selectors.ts'
import { createReader, type StructReader } from './struct-reader.ts'

/** metav1.ObjectMeta after decoding: the fields that files contain and the server validates. */
export interface ObjectMeta {
  /** The path of `metadata`, from the root of the document. */
  path: Path
  /** "" if missing. */
  name: string
  generateName: string
  /** "" if missing; then the request's namespace applies. */
  namespace: string
  uid: string
  labels: Labels
  annotations: ReadonlyMap<string, string>
  finalizers: string[]
  ownerReferences: OwnerReference[]
  /** A template may add fields or keys, or a part is unreadable. Annotations do not count. */
  incomplete: boolean
  /**
   * Like `incomplete`, for annotations. They are tracked separately, because charts put checksums and random values
   * there.
   */
  hasUnknownAnnotations: boolean
}

export interface OwnerReference {
  index: number
  path: Path
  apiVersion: string
  kind: string
  name: string
  uid: string
  controller: boolean
  blockOwnerDeletion: boolean
  incomplete: boolean
}

/**
 * Reads an object's metadata. `incomplete` means that a part is templated or unreadable. Annotations have a separate
 * reader, so that a templated annotation only sets `hasUnknownAnnotations`.
 */
export function readObjectMeta(object: StructReader): ObjectMeta {
  const createMetadataReader = () => object.struct('metadata') ?? createReader(undefined, [...object.path, 'metadata'])
  const reader = createMetadataReader()
  const annotationReader = createMetadataReader()
  const meta = {
    path: reader.path,
    name: reader.text('name'),
    generateName: reader.text('generateName'),
    namespace: reader.text('namespace'),
    uid: reader.text('uid'),
    labels: reader.textMap('labels'),
    annotations: annotationReader.textMap('annotations'),
    finalizers: reader.texts('finalizers'),
    ownerReferences: reader.items('ownerReferences').map(readOwner),
  }
  const incomplete = object.incomplete() || reader.incomplete() || meta.ownerReferences.some(owner => owner.incomplete)
  return { ...meta, incomplete, hasUnknownAnnotations: annotationReader.incomplete() }
}

function readOwner({ node, path, index }: { node: Parameters<typeof createReader>[0]; path: Path; index: number }) {
  const reader = createReader(node, path)
  return {
    index,
    path,
    apiVersion: reader.text('apiVersion'),
    kind: reader.text('kind'),
    name: reader.text('name'),
    uid: reader.text('uid'),
    controller: reader.bool('controller') ?? false,
    blockOwnerDeletion: reader.bool('blockOwnerDeletion') ?? false,
    incomplete: reader.incomplete(),
  }
}
