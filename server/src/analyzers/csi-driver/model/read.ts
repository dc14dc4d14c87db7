import { readObjectMeta } from '../../../objects/object-meta.ts'
import { createReader, type StructReader } from '../../../objects/struct-reader.ts'
import type { MappingNode } from '../../../yaml/tree.ts'
import type { CsiDriver, SpecValues, TokenRequest } from './model.ts'
import { specFields } from './schema.ts'

const FIELDS = Object.entries(specFields)

/** Decodes a CSIDriver without applying defaults. `complete` is false if the object has syntax or type errors. */
export function readDriver(root: MappingNode, path: CsiDriver['path'], complete: boolean): CsiDriver {
  const object = createReader(root, path)
  const metadata = readObjectMeta(object)
  const spec = object.struct('spec') ?? createReader(undefined, [...path, 'spec'])
  const values = readValues(spec)
  const volumeLifecycleModes = spec.texts('volumeLifecycleModes')
  const tokenRequests = spec
    .items('tokenRequests')
    .map(({ node, path, index }) => readToken(createReader(node, path), index))
  return {
    path,
    metadata,
    ...values,
    volumeLifecycleModes,
    tokenRequests,
    given: new Set(FIELDS.flatMap(([field]) => (spec.given(field) ? [field] : []))),
    incomplete:
      !complete || object.incomplete() || spec.incomplete() || tokenRequests.some(request => request.incomplete),
  }
}

const READERS = {
  boolean: (spec: StructReader, field: string) => spec.bool(field),
  integer: (spec: StructReader, field: string) => spec.integer(field),
  string: (spec: StructReader, field: string) => spec.optionalText(field),
}

/** Reads the scalar spec fields, each with the reader for its schema type. */
function readValues(spec: StructReader): SpecValues {
  const values = FIELDS.flatMap(
    ([
      field,
      {
        type: [type],
      },
    ]) => (type === 'array' || type === 'object' ? [] : [[field, READERS[type](spec, field)]]),
  )
  return Object.fromEntries(values)
}

function readToken(reader: StructReader, index: number): TokenRequest {
  const audience = reader.optionalText('audience')
  const expirationSeconds = reader.integer('expirationSeconds')
  return { index, path: reader.path, audience, expirationSeconds, incomplete: reader.incomplete() }
}
