/**
 * Parses large CRD schemas lazily. They make up most of the YAML in many repositories, and are not needed to explain a
 * request. A large schema is only parsed when its entries are accessed, so its syntax errors are not in the document's
 * `problems`.
 */
import { once } from '../../base/memoize.ts'
import type { YamlDocument } from '../document.ts'
import { fieldOf } from '../fields.ts'
import { lineStartsOf } from '../lines.ts'
import { findTemplateParts } from '../template/find-parts.ts'
import type { MappingNode, Node, Span } from '../tree.ts'

type Parse = (text: string) => YamlDocument

const KEY = 'openAPIV3Schema'

/** A shorter schema is parsed at once, because little would be saved. */
const MIN_LENGTH = 2_000

/**
 * Matches an alias, which could refer to an anchor in a skipped schema. The asterisk comes before the lookbehind for
 * speed, because the schemas have been replaced by long runs of spaces.
 */
const ALIAS = /\*(?<=[\s,[{]\*)[\w-]/

/**
 * Returns the span of the block after `from` that is indented by more than `column`, without leading and trailing
 * comments.
 */
function blockAt(text: string, from: number, column: number): Span {
  const firstLine = /^( *)[^\s#]/gm
  const lineOutside = new RegExp(`\\n {0,${column}}[^\\s#]`, 'g')
  firstLine.lastIndex = lineOutside.lastIndex = from
  const first = firstLine.exec(text)
  const indentation = first?.[1]?.length ?? 0
  if (!first || indentation <= column) return { start: from, end: from }
  let end = lineOutside.exec(text)?.index ?? text.length
  for (;;) {
    const start = text.lastIndexOf('\n', end - 1) + 1
    const line = text.slice(start, end)
    if (/^ *[^\s#]/.test(line)) return { start: first.index + indentation, end: start + line.trimEnd().length }
    end = start - 1
  }
}

/**
 * Finds large `openAPIV3Schema` blocks by a text search. The caller has to confirm in the tree that they are CRD
 * schemas.
 */
export function findLargeSchemas(text: string): Span[] {
  if (!text.includes(KEY)) return []
  const keyLine = /^( +)openAPIV3Schema: *$/gm
  const schemas: Span[] = []
  for (let match = keyLine.exec(text); match; match = keyLine.exec(text)) {
    const block = blockAt(text, keyLine.lastIndex, match[0].indexOf(KEY))
    // A block that starts with anything else, such as an anchor or a dash, may not be a plain mapping.
    const startsWithKey = /^[\w$-]+:\s/.test(text.slice(block.start, block.start + 100))
    if (startsWithKey && block.end - block.start >= MIN_LENGTH) schemas.push(block)
    keyLine.lastIndex = block.end
  }
  return schemas
}

/** An empty mapping of the same length replaces each schema, so that all offsets stay the same. */
function withEmptySchemas(text: string, schemas: readonly Span[]): string {
  const pieces = schemas.map(
    ({ start, end }, i) => `${text.slice(schemas[i - 1]?.end ?? 0, start)}{${' '.repeat(end - start - 2)}}`,
  )
  return pieces.join('') + text.slice(schemas.at(-1)?.end)
}

const valueAt = (node: Node | undefined, key: string): Node | undefined =>
  node?.type === 'mapping' ? fieldOf(node, key)?.value : undefined

const itemsIn = (node: Node | undefined): Node[] =>
  node?.type === 'sequence' ? node.items.map(({ value }) => value) : []

function isCrd(object: Node | undefined): boolean {
  const kind = valueAt(object, 'kind')
  return kind?.type === 'scalar' && kind.value === 'CustomResourceDefinition'
}

/**
 * Returns the schemas of a CRD, or of the CRDs in a List, by start offset. In v1beta1, all versions can share
 * `spec.validation`.
 */
function schemasIn(root: Node | undefined): Map<number, MappingNode> {
  const specs = [root, ...itemsIn(valueAt(root, 'items'))].filter(isCrd).map(object => valueAt(object, 'spec'))
  const owners = specs.flatMap(spec => [
    valueAt(spec, 'validation'),
    ...itemsIn(valueAt(spec, 'versions')).map(version => valueAt(version, 'schema')),
  ])
  const mappings = owners.map(owner => valueAt(owner, KEY)).filter(schema => schema?.type === 'mapping')
  return new Map(mappings.map(schema => [schema.start, schema]))
}

/** Whether the text around the schemas is certain to mean the same without them. */
function isIndependent(outline: YamlDocument, schemaTexts: readonly string[]): boolean {
  const { text, problems, unread, guessedFrom, template } = outline
  if (problems.length > 0 || unread || guessedFrom !== undefined || ALIAS.test(text)) return false
  // A condition that starts outside of a schema can end inside of it.
  return !template || onlyPrints(text) || schemaTexts.every(onlyPrints)
}

const onlyPrints = (text: string): boolean => findTemplateParts(text).every(({ kind }) => kind === 'output')

const deferredSchemas = new WeakSet<Node>()

/** Whether reading the entries of a node would parse it. */
export const isDeferredSchema = (node: Node): boolean => deferredSchemas.has(node)

function defer(schema: MappingNode, parsedSchemas: () => Map<number, MappingNode>): void {
  schema.flow = false
  deferredSchemas.add(schema)
  Object.defineProperty(schema, 'entries', { get: () => parsedSchemas().get(schema.start)?.entries ?? [] })
}

/**
 * Parses a document, but defers its large schemas until they are accessed. Returns undefined if there are none, or if
 * skipping them could change the rest of the tree.
 */
export function parseAroundSchemas(text: string, parse: Parse): YamlDocument | undefined {
  const blocks = findLargeSchemas(text)
  if (blocks.length === 0) return undefined
  const outline = parse(withEmptySchemas(text, blocks))
  const schemaAt = schemasIn(outline.root)
  const schemas = blocks.flatMap(({ start }) => schemaAt.get(start) ?? [])
  const schemaTexts = blocks.map(({ start, end }) => text.slice(start, end))
  if (schemas.length < blocks.length || !isIndependent(outline, schemaTexts)) return undefined
  const parsedSchemas = once(() => schemasIn(parse(text).root))
  for (const schema of schemas) defer(schema, parsedSchemas)
  return { ...outline, text, lineStarts: lineStartsOf(text), textWithoutSchemas: replaceSchemas(text, blocks, '{}') }
}

/**
 * Shrinks the schemas to the minimum length that is still deferred, for a cheap test of whether `parseAroundSchemas`
 * succeeds.
 */
export const withShortSchemas = (text: string, schemas: readonly Span[]): string =>
  replaceSchemas(
    text,
    schemas.filter(({ start, end }) => onlyPrints(text.slice(start, end))),
    `a: ${'a'.repeat(MIN_LENGTH)}`,
  )

/** The same document with another text in place of each schema. */
function replaceSchemas(text: string, schemas: readonly Span[], replacement: string): string {
  const pieces = schemas.map(({ start }, i) => text.slice(schemas[i - 1]?.end ?? 0, start) + replacement)
  return pieces.join('') + text.slice(schemas.at(-1)?.end)
}

/** Returns the text to use for keyword searches, which excludes deferred schemas. */
export const searchedTextOf = ({ text, textWithoutSchemas }: YamlDocument): string => textWithoutSchemas ?? text
