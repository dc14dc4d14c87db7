import type { CheckContext } from '../../analyzers/contract/context.ts'
import type { Outline } from '../../analyzers/contract/editing.ts'
import type { Range } from '../../api/text.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { rangeOfPlace } from '../../objects/ranges.ts'
import { createCheckContext, type FeatureOptions } from '../../workspace/feature-options.ts'
import { type SupportedObject, supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument, YamlStream } from '../../yaml/document.ts'
import { deref } from '../../yaml/fields.ts'
import { rangeOfSpan } from '../../yaml/lines.ts'
import { nodeAt, spanOfPlace } from '../../yaml/locate.ts'
import { atEntry, atKey, formatPath, type Path } from '../../yaml/path.ts'
import { displayText } from '../../yaml/placeholder.ts'
import type { MappingNode, Node } from '../../yaml/tree.ts'

/** An outline entry. The property names match LSP's DocumentSymbol. */
export interface DocumentSymbolData {
  name: string
  detail?: string
  /** 'object' is a policy or the object that embeds it. 'item' is a part of a policy, such as a rule. */
  kind: 'object' | 'item'
  range: Range
  selectionRange: Range
  children: DocumentSymbolData[]
}

/** The supported objects as an outline. Embedded ones are listed under the object that contains them. */
export function listDocumentSymbols(
  uri: string,
  stream: YamlStream,
  options: FeatureOptions = {},
): DocumentSymbolData[] {
  const context = createCheckContext(options)
  return stream.documents.flatMap(document => outlineDocument(document, supportedObjects(uri, document), context))
}

/**
 * The outline of one document. Policies that are embedded in another object, such as a ConfigMap or a List, are its
 * children.
 */
function outlineDocument(
  document: StreamDocument,
  policies: readonly SupportedObject[],
  context: CheckContext,
): DocumentSymbolData[] {
  if (policies.length === 0) return []
  const topLevelPolicy = policies.find(({ object }) => isWhole(object))
  const embeddedSymbols = policies
    .filter(({ object }) => !isWhole(object))
    .map(policy => embeddedSymbol(document, policy, context))
  if (topLevelPolicy) {
    const symbol = objectSymbol(topLevelPolicy, context)
    return [{ ...symbol, children: [...symbol.children, ...embeddedSymbols] }]
  }
  const host = deref(document.document.root)
  const name = host?.type === 'mapping' ? nameOf(host) : ''
  if (!host || name === '') return embeddedSymbols
  const range = rangeOfSpan(document, host)
  return [
    {
      name,
      kind: 'object',
      range,
      selectionRange: { start: range.start, end: range.start },
      children: embeddedSymbols,
    },
  ]
}

const isWhole = ({ path, outerPath }: KubernetesObject): boolean => path.length + outerPath.length === 0

/**
 * The outline item for a policy. A click on it selects the kind. LSP requires that selection to be inside the range.
 */
function objectSymbol({ object, analyzer }: SupportedObject, context: CheckContext): DocumentSymbolData {
  const range = object.toRange(object.root)
  const title = rangeOfPlace(object, atEntry([...object.path, 'kind']))
  return {
    name: nameOf(object.root) || (analyzer.kinds[0] ?? analyzer.title),
    detail: displayText(object.apiVersion ?? ''),
    kind: 'object',
    range,
    selectionRange: containsRange(range, title) ? title : { start: range.start, end: range.start },
    children: symbolsInObject({ object, analyzer }, context),
  }
}

/**
 * The outline item for an embedded policy. It is named after the key that contains it: "data['policy.yaml'] · Policy".
 */
function embeddedSymbol(document: StreamDocument, policy: SupportedObject, context: CheckContext): DocumentSymbolData {
  const { object } = policy
  const symbol = objectSymbol(policy, context)
  const path = object.embedding ? object.outerPath : object.path
  const { root } = document.document
  const range = rangeOfSpan(document, spanOfPlace(root, atEntry(path)))
  return {
    ...symbol,
    name: `${formatPath(path)} · ${symbol.name}`,
    range,
    selectionRange: rangeOfSpan(document, spanOfPlace(root, atKey(path))),
  }
}

const symbolsInObject = ({ object, analyzer }: SupportedObject, context: CheckContext): DocumentSymbolData[] =>
  analyzer.editing.outline(object, context).map(part => partSymbol(object, part))

/** The outline item for a part of a policy, such as a rule. LSP requires its selection to be inside its range. */
function partSymbol(object: KubernetesObject, { name, detail, at, selection, children }: Outline): DocumentSymbolData {
  const range = rangeOfPlace(object, at)
  const selected = rangeOfPlace(object, selection)
  return {
    name: displayText(name),
    ...(detail !== undefined && { detail: displayText(detail) }),
    kind: 'item',
    range,
    selectionRange: containsRange(range, selected) ? selected : range,
    children: children.map(child => partSymbol(object, child)),
  }
}

/** Formats kind and name, such as "ConfigMap audit-policy". Returns "" if both are missing. */
function nameOf(root: MappingNode): string {
  return [nameAt(root, ['kind']), nameAt(root, ['metadata', 'name'])].filter(Boolean).join(' ')
}

function nameAt(root: Node, path: Path): string {
  const node = deref(nodeAt(root, path))
  return node?.type === 'scalar' && node.value !== null ? displayText(node.text) : ''
}

const containsRange = (outer: Range, inner: Range): boolean =>
  !isBefore(inner.start, outer.start) && !isBefore(outer.end, inner.end)

const isBefore = (a: Range['start'], b: Range['start']): boolean =>
  a.line < b.line || (a.line === b.line && a.character < b.character)
