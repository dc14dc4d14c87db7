/**
 * Places the boxes of a diagram, in pixels. Each band has callers on the left, a workload in the middle and destinations on
 * the right. The workload's box is as tall as the band, so all arrows are horizontal and none cross.
 */
import { measureText, type Size } from './measure.ts'

/** `x` and `y` are its top left corner. */
export type DiagramBox = Size & { x: number; y: number }

/** The lines of text in a peer's box and on its arrow. */
export interface RowText {
  name: readonly string[]
  ports: readonly string[]
}

interface BandText<Row> {
  lines: readonly string[]
  callers: readonly Row[]
  destinations: readonly Row[]
}

/** `arrow` is the space between the boxes of the peer and the workload. */
export type PlacedRow<Row> = Row & { box: DiagramBox; arrow: DiagramBox }

type Column = Pick<DiagramBox, 'x' | 'width'>

export const PADDING = 8
const ROW_GAP = 6
const BAND_GAP = 24
/** The part of an arrow that is visible on each side of its label. */
const ARROW_END = 17

export function layOutBands<Row extends RowText, Band>(
  bands: readonly (Band & BandText<Row>)[],
): Size & { bands: { band: Band; box: DiagramBox; rows: PlacedRow<Row>[] }[] } {
  let width = 0
  const addColumn = (lines: readonly string[], padding: number): Column => {
    const x = width
    if (lines.length > 0) width += measureText(lines, padding).width
    return { x, width: width - x }
  }
  const [callers, destinations] = [bands.flatMap(band => band.callers), bands.flatMap(band => band.destinations)]
  const left = addColumn(
    callers.flatMap(({ name }) => name),
    PADDING,
  )
  const incoming = addColumn(
    callers.flatMap(({ ports }) => ports),
    ARROW_END,
  )
  const middle = addColumn(
    bands.flatMap(({ lines }) => lines),
    PADDING,
  )
  const outgoing = addColumn(
    destinations.flatMap(({ ports }) => ports),
    ARROW_END,
  )
  const right = addColumn(
    destinations.flatMap(({ name }) => name),
    PADDING,
  )
  let height = 0
  const placed = bands.map((band, i) => {
    const y = height + (i === 0 ? ROW_GAP : BAND_GAP)
    const rows = [...stackRows(band.callers, left, incoming, y), ...stackRows(band.destinations, right, outgoing, y)]
    height = Math.max(y + measureText(band.lines, PADDING).height, ...rows.map(({ box }) => box.y + box.height))
    return { band, box: { ...middle, y, height: height - y }, rows }
  })
  return { width, height, bands: placed }
}

function stackRows<Row extends RowText>(
  rows: readonly Row[],
  boxes: Column,
  arrows: Column,
  top: number,
): PlacedRow<Row>[] {
  let next = top
  return rows.map(row => {
    const y = next
    const height = Math.max(measureText(row.name, PADDING).height, measureText(row.ports, PADDING).height)
    next += height + ROW_GAP
    return { ...row, box: { ...boxes, y, height }, arrow: { ...arrows, y, height } }
  })
}
