import { readObjectMeta } from '../../objects/object-meta.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import type { CsiDriver, SpecValues, TokenRequest } from './model.ts'
import { specFields } from './schema.ts'

const FIELDS = Object.entries(specFields)

/** `complete`: the whole object could be read. */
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

/** The fields with one value, by the types of the schema. */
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
