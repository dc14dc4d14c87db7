import type { KubernetesObject } from '../../objects/object.ts'
import { supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument, YamlDocument } from '../../yaml/document.ts'
import { lineAt } from '../../yaml/lines.ts'
import { childrenOf, isCollection, type Node, type Span } from '../../yaml/tree.ts'
import { isOwnLine } from '../check/suppression/comment.ts'

/** Whole lines, counted from 0 in the file. The first one stays visible. */
interface FoldingRangeData {
  startLine: number
  endLine: number
  kind?: 'comment' | 'region'
}

/** Returns the folding ranges of one document: mappings, lists, multi-line strings and comment blocks. */
export const findDocumentFoldingRanges = (document: StreamDocument): FoldingRangeData[] =>
  [
    ...foldsIn(document),
    ...supportedObjects('', document).flatMap(({ object }) => (object.embedding ? embeddedFolds(object) : [])),
  ].sort((a, b) => a.startLine - b.startLine || b.endLine - a.endLine)

function foldsIn({ document, line }: StreamDocument): FoldingRangeData[] {
  const lineOf = (offset: number): number => line + lineAt(document.lineStarts, offset)
  return foldsOf(document, document.root, span => [lineOf(span.start), lineOf(span.end)])
}

function embeddedFolds({ root, document, toRange }: KubernetesObject): FoldingRangeData[] {
  return foldsOf(document, root, span => {
    const { start, end } = toRange(span)
    return [start.line, end.line]
  })
}

type ToLines = (span: Span) => [first: number, last: number]

function foldsOf(document: YamlDocument, root: Node | undefined, toLines: ToLines): FoldingRangeData[] {
  const ranges = spansIn(root).map(({ start, end }): [number, number] =>
    toLines({ start, end: foldingEnd(document.text, { start, end }) }),
  )
  const comments = document.comments
    .filter(comment => isOwnLine(comment, document.text))
    .map(({ start }) => toLines({ start, end: start })[0])
  return [...keepLongestPerLine(ranges), ...foldCommentRuns(comments)]
}

/**
 * Returns the span of each entry and item, from its key or dash to the end of its value. Plain scalar values are
 * skipped.
 */
function spansIn(root: Node | undefined): Span[] {
  const spans: Span[] = []
  const stack: Node[] = root ? [root] : []
  for (let node = stack.pop(); node; node = stack.pop()) {
    const children = isCollection(node) ? childrenOf(node) : []
    for (const child of children) {
      const { value } = child
      if (value.type === 'scalar' && value.style === 'plain') continue
      spans.push(child)
      if (value.type !== 'scalar') stack.push(value)
    }
  }
  return spans
}

/** Returns the end of a span without trailing whitespace. */
function foldingEnd(text: string, { start, end }: Span): number {
  let at = end
  while (at > start && /\s/.test(text[at - 1] ?? '')) at--
  return at
}

/** Keeps the longest multi-line range for each start line. */
function keepLongestPerLine(ranges: readonly [first: number, last: number][]): FoldingRangeData[] {
  const ends = new Map<number, number>()
  for (const [first, last] of ranges) {
    if (last > first) ends.set(first, Math.max(last, ends.get(first) ?? 0))
  }
  return Array.from(ends, ([startLine, endLine]) => ({ startLine, endLine }))
}

/** Groups consecutive comment lines into folding ranges. */
function foldCommentRuns(lines: readonly number[]): FoldingRangeData[] {
  const runs: [first: number, last: number][] = []
  for (const line of lines) {
    const last = runs.at(-1)
    if (last && last[1] === line - 1) last[1] = line
    else runs.push([line, line])
  }
  return runs
    .filter(([first, last]) => last > first)
    .map(([startLine, endLine]) => ({ startLine, endLine, kind: 'comment' }))
}
