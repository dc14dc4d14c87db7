/**
 * Where the boxes, lines and labels of a picture are, in pixels. The boxes form one column, and the lines run in lanes
 * to its right, so more workloads make the picture longer. Layers of boxes would make it too wide for an editor.
 */
import { groupBy } from '../../../base/group-by.ts'
import { measureText, type Size } from './measure.ts'

export interface Point {
  x: number
  y: number
}

/** The point is its top left corner. */
export type DiagramBox = Size & Point

/** The lines that end at one box with the same label. Boxes are named by their numbers. */
export interface Arrow {
  sources: readonly number[]
  target: number
  label: readonly string[]
}

/** The lists are in the order of the input. An arrow has a route for each source. */
export interface DiagramLayout extends Size {
  boxes: DiagramBox[]
  arrows: { label: DiagramBox; lane: number; routes: Point[][] }[]
}

const GAP = 8
const LANE = 10
/** The room for an arrowhead. */
const TIP = 12

export function layOutDiagram(texts: readonly (readonly string[])[], arrows: readonly Arrow[]): DiagramLayout {
  const { width } = measureText(texts.flat(), GAP)
  const labels = new Map<Arrow, DiagramBox>()
  const exits: number[] = []
  let bottom = 0
  const boxes = texts.map((lines, i) => {
    const y = bottom + GAP
    bottom = y
    for (const arrow of arrows.filter(({ target }) => target === i)) {
      labels.set(arrow, { ...measureText(arrow.label, 4), x: width + TIP, y: bottom })
      bottom += measureText(arrow.label, 4).height
    }
    const textBottom = y + measureText(lines, GAP).height
    exits.push(bottom === y ? (y + textBottom) / 2 : bottom + 4)
    bottom = Math.max(textBottom, bottom + (arrows.some(({ sources }) => sources.includes(i)) ? GAP : 0))
    return { x: 0, y, width, height: bottom - y }
  })
  const firstLane = Math.max(width, ...Array.from(labels.values(), label => label.x + label.width)) + LANE
  const lanes = assignLanes(arrows)
  const placed = arrows.map(arrow => {
    const label = labels.get(arrow) ?? NOWHERE
    const lane = lanes.get(arrow) ?? 0
    const [x, end] = [firstLane + LANE * lane, label.y + label.height / 2]
    const routeFrom = (start = 0) => [start, start, end, end].map((y, i) => ({ x: i === 1 || i === 2 ? x : width, y }))
    return { label, lane, routes: arrow.sources.map(source => routeFrom(exits[source])) }
  })
  return { width: firstLane + LANE * Math.max(0, ...lanes.values()), height: bottom, boxes, arrows: placed }
}

export const NOWHERE: DiagramBox = { x: 0, y: 0, width: 0, height: 0 }

/**
 * Arrows share a line only if they have the same sources, so every way along it is an allowed connection. Short lines
 * get the inner lanes, where they cross fewer others.
 */
function assignLanes(arrows: readonly Arrow[]): Map<Arrow, number> {
  const lines = Array.from(groupBy(arrows, ({ sources }) => `${sources}`).values(), members => {
    const rows = members.flatMap(({ sources, target }) => [...sources, target])
    return { members, top: Math.min(...rows), bottom: Math.max(...rows), lane: -1 }
  }).sort((a, b) => a.bottom - a.top - (b.bottom - b.top))
  for (const line of lines) {
    const taken = lines.filter(({ top, bottom }) => top <= line.bottom && line.top <= bottom).map(({ lane }) => lane)
    while (taken.includes(line.lane)) line.lane++
  }
  return new Map(lines.flatMap(({ members, lane }) => members.map(arrow => [arrow, lane])))
}
