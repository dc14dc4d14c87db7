import type { Reach } from '../../../api/reach.ts'
import { moveCommonMarksToNotes } from '../picture/common-marks.ts'
import { buildReachPicture, type Picture, type PictureEdge, type PictureNode } from '../picture/picture.ts'
import { allowedPortsInWords, numbersOfAllowingRules, verdictReasonInWords } from '../words.ts'
import { drawArrow, drawNode, drawTextLine, roundToTenth } from './draw.ts'
import { type Arrow, layOutDiagram, NOWHERE } from './layout.ts'
import { LINE, type Size, shortenLabel, wrapText } from './measure.ts'
import { escapeXml, xmlElement } from './xml.ts'

interface SvgOptions {
  /** The nonce of a page whose content security policy allows no other styles. */
  nonce?: string
  /** The notes that the page shows itself. A page also has the title. */
  pageNotes?: readonly string[]
  /** The link of a connection, by the number of its rule. */
  ruleLink?(rule: number): string | undefined
  /** The link of a workload, by the number of its end. */
  endLink?(end: number): string | undefined
}

const MARGIN = 6
/** Lines of text are wrapped at these widths. */
const BOX_TEXT = 162
const MIN_WIDTH = 320

/** A picture of allowed connections with ports on the arrows, for light and dark themes. */
export function renderReachSvg(reach: Reach, options: SvgOptions = {}): string {
  const picture = aroundFocus(reach, moveCommonMarksToNotes(reach, buildReachPicture(reach)))
  const drawing = drawPicture(reach, picture, options)
  const width = Math.max(drawing.width, MIN_WIDTH)
  const title = options.pageNotes ? [] : wrapText(picture.title, MIN_WIDTH - 2 * LINE)
  const top = MARGIN + title.length * LINE
  const notes = picture.notes.flatMap(note => (options.pageNotes?.includes(note) ? [] : wrapText(note, width)))
  const content = [
    xmlElement('title', { id: TITLE }, escapeXml(picture.title)),
    xmlElement('desc', { id: DESCRIPTION }, escapeXml(describePicture(reach, picture))),
    xmlElement('style', { nonce: options.nonce }, STYLE),
    xmlElement('rect', { class: 'back', width: '100%', height: '100%' }),
    ...title.map((line, i) => drawTextLine(line, MARGIN, MARGIN + LINE * (i + 0.75), 'title')),
    xmlElement('g', { transform: `translate(${MARGIN},${top})` }, drawing.parts.join('\n')),
    ...notes.map((note, i) => drawTextLine(note, MARGIN, top + drawing.height + LINE * (i + 1.5), 'dim')),
  ]
  const height = top + drawing.height + (notes.length > 0 ? LINE * (notes.length + 1) : 0) + MARGIN
  return `${xmlElement('svg', root(width + 2 * MARGIN, height, options), content.join('\n'))}\n`
}

/** The workload that the picture is about, if there is only one. */
const isFocus = ({ scope, inScope }: Reach, { type, end }: PictureNode): boolean =>
  scope !== '' && inScope === 1 && type === 'workload' && end === 0

/** Its callers are above it, and the others below. */
function aroundFocus(reach: Reach, picture: Picture): Picture {
  const focus = picture.nodes.findIndex(node => isFocus(reach, node))
  const callers = picture.edges.flatMap(({ from, to }) => (to === focus ? from : []))
  const order = [...new Set([...callers, focus, ...picture.nodes.keys()])].filter(i => i >= 0)
  const edges = picture.edges.map(edge => ({ ...edge, from: order.indexOf(edge.from), to: order.indexOf(edge.to) }))
  return { ...picture, nodes: order.flatMap(i => picture.nodes[i] ?? []), edges }
}

const TITLE = 'whichrule-reach-title'
const DESCRIPTION = 'whichrule-reach-desc'

/** With links, screen readers must not treat it as a single image. */
const root = (width: number, height: number, { ruleLink, endLink }: SvgOptions) => ({
  xmlns: 'http://www.w3.org/2000/svg',
  class: 'whichrule-reach',
  viewBox: `0 0 ${roundToTenth(width)} ${roundToTenth(height)}`,
  width: roundToTenth(width),
  height: roundToTenth(height),
  role: ruleLink || endLink ? 'group' : 'img',
  'aria-labelledby': `${TITLE} ${DESCRIPTION}`,
})

const sentence = (reach: Reach, { nodes }: Picture, { from, to, verdict }: PictureEdge): string =>
  `${nodes[from]?.title} to ${nodes[to]?.title}: ${allowedPortsInWords(verdict)}, ${verdictReasonInWords(reach, verdict)}`

function drawPicture(reach: Reach, picture: Picture, { ruleLink, endLink }: SvgOptions): Size & { parts: string[] } {
  const wrap = (text: string) => wrapText(shortenLabel(text), BOX_TEXT)
  const nodes = picture.nodes.map(node => ({ node, words: wrap(node.title), marks: node.marks.flatMap(wrap) }))
  const arrows = arrowsOf(reach, picture)
  const texts = nodes.map(({ words, marks }) => [...words, ...marks])
  const layout = layOutDiagram(texts, arrows)
  const lines = arrows.map(({ label: words, edges }, i) => {
    const { routes = [], lane = 0, label: box = NOWHERE } = layout.arrows[i] ?? {}
    const [firstEdgeRules = [], ...others] = edges.map(({ verdict }) => numbersOfAllowingRules(reach, verdict))
    const rule =
      firstEdgeRules.find(ruleNumber => others.every(rules => rules.includes(ruleNumber))) ?? firstEdgeRules[0]
    const description = edges.map(edge => sentence(reach, picture, edge)).join('\n')
    const href = rule === undefined ? undefined : ruleLink?.(rule)
    // A line from most boxes says little about each, so it stays in the background.
    const look = edges.length > Math.max(2, nodes.length / 2) ? 'common' : `lane${lane % 5}`
    return { lane, xml: drawArrow(routes, look, { box, words, description, href }) }
  })
  // Lines leave a box together, and the one that turns first is on top.
  const outerFirst = lines.sort((a, b) => b.lane - a.lane).map(({ xml }) => xml)
  const boxes = nodes.map(({ node, words, marks }, i) =>
    drawNode(isFocus(reach, node) ? 'focus' : node.type, marks, {
      box: layout.boxes[i] ?? NOWHERE,
      words,
      description: [node.title, ...node.marks].join('; '),
      href: node.end === undefined ? undefined : endLink?.(node.end),
    }),
  )
  return { width: layout.width, height: layout.height, parts: [...outerFirst, ...boxes] }
}

/** Connections are one arrow if the same ingress rules allow the same ports of one node. */
function arrowsOf(reach: Reach, picture: Picture): (Arrow & { edges: PictureEdge[] })[] {
  const arrows = new Map<string, Arrow & { edges: PictureEdge[] }>()
  for (const edge of picture.edges) {
    const ports = allowedPortsInWords(edge.verdict)
    const rules = numbersOfAllowingRules(reach, edge.verdict).filter(
      ruleNumber => reach.rules[ruleNumber]?.direction === 'ingress',
    )
    const key = `${edge.to} ${ports} ${rules}`
    const edges = [...(arrows.get(key)?.edges ?? []), edge]
    const label = shortenLabel(ports).split(', ')
    arrows.set(key, { edges, sources: edges.map(({ from }) => from), target: edge.to, label })
  }
  return [...arrows.values()]
}

/** A description for screen readers. */
function describePicture(reach: Reach, picture: Picture): string {
  const marked = picture.nodes.flatMap(({ title, marks }) =>
    marks.length > 0 ? [`${title}: ${marks.join(', ')}`] : [],
  )
  return [...picture.edges.map(edge => sentence(reach, picture, edge)), ...marked]
    .map(statement => `${statement}.`)
    .join(' ')
}

/** Custom properties, so that the surrounding page can set the colors of its theme. */
const STYLE = `
.whichrule-reach { --wr-back: #ffffff; --wr-text: #1f2328; --wr-dim: #59636e; --wr-line: #6e7781; --wr-node: #f6f8fa; --wr-edge: #d1d9e0; --wr-mark: #0969da; font: 12px system-ui, sans-serif; }
@media (prefers-color-scheme: dark) { .whichrule-reach { --wr-back: #0d1117; --wr-text: #f0f6fc; --wr-dim: #9198a1; --wr-line: #848d97; --wr-node: #161b22; --wr-edge: #3d444d; --wr-mark: #4493f8; } }
.whichrule-reach .back { fill: var(--wr-back); }
.whichrule-reach text { fill: var(--wr-text); }
.whichrule-reach .dim { fill: var(--wr-dim); }
.whichrule-reach .title { font-weight: 600; }
.whichrule-reach .box { fill: var(--wr-node); stroke: var(--wr-edge); }
.whichrule-reach .crowd .box { stroke-dasharray: 4 3; }
.whichrule-reach .focus .box { stroke: var(--wr-mark); stroke-width: 3; fill: var(--wr-mark); fill-opacity: 0.15; }
.whichrule-reach .common { color: var(--wr-line); stroke-width: 1; }
.whichrule-reach .lane0 { color: #2f81f7; } .whichrule-reach .lane1 { color: #c96a12; } .whichrule-reach .lane2 { color: #1f9688; } .whichrule-reach .lane3 { color: #b55bd6; } .whichrule-reach .lane4 { color: #948a00; }
.whichrule-reach .edge { stroke-width: 1.8; }
.whichrule-reach .line { fill: none; stroke: currentColor; }
.whichrule-reach .head { fill: currentColor; }
.whichrule-reach .label { fill: var(--wr-back); }
.whichrule-reach a:focus .line, .whichrule-reach .edge:hover .line { stroke: var(--wr-text); stroke-width: 3.5; }
.whichrule-reach a:focus .box, .whichrule-reach a:hover .box { stroke: var(--wr-mark); stroke-width: 2; }
`.trim()
