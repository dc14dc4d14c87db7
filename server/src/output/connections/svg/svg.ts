import { formatShortList, identity } from '../../../analyzers/quoting.ts'
import type { Reach } from '../../../api/reach.ts'
import { type Picture, type PictureEdge, pictureOf } from '../picture/picture.ts'
import { allowedPortsInWords, numbersOfAllowingRules, reasonInWords } from '../words.ts'
import { ARROW, drawEdge, drawNode, round, textLine } from './draw.ts'
import { type DiagramLayout, diagramLayout, MIN_WIDTH } from './layout.ts'
import { LINE, labelText, wrapText } from './measure.ts'
import { element, escapeXml } from './xml.ts'

interface SvgOptions {
  /** The nonce of a page whose content security policy allows no other styles. */
  nonce?: string
  /** The link of a connection, by the number of its rule. */
  ruleLink?(rule: number): string | undefined
  /** The link of a workload, by the number of its end. */
  endLink?(end: number): string | undefined
}

const MARGIN = 20

/** A picture of allowed connections with ports and policies on the arrows, for light and dark themes. */
export function svgOf(reach: Reach, options: SvgOptions = {}): string {
  const picture = pictureOf(reach)
  const edgeWords = picture.edges.map(edge => labelOf(reach, edge).map(labelText))
  const nodeWords = picture.nodes.map(({ title, marks }) => [title, ...marks].map(labelText))
  const layout = diagramLayout(picture, { nodes: nodeWords, edges: edgeWords })
  const width = Math.max(layout.width, MIN_WIDTH)
  const top = MARGIN + 2 * LINE
  const notes = picture.notes.flatMap(note => wrapText(note, width))
  const drawing = [
    ...edgesIn(reach, picture, layout, edgeWords, options),
    ...nodesIn(picture, layout, nodeWords, options),
  ]
  const content = [
    element('title', { id: TITLE }, escapeXml(picture.title)),
    element('desc', { id: DESCRIPTION }, escapeXml(describePicture(reach, picture))),
    element('style', { nonce: options.nonce }, STYLE),
    ARROW,
    element('rect', { class: 'back', width: '100%', height: '100%' }),
    textLine(picture.title, MARGIN, MARGIN + LINE, 'title'),
    element('g', { transform: `translate(${MARGIN},${top})` }, drawing.join('\n')),
    ...notes.map((note, i) => textLine(note, MARGIN, top + layout.height + LINE * (i + 2), 'dim')),
  ]
  const height = top + layout.height + (notes.length > 0 ? LINE * (notes.length + 1) : 0) + MARGIN
  return `${element('svg', root(width + 2 * MARGIN, height, options), content.join('\n'))}\n`
}

const TITLE = 'whichrule-reach-title'
const DESCRIPTION = 'whichrule-reach-desc'

/** With links, screen readers must not treat it as a single image. */
const root = (width: number, height: number, { ruleLink, endLink }: SvgOptions) => ({
  xmlns: 'http://www.w3.org/2000/svg',
  class: 'whichrule-reach',
  viewBox: `0 0 ${round(width)} ${round(height)}`,
  width: round(width),
  height: round(height),
  role: ruleLink || endLink ? 'group' : 'img',
  'aria-labelledby': `${TITLE} ${DESCRIPTION}`,
})

/** "TCP 5432", and below it the policies that allow it. */
function labelOf(reach: Reach, { verdict }: PictureEdge): string[] {
  const policies = numbersOfAllowingRules(reach, verdict).flatMap(number => {
    const rule = reach.rules[number]
    return rule ? (reach.policies[rule.policy]?.title ?? []) : []
  })
  return [allowedPortsInWords(verdict), formatShortList([...new Set(policies)], identity)]
}

const sentence = (reach: Reach, { nodes }: Picture, { from, to, verdict }: PictureEdge): string =>
  `${nodes[from]?.title} to ${nodes[to]?.title}: ${allowedPortsInWords(verdict)}, ${reasonInWords(reach, verdict)}`

const edgesIn = (reach: Reach, picture: Picture, layout: DiagramLayout, words: string[][], { ruleLink }: SvgOptions) =>
  picture.edges.map((edge, i) => {
    const [rule] = numbersOfAllowingRules(reach, edge.verdict)
    return drawEdge(layout.routes[i] ?? [], {
      box: layout.labels[i] ?? NOWHERE,
      words: words[i] ?? [],
      description: sentence(reach, picture, edge),
      href: rule === undefined ? undefined : ruleLink?.(rule),
    })
  })

const nodesIn = ({ nodes }: Picture, layout: DiagramLayout, words: string[][], { endLink }: SvgOptions) =>
  nodes.map((node, i) =>
    drawNode(node, {
      box: layout.nodes[i] ?? NOWHERE,
      words: words[i] ?? [],
      description: [node.title, ...node.marks].join('; '),
      href: node.end === undefined ? undefined : endLink?.(node.end),
    }),
  )

const NOWHERE = { x: 0, y: 0, width: 0, height: 0 }

/** A description for screen readers. */
function describePicture(reach: Reach, picture: Picture): string {
  const marked = picture.nodes.flatMap(({ title, marks }) =>
    marks.length > 0 ? [`${title}: ${marks.join(', ')}`] : [],
  )
  return [...picture.edges.map(edge => sentence(reach, picture, edge)), ...marked].map(one => `${one}.`).join(' ')
}

/** Custom properties, so that the surrounding page can set the colors of its theme. */
const STYLE = `
.whichrule-reach { --wr-back: #ffffff; --wr-text: #1f2328; --wr-dim: #59636e; --wr-line: #6e7781; --wr-node: #f6f8fa; --wr-edge: #d1d9e0; --wr-mark: #0969da; font: 12px system-ui, sans-serif; }
@media (prefers-color-scheme: dark) { .whichrule-reach { --wr-back: #0d1117; --wr-text: #f0f6fc; --wr-dim: #9198a1; --wr-line: #848d97; --wr-node: #161b22; --wr-edge: #3d444d; --wr-mark: #4493f8; } }
.whichrule-reach .back { fill: var(--wr-back); }
.whichrule-reach text { fill: var(--wr-text); }
.whichrule-reach .dim { fill: var(--wr-dim); font-size: 11px; }
.whichrule-reach .title { font-size: 14px; font-weight: 600; }
.whichrule-reach .ports { font-weight: 600; }
.whichrule-reach .box { fill: var(--wr-node); stroke: var(--wr-edge); }
.whichrule-reach .crowd .box { stroke-dasharray: 4 3; }
.whichrule-reach .line { fill: none; stroke: var(--wr-line); }
.whichrule-reach .head { fill: var(--wr-line); }
.whichrule-reach .label { fill: var(--wr-back); opacity: 0.85; }
.whichrule-reach a:focus .line, .whichrule-reach .edge:hover .line { stroke: var(--wr-mark); stroke-width: 2; }
.whichrule-reach a:focus .box, .whichrule-reach a:hover .box { stroke: var(--wr-mark); }
`.trim()
