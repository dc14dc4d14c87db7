import type { Reach, ReachVerdict } from '../../../api/reach.ts'
import { escapeXml } from '../../../base/escape-xml.ts'
import { listElsewhereSentences } from '../elsewhere.ts'
import type { NodeContent } from '../picture/actors.ts'
import { type Band, type BandPeer, buildBands } from '../picture/bands.ts'
import { formatReachTitle } from '../picture/notes.ts'
import { formatAllowedPorts, formatDenialsElsewhere, formatVerdictReason, numbersOfAllowingRules } from '../words.ts'
import { drawArrow, drawPeer, drawTextLine, drawWorkload, roundToTenth } from './draw.ts'
import { layOutBands, type RowText } from './layout.ts'
import { LINE, type Size, shortenLabel, wrapText } from './measure.ts'
import { xmlElement } from './xml.ts'

export interface DrawnConnection {
  from: NodeContent
  to: NodeContent
  verdict: ReachVerdict
}

interface SvgOptions {
  /** The nonce of a page whose content security policy allows no other styles. */
  nonce?: string
  /** The notes that the page shows itself. A page also has the title. */
  pageNotes?: readonly string[]
  /** The link of a connection, by the number of its rule. */
  ruleLink?(rule: number): string | undefined
  /** The link of a connection to its answer. It takes precedence over `ruleLink`. */
  answerLink?(connection: DrawnConnection): string | undefined
  /** The link of a workload, by the number of its end. */
  endLink?(end: number): string | undefined
}

const FONT_SIZE = 12
const MARGIN = 6
/** Lines of text are wrapped at these widths. */
const BOX_TEXT = 162
const MIN_WIDTH = 320

/** A picture of allowed connections with ports on the arrows, for light and dark themes. */
export function renderReachSvg(reach: Reach, options: SvgOptions = {}): string {
  const picture = { ...buildBands(reach), title: formatReachTitle(reach) }
  const bands = picture.bands.map(band => addBandLabels(reach, band))
  const drawing = (options.pageNotes ? drawStacked : drawBands)(reach, bands, options)
  const width = Math.max(drawing.width, MIN_WIDTH)
  // `pageNotes` is set if the SVG is embedded in a page, which shows the title and these notes itself.
  const title = options.pageNotes ? [] : wrapText(picture.title, MIN_WIDTH - 2 * LINE)
  const top = MARGIN + title.length * LINE
  const sentences = [...(options.pageNotes ? [] : listElsewhereSentences(reach)), ...picture.notes]
  const notes = sentences.flatMap(note => (options.pageNotes?.includes(note) ? [] : wrapText(note, width)))
  const content = [
    xmlElement('title', { id: TITLE }, escapeXml(picture.title)),
    xmlElement('desc', { id: DESCRIPTION }, escapeXml(describeBands(bands))),
    xmlElement('style', { nonce: options.nonce }, STYLE),
    xmlElement('rect', { class: 'back', width: '100%', height: '100%' }),
    ...title.map((line, i) => drawTextLine(line, MARGIN, MARGIN + LINE * (i + 0.75), 'title')),
    xmlElement('g', { transform: `translate(${MARGIN},${top})` }, drawing.parts.join('\n')),
    ...notes.map((note, i) => drawTextLine(note, MARGIN, top + drawing.height + LINE * (i + 1.5), 'dim')),
  ]
  const height = top + drawing.height + (notes.length > 0 ? LINE * (notes.length + 1) : 0) + MARGIN
  return `${xmlElement('svg', root(width + 2 * MARGIN, height, options), content.join('\n'))}\n`
}

const TITLE = 'whichrule-reach-title'
const DESCRIPTION = 'whichrule-reach-desc'

/** With links, screen readers must not treat it as a single image. */
const root = (width: number, height: number, { ruleLink, endLink, pageNotes }: SvgOptions) => ({
  xmlns: 'http://www.w3.org/2000/svg',
  class: 'whichrule-reach',
  viewBox: `0 0 ${roundToTenth(width)} ${roundToTenth(height)}`,
  // In a page, the picture scales with the page's font.
  width: pageNotes ? `${roundToTenth(width / FONT_SIZE)}em` : roundToTenth(width),
  height: pageNotes ? undefined : roundToTenth(height),
  role: ruleLink || endLink ? 'group' : 'img',
  'aria-labelledby': `${TITLE} ${DESCRIPTION}`,
})

type Row = BandPeer & RowText & DrawnConnection & { sentence: string }

/** A band with its lines of text. */
interface WordedBand extends Band {
  name: string[]
  lines: string[]
  callers: Row[]
  destinations: Row[]
}

const wrap = (text: string): string[] => wrapText(shortenLabel(text), BOX_TEXT)

/** Adds the wrapped labels and the descriptions for a workload, its callers and its destinations. */
function addBandLabels(reach: Reach, band: Band): WordedBand {
  const toRow = ({ peer, verdict }: BandPeer, from: NodeContent, to: NodeContent): Row => {
    const ports = formatAllowedPorts(verdict)
    const sentence = `${from.title} to ${to.title}: ${ports}, ${formatVerdictReason(reach, verdict)}`
    const denials = verdict.deniedElsewhere ? wrap(`(${formatDenialsElsewhere(verdict)})`) : []
    return {
      peer,
      verdict,
      from,
      to,
      sentence,
      name: wrap(peer.title),
      ports: [...shortenLabel(ports).split(', '), ...denials],
    }
  }
  const nameLines = wrap(band.workload.title)
  return {
    ...band,
    name: nameLines,
    lines: [...nameLines, ...band.marks.flatMap(wrap)],
    callers: band.callers.map(row => toRow(row, row.peer, band.workload)),
    destinations: band.destinations.map(row => toRow(row, band.workload, row.peer)),
  }
}

type Drawing = Size & { parts: string[] }

/** Draws the outgoing connections below the incoming ones, so that the picture fits next to an editor at full size. */
function drawStacked(reach: Reach, bands: readonly WordedBand[], options: SvgOptions): Drawing {
  const incomingBands = bands
    .filter(({ callers, destinations }) => callers.length > 0 || destinations.length === 0)
    .map(band => ({ ...band, destinations: [] }))
  const outgoingBands = bands.filter(band => band.destinations.length > 0).map(band => ({ ...band, callers: [] }))
  const incoming = drawBands(reach, incomingBands, options)
  const outgoing = drawBands(reach, outgoingBands, options)
  const top = incoming.height + LINE
  return {
    width: Math.max(incoming.width, outgoing.width),
    height: top + outgoing.height,
    parts: [...incoming.parts, xmlElement('g', { transform: `translate(0,${top})` }, outgoing.parts.join('\n'))],
  }
}

/** Draws each workload with its peers and arrows as SVG elements. An arrow links to its answer, or else to its first rule. */
function drawBands(reach: Reach, bands: readonly WordedBand[], { answerLink, ruleLink, endLink }: SvgOptions): Drawing {
  const layout = layOutBands<Row, WordedBand>(bands)
  const linkOf = ({ ends: [endIndex] }: NodeContent) => (endIndex === undefined ? undefined : endLink?.(endIndex))
  const parts = layout.bands.flatMap(({ band: { workload, marks, name: nameLines, lines }, box, rows }) => [
    drawWorkload(lines.slice(nameLines.length), {
      box,
      words: nameLines,
      description: [workload.title, ...marks].join('; '),
      href: linkOf(workload),
    }),
    ...rows.flatMap(row => {
      const [ruleIndex] = numbersOfAllowingRules(reach, row.verdict)
      const href = answerLink?.(row) ?? (ruleIndex === undefined ? undefined : ruleLink?.(ruleIndex))
      return [
        drawPeer(row.peer.type, { box: row.box, words: row.name, description: row.peer.title, href: linkOf(row.peer) }),
        drawArrow({ box: row.arrow, words: row.ports, description: row.sentence, href }),
      ]
    }),
  ])
  return { width: layout.width, height: layout.height, parts }
}

/** Describes the diagram for screen readers. A connection that is in two bands is described once. */
function describeBands(bands: readonly WordedBand[]): string {
  const connections = bands.flatMap(band => [...band.callers, ...band.destinations]).map(({ sentence }) => sentence)
  const marked = bands.flatMap(({ workload, marks }) =>
    marks.length > 0 ? `${workload.title}: ${marks.join(', ')}` : [],
  )
  return [...new Set(connections), ...marked].map(statement => `${statement}.`).join(' ')
}

/** Custom properties, so that the surrounding page can set the colors of its theme. */
const STYLE = `
.whichrule-reach { --wr-back: #ffffff; --wr-text: #1f2328; --wr-dim: #59636e; --wr-line: #6e7781; --wr-node: #f6f8fa; --wr-edge: #d1d9e0; --wr-mark: #0969da; }
@media (prefers-color-scheme: dark) { .whichrule-reach { --wr-back: #0d1117; --wr-text: #f0f6fc; --wr-dim: #9198a1; --wr-line: #848d97; --wr-node: #161b22; --wr-edge: #3d444d; --wr-mark: #4493f8; } }
.whichrule-reach .back { fill: var(--wr-back); }
.whichrule-reach text { fill: var(--wr-text); font: ${FONT_SIZE}px system-ui, sans-serif; }
.whichrule-reach .dim { fill: var(--wr-dim); }
.whichrule-reach .title { font-weight: 600; }
.whichrule-reach .box { fill: var(--wr-node); stroke: var(--wr-edge); }
.whichrule-reach .group .box { stroke-dasharray: 4 3; }
.whichrule-reach .focus .box { stroke: var(--wr-mark); stroke-width: 2; fill: var(--wr-mark); fill-opacity: 0.15; }
.whichrule-reach .line { stroke: var(--wr-line); stroke-width: 1.5; }
.whichrule-reach .head { fill: var(--wr-line); }
.whichrule-reach .label { fill: var(--wr-back); }
.whichrule-reach a:focus .line, .whichrule-reach .edge:hover .line { stroke: var(--wr-text); stroke-width: 3.5; }
.whichrule-reach a:focus .box, .whichrule-reach a:hover .box { stroke: var(--wr-mark); stroke-width: 2; }
`.trim()
