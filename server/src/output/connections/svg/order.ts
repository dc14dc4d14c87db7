/** Nodes in layers from left to right. Edges over several layers pass through joints in the layers between. */
export interface Layered {
  /** Each layer from top to bottom: numbers of nodes, or of joints if they are `nodes` or greater. */
  layers: number[][]
  /** The nodes and joints of each edge, from left to right. */
  chains: number[][]
  /** Edges that run from right to left. */
  turned: Set<number>
}

const SWEEPS = 8

/** An order in which few edges cross: each node moves repeatedly to the middle of its neighbors. */
export function layered(graph: Graph): Layered {
  const turned = backEdges(graph)
  const edges = graph.edges.map(({ from, to }, i) => (turned.has(i) ? { from: to, to: from } : { from, to }))
  const layerOf = layersOf({ nodes: graph.nodes, edges })
  let next = graph.nodes
  const chains = edges.map(({ from, to }) => {
    const [first, last] = [layerOf[from] ?? 0, layerOf[to] ?? 0]
    const joints = Array.from({ length: Math.max(last - first - 1, 0) }, (_, i) => {
      layerOf[next] = first + 1 + i
      return next++
    })
    return [from, ...joints, to]
  })
  const layers: number[][] = []
  for (const [node, layer] of layerOf.entries()) {
    layers[layer] ??= []
    layers[layer].push(node)
  }
  return { layers: untangled(layers, chains), chains, turned }
}

function untangled(layers: number[][], chains: readonly number[][]): number[][] {
  const links = linksOf(chains)
  let best = layers
  for (let sweep = 0; sweep < SWEEPS; sweep++) {
    const place = new Map(best.flatMap(layer => layer.map((node, i): [number, number] => [node, i])))
    const side = sweep % 2 === 0 ? 'before' : 'after'
    const middle = (node: number): number => {
      const around = links.get(node)?.[side] ?? []
      if (around.length === 0) return place.get(node) ?? 0
      return around.reduce((sum, other) => sum + (place.get(other) ?? 0), 0) / around.length
    }
    const order = sweep % 2 === 0 ? best : best.toReversed()
    const sorted = order.map(layer => {
      const moved = layer.map(node => ({ node, at: middle(node) })).sort((a, b) => a.at - b.at)
      for (const [i, { node }] of moved.entries()) place.set(node, i)
      return moved.map(({ node }) => node)
    })
    best = sweep % 2 === 0 ? sorted : sorted.toReversed()
  }
  return best
}

/** The neighbors of each node on the left and on the right. */
export function linksOf(chains: readonly number[][]): Map<number, { before: number[]; after: number[] }> {
  const links = new Map<number, { before: number[]; after: number[] }>()
  const at = (node: number) => {
    const found = links.get(node) ?? { before: [], after: [] }
    links.set(node, found)
    return found
  }
  for (const chain of chains) {
    for (const [i, node] of chain.entries()) {
      const after = chain[i + 1]
      if (after === undefined) continue
      at(node).after.push(after)
      at(after).before.push(node)
    }
  }
  return links
}

/** A directed graph whose nodes are numbers from 0. */
interface Graph {
  nodes: number
  edges: readonly { from: number; to: number }[]
}

/** Edges that close a cycle in a depth-first search. Reversing them removes all cycles. */
function backEdges({ nodes, edges }: Graph): Set<number> {
  const leaving = Array.from({ length: nodes }, (): number[] => [])
  for (const [i, { from }] of edges.entries()) leaving[from]?.push(i)
  const state = new Array<'new' | 'open' | 'done'>(nodes).fill('new')
  const back = new Set<number>()
  for (const start of startsFirst(nodes, edges)) walk(start)
  return back

  /** Without recursion, because a chain may be long. */
  function walk(start: number): void {
    if (state[start] !== 'new') return
    const stack = [{ node: start, next: 0 }]
    state[start] = 'open'
    for (let top = stack.at(-1); top; top = stack.at(-1)) {
      const edge = leaving[top.node]?.[top.next++]
      if (edge === undefined) {
        state[top.node] = 'done'
        stack.pop()
        continue
      }
      const to = edges[edge]?.to ?? 0
      if (state[to] === 'open') back.add(edge)
      else if (state[to] === 'new') {
        state[to] = 'open'
        stack.push({ node: to, next: 0 })
      }
    }
  }
}

/** Nodes without incoming edges come first. */
function startsFirst(nodes: number, edges: Graph['edges']): number[] {
  const entered = new Set(edges.map(({ to }) => to))
  const all = Array.from({ length: nodes }, (_, i) => i)
  return [...all.filter(node => !entered.has(node)), ...all.filter(node => entered.has(node))]
}

/** The length of the longest path to each node in a graph without cycles. */
function layersOf({ nodes, edges }: Graph): number[] {
  const layers = new Array<number>(nodes).fill(0)
  const waiting = new Array<number>(nodes).fill(0)
  const leaving = Array.from({ length: nodes }, (): number[] => [])
  for (const { from, to } of edges) {
    leaving[from]?.push(to)
    waiting[to] = (waiting[to] ?? 0) + 1
  }
  const ready = layers.flatMap((_, node) => (waiting[node] === 0 ? [node] : []))
  for (let node = ready.pop(); node !== undefined; node = ready.pop()) {
    for (const to of leaving[node] ?? []) {
      layers[to] = Math.max(layers[to] ?? 0, (layers[node] ?? 0) + 1)
      waiting[to] = (waiting[to] ?? 0) - 1
      if (waiting[to] === 0) ready.push(to)
    }
  }
  return layers
}
