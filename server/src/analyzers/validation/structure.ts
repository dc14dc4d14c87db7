import type { ErrorObject, ValidateFunction } from 'ajv'
import { type FieldVersions, type Schema, type SchemaType, schemaAt } from '../../objects/schema-terms.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import { createNodeLocator, type NodeLocator } from '../../yaml/locate.ts'
import type { Path, Place } from '../../yaml/path.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isMergeKey } from '../../yaml/resolve.ts'
import { isEncrypted, SOPS_FIELD } from '../../yaml/sops.ts'
import type { Entry, MappingNode, Node, Span } from '../../yaml/tree.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { MAX_FINDINGS } from '../contract/finding.ts'

/** Problems that the Kubernetes decoder finds before validation. Paths start at the object. */
export type StructureProblem =
  | { type: 'Decode'; path: Path; wanted: RequiredType; node: Node | undefined }
  /** `versions` are the Kubernetes versions that do have the field. */
  | { type: 'UnknownField'; path: Path; versions?: FieldVersions }
  /** The last of two equal keys counts. `span` is the later one, as in the server's message. */
  | { type: 'DuplicateField'; path: Path; span: Span; first: Span; merge?: Merge }

/** Which of two equal keys comes from "<<": the first one, which is overridden, or the last one, which counts. */
type Merge = 'first' | 'last'

/** The type that a field requires. */
export type RequiredType = SchemaType | 'int-or-string' | 'int32' | 'date-time'

/**
 * Wrong types and unknown fields, found by ajv, then duplicate fields. `validate` is compiled from the schema for all
 * versions, and `schema` is the one for this version.
 */
export function findStructureProblems(
  root: MappingNode,
  validate: ValidateFunction,
  schema: Schema,
): StructureProblem[] {
  let hasDuplicateKeys = false
  const value = nodeToValue(root, ({ duplicates }) => {
    if (duplicates.length > 0) hasDuplicateKeys = true
  })
  if (validate(value) && !hasDuplicateKeys) return []
  const locator = createNodeLocator(root)
  const problems = firstOfEach(validate.errors ?? [])
    .flatMap(error => fromAjv(error, value, schema, locator))
    .filter(({ path }) => path[0] !== SOPS_FIELD || !isEncrypted(root))
  return hasDuplicateKeys ? [...problems, ...duplicates(root)] : problems
}

/** Limits the errors with the same keyword, because lists with aliases can have very many. */
function firstOfEach(errors: readonly ErrorObject[]): readonly ErrorObject[] {
  const counts = new Map<string, number>()
  return errors.filter(({ keyword }) => {
    const count = counts.get(keyword) ?? 0
    counts.set(keyword, count + 1)
    return count < MAX_FINDINGS
  })
}

/** Returns a filter that drops findings inside a value of the wrong type, so that only the type error is reported. */
export function createDecodableFilter(
  structure: readonly StructureProblem[],
  { path }: { path: Path },
): (finding: { at: Place }) => boolean {
  const undecodable = new Set(
    structure.flatMap(problem => (problem.type === 'Decode' ? [JSON.stringify([...path, ...problem.path])] : [])),
  )
  if (undecodable.size === 0) return () => true
  return ({ at }) => !at.path.some((_, i) => undecodable.has(JSON.stringify(at.path.slice(0, i + 1))))
}

/**
 * Converts an ajv error to an unknown field or a wrong type. The custom keyword "versions" flags a field that only some
 * Kubernetes versions have; `schema` decides whether this version does.
 */
function fromAjv(error: ErrorObject, value: unknown, schema: Schema, locator: NodeLocator): StructureProblem[] {
  const path = fromPointer(error.instancePath, value)
  if (error.keyword === 'versions') {
    const isUnknown = schemaAt(schema, path) === undefined && schemaAt(schema, path.slice(0, -1)) !== undefined
    return isUnknown ? [{ type: 'UnknownField', path, versions: error.params }] : []
  }
  // The decoder does not read the value of a field that this version does not have.
  if (schemaAt(schema, path) === undefined) return []
  if (error.keyword === 'additionalProperties') {
    const key = String(error.params.additionalProperty)
    return hasPlaceholder(key) ? [] : [{ type: 'UnknownField', path: [...path, key] }]
  }
  const node = locator.nodeAt(path)
  return isPlaceholder(node) ? [] : [{ type: 'Decode', path, wanted: wantedBy(error), node }]
}

function wantedBy({ keyword, params }: ErrorObject): RequiredType {
  if (keyword === 'format') return 'date-time'
  if (keyword !== 'type') return 'int32'
  const [type, or] = [params.type].flat() as Schema['type']
  return or === 'integer' ? 'int-or-string' : type
}

const isPlaceholder = (node: Node | undefined): boolean => node?.type === 'scalar' && hasPlaceholder(node.text)

/** A JSON pointer as a path: steps into arrays become numbers. */
function fromPointer(pointer: string, value: unknown): Path {
  let here = value
  return pointer
    .split('/')
    .slice(1)
    .map(part => {
      const key = part.replaceAll('~1', '/').replaceAll('~0', '~')
      const step = Array.isArray(here) ? Number(key) : key
      here = (here as Record<string | number, unknown> | undefined)?.[step]
      return step
    })
}

/** Duplicate keys anywhere in the object. A mapping that aliases share is checked once. */
function duplicates(root: MappingNode): StructureProblem[] {
  const problems: StructureProblem[] = []
  const seen = new Set<Node>()
  const pendingNodes: { node: Node; path: Path }[] = [{ node: root, path: [] }]
  for (let next = pendingNodes.pop(); next; next = pendingNodes.pop()) {
    const node = deref(next.node)
    if (!node || node.type === 'scalar' || seen.has(node)) continue
    seen.add(node)
    const { path } = next
    if (node.type === 'sequence') {
      node.items.forEach((item, i) => {
        if (item.value.type !== 'scalar') pendingNodes.push({ node: item.value, path: [...path, i] })
      })
      continue
    }
    const fields = fieldsOf(node)
    for (const { key, entry, first } of fields.duplicates.slice(0, MAX_FINDINGS))
      problems.push(duplicate([...path, key], entry, first))
    for (const { key, value } of fields.all)
      if (value.type !== 'scalar') pendingNodes.push({ node: value, path: [...path, key] })
  }
  return problems
}

const duplicate = (path: Path, entry: Entry, first: Entry): StructureProblem => ({
  type: 'DuplicateField',
  path,
  span: { start: entry.key.start, end: entry.key.end },
  first: { start: first.key.start, end: first.key.end },
  ...mergeOf(entry, first),
})

function mergeOf(entry: Entry, first: Entry): { merge?: Merge } {
  if (isMergeKey(first.key)) return { merge: 'first' }
  return isMergeKey(entry.key) ? { merge: 'last' } : {}
}
