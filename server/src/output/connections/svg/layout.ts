import type { Picture } from '../picture/picture.ts'
import { measureText } from './measure.ts'
import { layered } from './order.ts'
import { type DiagramBox, placeBoxes, type Size } from './place.ts'
import { between, type EdgePath, type Point, routesOf } from './route.ts'

export interface DiagramLayout extends Size {
  /** By number of the node. */
  nodes: DiagramBox[]
  /** By number of the edge. */
  routes: EdgePath[]
  labels: DiagramBox[]
}

interface DiagramTexts {
  nodes: readonly (readonly string[])[]
  edges: readonly (readonly string[])[]
}

const PADDING = 10
const GAP = 20
/** Space next to a label for the bends of the lines. */
const BENDS = 70
const LEAST_WIDTH = 640

/** Connected nodes in layers from left to right, with unconnected nodes in rows below them. */
export function diagramLayout({ nodes, edges }: Pick<Picture, 'nodes' | 'edges'>, words: DiagramTexts): DiagramLayout {
  const sizes = words.nodes.map(lines => measureText(lines, PADDING))
  const labels = words.edges.map(lines => measureText(lines, 4))
  const ends = new Set(edges.flatMap(({ from, to }) => [from, to]))
  const joined = nodes.flatMap((_, i) => (ends.has(i) ? [i] : []))
  const alone = nodes.flatMap((_, i) => (ends.has(i) ? [] : [i]))
  const numberOf = new Map(joined.map((node, i) => [node, i]))
  const graph = layered({
    nodes: joined.length,
    edges: edges.map(({ from, to }) => ({ from: numberOf.get(from) ?? 0, to: numberOf.get(to) ?? 0 })),
  })
  const boxes = placeBoxes(
    graph,
    joined.flatMap(node => sizes[node] ?? []),
    roomsFor(graph.layers, graph.chains, labels),
  )
  const routes = routesOf(graph, boxes)
  const places = labelBoxes(routes, labels, boxes)
  const drawn = extentOf([...boxes, ...places])
  const rows = inRows(alone, sizes, Math.max(drawn.width, LEAST_WIDTH), drawn.height > 0 ? drawn.height + 2 * GAP : 0)
  const own: DiagramBox[] = []
  for (const [i, node] of joined.entries()) own[node] = boxes[i] ?? NOWHERE
  for (const [i, node] of alone.entries()) own[node] = rows[i] ?? NOWHERE
  return { ...extentOf([...own, ...places]), nodes: own, routes, labels: places }
}

const NOWHERE: DiagramBox = { x: 0, y: 0, width: 0, height: 0 }

/** The distance to the next layer: the widest label of the edges that start in each layer. */
function roomsFor(layers: readonly number[][], chains: readonly number[][], labels: readonly Size[]): number[] {
  const layerOf = new Map(layers.flatMap((layer, i) => layer.map((node): [number, number] => [node, i])))
  const rooms = layers.map(() => BENDS)
  for (const [i, [first = -1]] of chains.entries()) {
    const layer = layerOf.get(first) ?? 0
    rooms[layer] = Math.max(rooms[layer] ?? 0, (labels[i]?.width ?? 0) + BENDS)
  }
  return rooms
}

function inRows(nodes: readonly number[], sizes: readonly Size[], width: number, top: number): DiagramBox[] {
  let [x, y, tallest] = [0, top, 0]
  return nodes.map(node => {
    const size = sizes[node] ?? NOWHERE
    if (x > 0 && x + size.width > width) {
      ;[x, y, tallest] = [0, y + tallest + GAP, 0]
    }
    const box = { ...size, x, y }
    x += size.width + GAP
    tallest = Math.max(tallest, size.height)
    return box
  })
}

const extentOf = (boxes: readonly DiagramBox[]): Size => ({
  width: boxes.reduce((most, { x, width }) => Math.max(most, x + width), 0),
  height: boxes.reduce((most, { y, height }) => Math.max(most, y + height), 0),
})

/** Positions along the route where a label is tried, the best first. */
const SHARES = [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.82]

/** A place on each route where its label covers no node and, if possible, no other label. */
function labelBoxes(routes: readonly EdgePath[], sizes: readonly Size[], nodes: readonly DiagramBox[]): DiagramBox[] {
  const taken: DiagramBox[] = nodes.filter(({ width }) => width > 0)
  return routes.map((route, i) => {
    const size = sizes[i] ?? { width: 0, height: 0 }
    const tried = candidates(route).map(point => around(point, size))
    const hidden = tried.map(box => taken.reduce((sum, other) => sum + overlap(box, other), 0))
    const least = hidden.reduce((best, value, k) => (value < (hidden[best] ?? 0) ? k : best), 0)
    const box = tried[least] ?? { ...size, x: 0, y: 0 }
    taken.push(box)
    return box
  })
}

/** Starts with the longest part of a route. */
function candidates(route: EdgePath): Point[] {
  const parts = route.slice(1).map((to, i) => ({ from: route[i] ?? to, to }))
  const length = ({ from, to }: { from: Point; to: Point }) => Math.abs(to.x - from.x)
  const sorted = parts.toSorted((a, b) => length(b) - length(a))
  return SHARES.flatMap(share => sorted.map(({ from, to }) => between(from, to, share)))
}

const around = ({ x, y }: Point, { width, height }: Size): DiagramBox => ({
  width,
  height,
  x: x - width / 2,
  y: y - height / 2,
})

const MARGIN = 3

function overlap(a: DiagramBox, b: DiagramBox): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) + MARGIN
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) + MARGIN
  return width > 0 && height > 0 ? width * height : 0
}
