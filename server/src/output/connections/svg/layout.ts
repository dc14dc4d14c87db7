/** Where the nodes, lines and labels of a picture are. dagre places all that is connected. Lengths are in pixels. */
import { Graph, layout } from '@dagrejs/dagre'
import type { Picture } from '../picture/picture.ts'
import { measureText, type Size } from './measure.ts'

export interface Point {
  x: number
  y: number
}

/** The point is its top left corner. */
export type DiagramBox = Size & Point

/** All lists are in the order of the picture. */
export interface DiagramLayout extends Size {
  nodes: DiagramBox[]
  routes: Point[][]
  labels: DiagramBox[]
}

interface DiagramTexts {
  nodes: readonly (readonly string[])[]
  edges: readonly (readonly string[])[]
}

const GAP = 20
export const MIN_WIDTH = 640

/** Connected nodes in layers from left to right, with unconnected nodes in rows below them. */
export function diagramLayout({ edges }: Pick<Picture, 'edges'>, words: DiagramTexts): DiagramLayout {
  const sizes = words.nodes.map(lines => measureText(lines, 10))
  const graph = new Graph({ multigraph: true }).setGraph({ rankdir: 'LR', nodesep: GAP, edgesep: 10, ranksep: 60 })
  for (const [i, { from, to }] of edges.entries()) {
    for (const end of [from, to]) graph.setNode(`${end}`, { ...sizes[end] })
    graph.setEdge(`${from}`, `${to}`, { ...measureText(words.edges[i] ?? [], 4), labelpos: 'c' }, `${i}`)
  }
  if (edges.length > 0) layout(graph)
  const { width = 0, height = 0 }: Partial<Size> = graph.graph()
  const nextInRows = createRows(Math.max(width, MIN_WIDTH), height > 0 ? height + 2 * GAP : 0)
  const nodes = sizes.map((size, i) => (graph.hasNode(`${i}`) ? fromCenter(graph.node(`${i}`)) : nextInRows(size)))
  const lines = edges.map(({ from, to }, i): DiagramBox & { points: Point[] } => graph.edge(`${from}`, `${to}`, `${i}`))
  return {
    width: Math.max(width, ...nodes.map(box => box.x + box.width)),
    height: Math.max(height, ...nodes.map(box => box.y + box.height)),
    nodes,
    routes: lines.map(({ points }) => points),
    labels: lines.map(fromCenter),
  }
}

const fromCenter = ({ x, y, width, height }: DiagramBox): DiagramBox => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
})

/** Places one box after the other, like words in a paragraph. dagre would put them all into one tall column. */
function createRows(width: number, top: number): (size: Size) => DiagramBox {
  let [x, y, bottom] = [0, top, top]
  return size => {
    if (x > 0 && x + size.width > width) [x, y] = [0, bottom + GAP]
    const box = { ...size, x, y }
    x += size.width + GAP
    bottom = Math.max(bottom, y + size.height)
    return box
  }
}
