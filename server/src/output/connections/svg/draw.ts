import { escapeXml } from '../../../base/escape-xml.ts'
import type { NodeContent } from '../picture/actors.ts'
import { type DiagramBox, PADDING } from './layout.ts'
import { LINE, measureText } from './measure.ts'
import { xmlElement } from './xml.ts'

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

/** Draws the workload of a band. Its text is at the top, where it is visible without scrolling. */
export function drawWorkload(marks: readonly string[], { box, words, description, href }: Drawn): string {
  const lines = [...words, ...marks]
  const textBox = { ...box, height: measureText(lines, PADDING).height }
  const text = linesIn(textBox, lines, i => (i < words.length ? 'name' : 'dim'))
  return linked(href, xmlElement('g', { class: 'node focus' }, tooltip(description) + rectangle('box', box, 4) + text))
}

/** Draws a caller or a destination. Addresses and pods that are not in the files have a round, dashed border. */
export function drawPeer(type: NodeContent['type'], { box, words, description, href }: Drawn): string {
  const [name, radius] = type === 'workload' ? ['node', 4] : ['node group', 12]
  const content = tooltip(description) + rectangle('box', box, radius) + linesIn(box, words, () => 'name')
  return linked(href, xmlElement('g', { class: name }, content))
}

/** Draws an arrow from left to right through its box, with a label that hides the middle of the line. */
export function drawArrow({ box, words, description, href }: Drawn): string {
  const [start, end, y] = [box.x, box.x + box.width, box.y + box.height / 2].map(roundToTenth)
  const line = xmlElement('path', { class: 'line', d: `M${start},${y}H${end}` })
  const head = xmlElement('path', { class: 'head', d: `M${end},${y}l-8,-4v8z` })
  const { width } = measureText(words, 2)
  const label = rectangle('label', { ...box, x: box.x + (box.width - width) / 2, width }, 0)
  const content = tooltip(description) + line + head + label + linesIn(box, words, () => 'ports')
  return linked(href, xmlElement('g', { class: 'edge' }, content))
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

function linesIn({ x, y, width, height }: DiagramBox, words: readonly string[], classOf: (line: number) => string) {
  const top = y + (height - words.length * LINE) / 2
  return words
    .map((word, i) => drawTextLine(word, x + width / 2, top + LINE * (i + 0.75), classOf(i), 'middle'))
    .join('')
}
