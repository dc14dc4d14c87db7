import type { YamlDocument } from '../document.ts'
import { parseDocument } from '../parse/parse-document.ts'
import { mapFlowScalarText } from '../scalar-text/quoted-text.ts'
import { hostEnd, hostSpan, hostStart, type ScalarText } from '../scalar-text/runs.ts'
import { applySpanEdits, type SpanEdit } from '../span-edit.ts'
import type { ScalarNode } from '../tree.ts'
import { detectLineEnding, lineStart } from './lines.ts'
import { doubleQuoted } from './quote.ts'

/**
 * Converts edits of a scalar's text to edits of the document that contains it: indents new lines of a block scalar, and
 * escapes quotes and backslashes. [] if the scalar would then not have the edited text.
 */
export function toHostEdits(
  host: YamlDocument,
  node: ScalarNode,
  scalar: ScalarText,
  edits: readonly SpanEdit[],
): SpanEdit[] {
  const { indent } = scalar
  const attemptedEdits = edits.map(edit =>
    indent === undefined ? quotedEdit(node, scalar, edit) : blockEdit(host.text, scalar, indent, edit),
  )
  const convertedEdits = attemptedEdits.filter(edit => edit !== undefined)
  if (convertedEdits.length < edits.length) return []
  return reparseEditedScalar(host, node, scalar, convertedEdits) === applySpanEdits(scalar.text, edits)
    ? convertedEdits
    : []
}

/**
 * Converts an edit inside a quoted scalar to a host edit. Returns undefined for a line break in single quotes, and for
 * plain scalars, whose rules depend on the context.
 */
function quotedEdit(node: ScalarNode, scalar: ScalarText, { span, newText }: SpanEdit): SpanEdit | undefined {
  if (node.style === 'plain') return undefined
  const spanInHost = hostSpan(scalar, span)
  if (node.style === 'double') return { span: spanInHost, newText: doubleQuoted(newText).slice(1, -1) }
  return newText.includes('\n') ? undefined : { span: spanInHost, newText: newText.replaceAll("'", "''") }
}

/**
 * Converts an edit of a block scalar's decoded text to an edit of the YAML source `host`. Whole lines are added or
 * removed with their indentation.
 */
function blockEdit(host: string, scalar: ScalarText, indent: number, { span, newText }: SpanEdit): SpanEdit {
  const { text } = scalar
  const startsAtLineStart = startsLine(text, span.start)
  const endsAtLineStart = startsLine(text, span.end)
  const endsLine = newText === '' ? startsAtLineStart : newText.endsWith('\n')
  const isWholeLine = startsAtLineStart && (endsAtLineStart || newText !== '')
  const pad = ' '.repeat(indent)
  const lines = newText.split('\n').map((line, i) => (line === '' || (i === 0 && !isWholeLine) ? line : pad + line))
  const start = hostStart(scalar, span.start)
  const end = endsAtLineStart ? hostStart(scalar, span.end) : hostEnd(scalar, span.end)
  return {
    span: {
      start: isWholeLine ? lineStart(host, start) : start,
      end: endsAtLineStart && endsLine ? lineStart(host, end) : Math.max(start, end),
    },
    newText: lines.join(detectLineEnding(host)) + (!endsAtLineStart && newText.endsWith('\n') ? pad : ''),
  }
}

const ENDS_LINE = /[\n\r]$/

const startsLine = (text: string, offset: number): boolean => offset === 0 || text[offset - 1] === '\n'

/**
 * Applies host edits to the scalar's source and reparses it, to verify them. Returns the new text, or undefined if the
 * result is not a scalar of the same style.
 */
function reparseEditedScalar(
  host: YamlDocument,
  node: ScalarNode,
  scalar: ScalarText,
  edits: readonly SpanEdit[],
): string | undefined {
  const end = Math.max(endOfScalar(host.text, node), hostEnd(scalar, scalar.text.length))
  const relativeEdits = edits.map(({ span, newText }) => ({
    span: { start: span.start - node.start, end: span.end - node.start },
    newText,
  }))
  const oldSource = host.text.slice(node.start, end)
  const newSource = applySpanEdits(oldSource, relativeEdits)
  // The text that follows in the document would become part of the block's last line.
  if (ENDS_LINE.test(oldSource) && !ENDS_LINE.test(newSource) && end < host.text.length) return undefined
  if (scalar.indent === undefined)
    return mapFlowScalarText(newSource, { ...node, start: 0, end: newSource.length })?.text
  // The scalar is reparsed under a key in column 0, so its indentation indicator has to become absolute.
  const reindentedText = newSource.replace(/^(.[-+]?)[1-9]/, `$1${scalar.indent}`)
  const { root } = parseDocument(`x: ${reindentedText}`)
  const value = root?.type === 'mapping' && root.entries.length === 1 ? root.entries[0]?.value : undefined
  return value?.type === 'scalar' && value.style === node.style ? value.text : undefined
}

/** Includes the empty lines after a block that keeps them. */
function endOfScalar(text: string, { start, end }: ScalarNode): number {
  if (!/^[|>][1-9]?\+/.test(text.slice(start, start + 3))) return end
  let at = end
  while (text[at] === '\n' || text.startsWith('\r\n', at)) at += text[at] === '\n' ? 1 : 2
  return at
}
