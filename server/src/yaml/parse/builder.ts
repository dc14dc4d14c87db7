import type { MappingNode, Node, SequenceNode, SyntaxProblem } from '../tree.ts'

/** A collection that is being read. */
interface OpenCollection {
  node: MappingNode | SequenceNode
  /** The key whose value follows. */
  key: Node | undefined
  /** The start of the current entry or item; -1 for the start of its first node. */
  childStart: number
  /** With error recovery: a mapping whose end has no token of its own. */
  loose: boolean
  /** With error recovery: deeper blocks that were joined to this one and have not ended yet. */
  joined: number
}

/** Builds the tree from the parser's events, in the order of the text and without recursion. */
export interface Builder {
  frames: OpenCollection[]
  root: Node | undefined
  /**
   * The end of the part that was read. Nodes without a width never start before it, because go-yaml can emit a key's
   * token late (see leaveFlow in scan/fetch-flow.ts).
   */
  reached: number
  anchors: Map<string, Node>
  /** Collections with an anchor that are still being read. */
  openAnchored: Set<Node>
  /** Aliases without an anchor, which go-yaml rejects while parsing. */
  problems: SyntaxProblem[]
  /** Errors that go-yaml only reports after it has parsed the whole document. */
  decodeProblems: SyntaxProblem[]
  /** The tree has an alias, a tag, an unusual key or a non-finite number, so the checks in decode.ts have to run. */
  suspicious: boolean
  /** The text has template parts: marks in a scalar are placeholders. */
  readonly templated: boolean
}

export const createTreeBuilder = (templated: boolean): Builder => ({
  frames: [],
  root: undefined,
  reached: 0,
  anchors: new Map(),
  openAnchored: new Set(),
  problems: [],
  decodeProblems: [],
  suspicious: false,
  templated,
})

export const innermostCollection = (b: Builder): OpenCollection | undefined => b.frames[b.frames.length - 1]
