import { schemaOfKind } from '../../analyzers/schemas.ts'
import { formatShortList, unquoted } from '../../analyzers/shared/quoting.ts'
import { formatFieldDocs, formatValueDocs } from '../../analyzers/shared/schema-docs.ts'
import type { Position, Range } from '../../api/text.ts'
import { escapeMarkdown } from '../../base/markdown.ts'
import { schemaAt } from '../../objects/schema-terms.ts'
import { createCheckContext, type FeatureOptions } from '../../workspace/feature-options.ts'
import { findPolicyAt, type ObjectAt } from '../../workspace/object-at.ts'
import type { SupportedObject } from '../../workspace/snapshot/supported-objects.ts'
import type { YamlStream } from '../../yaml/document.ts'
import { deref } from '../../yaml/fields.ts'
import { rangeOfSpan } from '../../yaml/lines.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Path } from '../../yaml/path.ts'
import { displayText, hasPlaceholder } from '../../yaml/placeholder.ts'
import { documentAt, offsetAt } from '../../yaml/position.ts'
import { hostSpan, offsetInScalar } from '../../yaml/scalar-text/runs.ts'
import { mapScalarText } from '../../yaml/scalar-text/scalar-text.ts'
import { type Spot, spotAt } from '../../yaml/spot.ts'
import { type MarkerLink, markerLinksAt } from '../markers/links.ts'
import { findPrintedSpot } from './deployed-objects.ts'

/** Returns the hover that explains the key, value or rule at a position, if any. */
export function hoverAt(
  uri: string,
  stream: YamlStream,
  position: Position,
  options: FeatureOptions = {},
): Hover | undefined {
  const policy = findPolicyAt(uri, stream, position)
  const spot = policy && spotAt(policy.object.document.root, policy.offset)
  const isInObject = policy && spot && startsWith(spot.path, policy.object.path)
  const embeddedResult = isInObject && spot.part === 'value' ? stringHover(policy, spot.path, options) : undefined
  if (embeddedResult) return embeddedResult.hover
  const helmOutputHover = policy?.object.embedding ? undefined : renderedHover(stream, position, options)
  if (helmOutputHover || !isInObject) return helmOutputHover
  const range = policy.object.toRange(spot.span)
  // The indentation of an embedded text is not part of it.
  if (position.line === range.start.line && position.character < range.start.character) return undefined
  const markdown = markdownFor(policy, spot, options)
  const links = markerLinksAt(policy.object, spot.path, options.snapshot)
  const parts = [
    markdown ?? [],
    links.length > 0 ? `Generated from ${formatShortList(links.map(linkTo), unquoted)}.` : [],
  ].flat()
  return parts.length === 0 ? undefined : { markdown: parts.join('\n\n'), range }
}

const linkTo = ({ uri, range, place }: MarkerLink): string =>
  `[${escapeMarkdown(place)}](<${uri}#L${range.start.line + 1}>)`

function markdownFor(policy: SupportedObject, spot: Spot, options: FeatureOptions): string | undefined {
  const { analyzer, object } = policy
  const kindHover = analyzer.editing.hover(object, spot, createCheckContext(options, analyzer, object))
  // Fall back to the schema if the hover has template placeholders. In a rendered chart, that only happens on lines
  // that the values disable.
  const isVague = kindHover === undefined || (options.deployed !== undefined && hasPlaceholder(kindHover))
  const markdown = isVague ? schemaHover(policy, spot, options) : kindHover
  return markdown && displayText(markdown)
}

/** Returns the hover for the output that a chart renders from a position. */
function renderedHover(stream: YamlStream, position: Position, options: FeatureOptions): Hover | undefined {
  const at = documentAt(stream, position)
  const printed = at && options.deployed && findPrintedSpot(options.deployed, at.document, offsetAt(at, position))
  const markdown = printed && markdownFor(printed, printed.spot, options)
  return at && printed && markdown ? { markdown, range: rangeOfSpan(at, printed.written) } : undefined
}

/** Checks whether `start` is a prefix of `path`. Used to skip the fields of a host object around a nested policy. */
const startsWith = (path: Spot['path'], start: Spot['path']): boolean => start.every((step, i) => path[i] === step)

/** Returns the schema's documentation for a field, an enum value or a list item. */
function schemaHover(
  { analyzer, object }: SupportedObject,
  { path, part }: Spot,
  options: FeatureOptions,
): string | undefined {
  const root = schemaOfKind(
    analyzer.id,
    createCheckContext(options, analyzer, object).version,
    analyzer.detection.schemaVariant?.(object),
  )
  const pathInObject = path.slice(object.path.length)
  const schema = schemaAt(root, pathInObject)
  if (schema === undefined || pathInObject.length === 0) return undefined
  const node = part === 'value' ? deref(nodeAt(object.document.root, path)) : undefined
  const meaning = node?.type === 'scalar' ? schema['x-values']?.[node.text] : undefined
  if (node?.type === 'scalar' && meaning !== undefined) return formatValueDocs(node.text, meaning)
  const name = pathInObject.findLast(step => typeof step === 'string')
  return part === 'dash' && schema.properties === undefined ? undefined : formatFieldDocs(String(name), schema)
}

/** Markdown about a place in the file, and its range. */
export interface Hover {
  markdown: string
  range: Range
}

/**
 * Returns the hover inside a string with an embedded language. Returns undefined for other strings, so that the caller
 * falls back to the field's hover.
 */
function stringHover(
  { object, analyzer, offset }: ObjectAt,
  path: Path,
  options: FeatureOptions,
): { hover: Hover | undefined } | undefined {
  const language = analyzer.editing.inString(object, path, createCheckContext(options, analyzer, object))
  if (!language) return undefined
  const node = deref(nodeAt(object.document.root, path))
  const scalar = node?.type === 'scalar' ? mapScalarText(object.document, node) : undefined
  const offsetInString = scalar && offsetInScalar(scalar, offset)
  const languageHover = scalar && offsetInString !== undefined ? language.hover(scalar.text, offsetInString) : undefined
  const range = scalar && languageHover && object.toRange(hostSpan(scalar, languageHover.span))
  return { hover: range && languageHover && { markdown: languageHover.markdown, range } }
}
