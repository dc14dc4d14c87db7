import type { PictureNode } from '../picture/picture.ts'
import type { DiagramBox, Point } from './layout.ts'
import { LINE } from './measure.ts'
import { element, escapeXml } from './xml.ts'

export const round = (value: number): number => Math.round(value * 10) / 10

export const textLine = (text: string, x: number, y: number, name: string, anchor?: 'middle'): string =>
  element('text', { class: name, x: round(x), y: round(y), 'text-anchor': anchor }, escapeXml(text))

/** For screen readers, and shown when the pointer is over the element. */
const tooltip = (text: string): string => element('title', {}, escapeXml(text))

const linked = (href: string | undefined, content: string): string =>
  href === undefined ? content : element('a', { href }, content)

export interface Drawn {
  box: DiagramBox
  /** The first line is emphasized. */
  words: readonly string[]
  /** The complete text, for the tooltip. */
  description: string
  href: string | undefined
}

/** Workloads have corners. Nodes for several ends are round and have a dashed border. */
export function drawNode({ type }: PictureNode, { box, words, description, href }: Drawn): string {
  const { x, y, width, height } = box
  const corners = type === 'workload' ? 4 : Math.min(height / 2, 18)
  const rect = { class: 'box', x: round(x), y: round(y), width: round(width), height: round(height), rx: corners }
  const lines = linesIn(box, words, 'name')
  const group = element(
    'g',
    { class: type === 'workload' ? 'node' : 'node crowd' },
    [tooltip(description), element('rect', rect), ...lines].join(''),
  )
  return linked(href, group)
}

/** A line with its arrowhead, and a patch under the label that hides crossing lines. */
export function drawEdge(route: readonly Point[], { box, words, description, href }: Drawn): string {
  const { x, y, width, height } = box
  const patch = { class: 'label', x: round(x), y: round(y), width: round(width), height: round(height), rx: 3 }
  const group = element(
    'g',
    { class: 'edge' },
    [
      tooltip(description),
      element('path', { class: 'line', d: pathData(route), 'marker-end': 'url(#whichrule-reach-arrow)' }),
      element('rect', patch),
      ...linesIn(box, words, 'ports'),
    ].join(''),
  )
  return linked(href, group)
}

/** A line through the points with round corners: each point between the ends is the control point of a curve. */
function pathData(route: readonly Point[]): string {
  const at = ({ x, y }: Point) => `${round(x)},${round(y)}`
  const halfway = (a: Point, b: Point) => at({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 })
  const parts = route.map((point, i) => {
    const [before, next] = [route[i - 1], route[i + 1]]
    if (!before) return `M${at(point)}`
    return next ? `L${halfway(before, point)}Q${at(point)} ${halfway(point, next)}` : `L${at(point)}`
  })
  return parts.join('')
}

const linesIn = ({ x, y, width, height }: DiagramBox, words: readonly string[], first: string): string[] => {
  const top = y + (height - words.length * LINE) / 2
  return words.map((word, i) =>
    textLine(word, x + width / 2, top + LINE * (i + 0.75), i === 0 ? first : 'dim', 'middle'),
  )
}

export const ARROW = element(
  'defs',
  {},
  element(
    'marker',
    {
      id: 'whichrule-reach-arrow',
      viewBox: '0 0 8 8',
      refX: 7,
      refY: 4,
      markerWidth: 8,
      markerHeight: 8,
      markerUnits: 'userSpaceOnUse',
      orient: 'auto-start-reverse',
    },
    element('path', { class: 'head', d: 'M0,0L8,4L0,8z' }),
  ),
)
