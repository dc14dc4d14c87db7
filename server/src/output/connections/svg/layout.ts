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

type Column = Pick<DiagramBox, 'x' | 'width'>

export const PADDING = 8
const ROW_GAP = 6
const BAND_GAP = 24
/** The part of an arrow that is visible on each side of its label. */
const ARROW_END = 17

/**
 * Computes the diagram's coordinates. Each workload has a horizontal band, and all bands share five columns: callers,
 * incoming arrows, the workload, outgoing arrows and destinations.
 */
export function layOutBands<Row extends RowText, Band>(bands: readonly (Band & BandText<Row>)[]) {
  const widthOf = (side: 'callers' | 'destinations', text: keyof RowText, padding: number): number => {
    const lines = bands.flatMap(band => band[side]).flatMap(row => row[text])
    return lines.length === 0 ? 0 : measureText(lines, padding).width
  }
  const columnAfter = ({ x, width }: Column, nextWidth: number): Column => ({ x: x + width, width: nextWidth })
  const workloadLines = bands.flatMap(({ lines }) => lines)
  const callerColumn = { x: 0, width: widthOf('callers', 'name', PADDING) }
  const incomingColumn = columnAfter(callerColumn, widthOf('callers', 'ports', ARROW_END))
  const workloadColumn = columnAfter(incomingColumn, measureText(workloadLines, PADDING).width)
  const outgoingColumn = columnAfter(workloadColumn, widthOf('destinations', 'ports', ARROW_END))
  const destinationColumn = columnAfter(outgoingColumn, widthOf('destinations', 'name', PADDING))
  let height = 0
  const placedBands = bands.map((band, i) => {
    const y = height + (i === 0 ? ROW_GAP : BAND_GAP)
    const rows = [
      ...stackRows(band.callers, callerColumn, incomingColumn, y),
      ...stackRows(band.destinations, destinationColumn, outgoingColumn, y),
    ]
    height = Math.max(y + measureText(band.lines, PADDING).height, ...rows.map(({ box }) => box.y + box.height))
    return { band, box: { ...workloadColumn, y, height: height - y }, rows }
  })
  return { width: destinationColumn.x + destinationColumn.width, height, bands: placedBands }
}

/** Gives each row the peer's box, and the space for its arrow. */
function stackRows<Row extends RowText>(rows: readonly Row[], boxes: Column, arrows: Column, top: number) {
  let next = top
  return rows.map(row => {
    const y = next
    const height = Math.max(measureText(row.name, PADDING).height, measureText(row.ports, PADDING).height)
    next += height + ROW_GAP
    return { ...row, box: { ...boxes, y, height }, arrow: { ...arrows, y, height } }
  })
}
