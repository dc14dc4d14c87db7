import { collapsePlaceholders, hasPlaceholder } from '../placeholder.ts'
import { isMergeKey, resolvePlainScalar } from '../resolve.ts'
import { resolveTaggedScalar } from '../resolve-tag.ts'
import type { Token } from '../scan/token.ts'
import type { MappingNode, Node, ScalarNode, SequenceNode } from '../tree.ts'
import { type Builder, innermostCollection } from './builder.ts'
import type { Properties } from './properties.ts'

/** The next entry or item starts here, at its "?" or "-"; -1: at the start of its first node. */
export function startChild(b: Builder, start: number): void {
  const frame = innermostCollection(b)
  if (frame) frame.childStart = start < 0 ? -1 : Math.max(start, b.reached)
}

/** The offset of the innermost open collection. */
export const openCollectionStart = (b: Builder): number => innermostCollection(b)?.node.start ?? 0

/**
 * Adds a finished node to the innermost open collection, as an item, a key or the pending key's value. `start` includes
 * the node's anchor and tag. A `childStart` of -1 means that the next item or entry has not begun.
 */
function attach(builder: Builder, node: Node, start: number): void {
  if (node.end > builder.reached) builder.reached = node.end
  const frame = innermostCollection(builder)
  if (frame === undefined) {
    builder.root = node
    return
  }
  if (frame.childStart < 0) frame.childStart = start
  const parent = frame.node
  if (parent.type === 'sequence') {
    parent.items.push({
      start: frame.childStart,
      end: Math.max(node.end, frame.childStart + (parent.flow ? 0 : 1)),
      value: node,
    })
    frame.childStart = -1
    return
  }
  if (frame.key === undefined) {
    frame.key = node
    if (isUnusualKey(node)) builder.suspicious = true
    return
  }
  parent.entries.push({ start: frame.childStart, end: node.end, key: frame.key, value: node })
  frame.key = undefined
  frame.childStart = -1
}

const LARGEST_INT = 2 ** 63

const isUnusualKey = (key: Node): boolean =>
  key.type !== 'scalar' ||
  key.value === null ||
  (typeof key.value === 'number' && Math.abs(key.value) >= LARGEST_INT) ||
  isMergeKey(key)

const registerAnchor = (b: Builder, node: Node): void => {
  if (node.anchor !== undefined) b.anchors.set(node.anchor, node)
}

/**
 * Adds a scalar, and resolves its value by its tag or, if it is unquoted, by its text. JSON cannot represent ".inf" or
 * ".nan", so they set `suspicious`, which enables the checks in decode.ts.
 */
export function addScalar(builder: Builder, token: Token, properties: Properties | undefined): void {
  const text = builder.templated ? collapsePlaceholders(token.text) : token.text
  const node: ScalarNode = {
    type: 'scalar',
    start: token.start,
    end: token.end,
    tag: properties?.tag,
    anchor: properties?.anchor,
    style: token.style,
    text,
    value: text,
  }
  if (properties !== undefined && properties.uri !== '') resolveWithTag(builder, node, properties.uri)
  else if (token.style === 'plain') {
    node.value = resolvePlainScalar(text)
    if (typeof node.value === 'number' && !Number.isFinite(node.value)) builder.suspicious = true
  }
  registerAnchor(builder, node)
  attach(builder, node, properties?.start ?? node.start)
}

function resolveWithTag(b: Builder, node: ScalarNode, uri: string): void {
  if (b.templated && hasPlaceholder(node.text)) return
  const resolved = resolveTaggedScalar(uri, node.text)
  b.suspicious = true
  if ('error' in resolved) b.decodeProblems.push({ message: resolved.error, start: node.start, end: node.end })
  else node.value = resolved.value
}

/** Adds a zero-width null for a missing key or value at offset `at`, or after the current key if `at` is -1. */
export function addNull(builder: Builder, at: number, properties: Properties | undefined): void {
  const frame = innermostCollection(builder)
  const offset = Math.max(at >= 0 ? at : (frame?.key?.end ?? frame?.childStart ?? 0), builder.reached)
  const node: ScalarNode = {
    type: 'scalar',
    start: offset,
    end: offset,
    tag: properties?.tag,
    anchor: properties?.anchor,
    style: 'plain',
    text: '',
    value: null,
  }
  if (properties !== undefined && properties.uri !== '') resolveWithTag(builder, node, properties.uri)
  registerAnchor(builder, node)
  attach(builder, node, properties?.start ?? offset)
}

/**
 * Adds an alias, and reports an unknown or cyclic anchor. Unlike in go-yaml, the message has no name, because that can be a
 * password that starts with "*". `suspicious` enables the checks in decode.ts.
 */
export function addAlias(builder: Builder, token: Token): void {
  const { start, end, text: name } = token
  let anchoredNode = builder.anchors.get(name)
  builder.suspicious = true
  if (anchoredNode === undefined) builder.problems.push({ message: 'unknown anchor referenced', start, end })
  else if (builder.openAnchored.has(anchoredNode)) {
    builder.decodeProblems.push({ message: 'anchor value contains itself', start, end })
    anchoredNode = undefined
  }
  attach(builder, { type: 'alias', start, end, tag: undefined, anchor: undefined, name, target: anchoredNode }, start)
}

function open(b: Builder, node: MappingNode | SequenceNode, properties: Properties | undefined): void {
  registerAnchor(b, node)
  if (node.anchor !== undefined) b.openAnchored.add(node)
  const parent = innermostCollection(b)
  if (parent !== undefined && parent.childStart < 0) parent.childStart = properties?.start ?? node.start
  b.frames.push({ node, key: undefined, childStart: -1, loose: false, joined: 0 })
}

export function openMapping(b: Builder, flow: boolean, start: number, properties: Properties | undefined): void {
  const { tag, anchor } = properties ?? NO_PROPERTIES
  open(
    b,
    { type: 'mapping', start: Math.max(start, b.reached), end: start, tag, anchor, flow, entries: [], open: false },
    properties,
  )
}

export function openSequence(b: Builder, flow: boolean, start: number, properties: Properties | undefined): void {
  const { tag, anchor } = properties ?? NO_PROPERTIES
  open(
    b,
    { type: 'sequence', start: Math.max(start, b.reached), end: start, tag, anchor, flow, items: [], open: false },
    properties,
  )
}

const NO_PROPERTIES = { tag: undefined, anchor: undefined }

/** Ends the innermost collection at `end`, or after its last child if `end` is -1. A key without a value gets null. */
export function closeCollection(builder: Builder, end: number): void {
  const frame = builder.frames.pop()
  if (frame === undefined) return
  const { node } = frame
  if (node.type === 'mapping') {
    if (frame.key !== undefined) {
      const { key } = frame
      builder.frames.push(frame)
      addNull(builder, key.end, undefined)
      builder.frames.pop()
    }
    node.end = end >= 0 ? end : (node.entries[node.entries.length - 1]?.end ?? node.start)
  } else node.end = end >= 0 ? end : (node.items[node.items.length - 1]?.end ?? node.start)
  // Copying saves memory: an array grown by push() has capacity for 17 items, and most collections have one or two.
  if (node.type === 'mapping') node.entries = node.entries.slice()
  else node.items = node.items.slice()
  if (node.anchor !== undefined) builder.openAnchored.delete(node)
  attach(builder, node, node.start)
}

/** Adds a finished node without anchor or tag to the collection that contains it. */
export const attachNode = (b: Builder, node: Node): void => attach(b, node, node.start)

/** Closes collections that an error left open, so that the tree contains everything that was read. */
export function closeAllCollections(b: Builder): void {
  while (b.frames.length > 0) closeCollection(b, -1)
}
