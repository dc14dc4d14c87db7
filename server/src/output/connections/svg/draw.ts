import type { PictureNode } from '../picture/picture.ts'
import type { DiagramBox, Point } from './layout.ts'
import { LINE } from './measure.ts'
import { escapeXml, xmlElement } from './xml.ts'

export const roundToTenth = (value: number): number => Math.round(value * 10) / 10

export const drawTextLine = (text: string, x: number, y: number, name: string, anchor?: 'middle'): string =>
  xmlElement('text', { class: name, x: roundToTenth(x), y: roundToTenth(y), 'text-anchor': anchor }, escapeXml(text))

/** For screen readers, and shown when the pointer is over the element. */
const tooltip = (text: string): string => xmlElement('title', {}, escapeXml(text))

const linked = (href: string | undefined, content: string): string =>
  href === undefined ? content : xmlElement('a', { href }, content)

interface Drawn {
  box: DiagramBox
  words: readonly string[]
  /** The complete text, for the tooltip. */
  description: string
  href: string | undefined
}

/** Workloads have corners. Nodes for several ends are round and have a dashed border. */
export function drawNode(type: PictureNode['type'] | 'focus', marks: readonly string[], drawn: Drawn): string {
  const { box, words, description, href } = drawn
  const name = type === 'workload' ? 'node' : type === 'focus' ? 'node focus' : 'node crowd'
  const rect = rectangle('box', box, name === 'node crowd' ? 12 : 4)
  const lines = linesIn(box, [...words, ...marks], i => (i < words.length ? 'name' : 'dim'))
  return linked(href, xmlElement('g', { class: name }, tooltip(description) + rect + lines))
}

/** Lines with one arrowhead, and a patch that hides them under the label. */
export function drawArrow(routes: readonly Point[][], look: string, { box, words, description, href }: Drawn): string {
  const { x = 0, y = 0 } = routes[0]?.at(-1) ?? {}
  const line = xmlElement('path', { class: 'line', d: routes.map(pathData).join('') })
  const head = xmlElement('path', { class: 'head', d: `M${roundToTenth(x)},${roundToTenth(y)}l8,-4v8z` })
  const label = rectangle('label', box, 0) + linesIn(box, words, () => 'ports')
  return linked(
    href,
    xmlElement('g', { class: 'edge' }, tooltip(description) + xmlElement('g', { class: look }, line + head) + label),
  )
}

const rectangle = (name: string, { x, y, width, height }: DiagramBox, rx: number): string =>
  xmlElement('rect', {
    class: name,
    x: roundToTenth(x),
    y: roundToTenth(y),
    width: roundToTenth(width),
    height: roundToTenth(height),
    rx,
  })

const CORNER = 6

/** Horizontal and vertical parts with round corners, which tell a line that joins another from one that crosses it. */
function pathData(route: readonly Point[]): string {
  const near = ({ x, y }: Point, otherPoint: Point = { x, y }) =>
    `${roundToTenth(x + CORNER * Math.sign(otherPoint.x - x))},${roundToTenth(y + CORNER * Math.sign(otherPoint.y - y))}`
  const parts = route.map((point, i) => {
    const [before, next] = [route[i - 1], route[i + 1]]
    if (!before) return `M${near(point)}`
    return next ? `L${near(point, before)}Q${near(point)} ${near(point, next)}` : `L${near(point)}`
  })
  return parts.join('')
}

function linesIn({ x, y, width, height }: DiagramBox, words: readonly string[], classOf: (line: number) => string) {
  const top = y + (height - words.length * LINE) / 2
  return words
    .map((word, i) => drawTextLine(word, x + width / 2, top + LINE * (i + 0.75), classOf(i), 'middle'))
    .join('')
}
