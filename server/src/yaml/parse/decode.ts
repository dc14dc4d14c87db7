import { deref, fieldsOf } from '../fields.ts'
import { toJsonKey } from '../key.ts'
import { isMergeKey } from '../resolve.ts'
import type { AliasNode, Entry, Node, SyntaxProblem } from '../tree.ts'
import type { Builder } from './builder.ts'

const problemAt = (message: string, node: Node): SyntaxProblem => ({ message, start: node.start, end: node.end })

const RATIO_RANGE_LOW = 400_000
const RATIO_RANGE_HIGH = 4_000_000

/** The share of decoding steps that can come from aliases (decode.go, allowedAliasRatio). */
function allowedAliasRatio(steps: number): number {
  if (steps <= RATIO_RANGE_LOW) return 0.99
  if (steps >= RATIO_RANGE_HIGH) return 0.1
  return 0.99 - 0.89 * ((steps - RATIO_RANGE_LOW) / (RATIO_RANGE_HIGH - RATIO_RANGE_LOW))
}

const isExcessive = (steps: number, aliasSteps: number): boolean =>
  aliasSteps > 100 && steps > 1000 && aliasSteps / steps > allowedAliasRatio(steps)

/**
 * Returns the mappings that a "<<" value merges, in reverse order; undefined if it is not a mapping or a list of
 * mappings.
 */
function mergedNodes(value: Node): Node[] | undefined {
  const isMapping = (node: Node): boolean =>
    node.type === 'mapping' || (node.type === 'alias' && (node.target === undefined || node.target.type === 'mapping'))
  if (isMapping(value)) return [value]
  if (value.type !== 'sequence') return undefined
  const nodes = value.items.map(item => item.value)
  return nodes.every(isMapping) ? nodes.reverse() : undefined
}

/** A node to decode, or undefined at the end of an alias. */
type Task = Node | undefined

function pushEntry(tasks: Task[], entry: Entry, problems: SyntaxProblem[]): void {
  if (isMergeKey(entry.key)) {
    const nodes = mergedNodes(entry.value)
    if (nodes) for (const node of nodes.reverse()) tasks.push(node)
    else problems.push(problemAt('map merge requires map or sequence of maps as the value', entry.value))
    return
  }
  if (deref(entry.key)?.type !== 'scalar') problems.push(problemAt('invalid map key', entry.key))
  tasks.push(entry.value, entry.key)
}

function pushChildren(tasks: Task[], node: Node, problems: SyntaxProblem[]): void {
  if (node.type === 'mapping') {
    for (let i = node.entries.length - 1; i >= 0; i--) pushEntry(tasks, node.entries[i] as Entry, problems)
  } else if (node.type === 'sequence') {
    for (let i = node.items.length - 1; i >= 0; i--) tasks.push(node.items[i]?.value)
  }
}

/** Simulates go-yaml's decoder, expanding aliases, to find invalid keys, invalid merges and excessive aliasing. */
function decode(root: Node): { problems: SyntaxProblem[]; excessive: boolean } {
  const problems: SyntaxProblem[] = []
  const tasks: Task[] = [root]
  const aliases: AliasNode[] = []
  let steps = 1
  let aliasSteps = 0
  while (tasks.length > 0) {
    const node = tasks.pop()
    // undefined on the stack marks the end of an alias's expansion.
    if (node === undefined) {
      aliases.pop()
      continue
    }
    steps++
    if (aliases.length > 0) aliasSteps++
    if (isExcessive(steps, aliasSteps)) {
      problems.push(problemAt('document contains excessive aliasing', aliases[0] ?? root))
      return { problems, excessive: true }
    }
    if (node.type === 'alias') {
      aliases.push(node)
      tasks.push(undefined, node.target ?? NOTHING)
    } else pushChildren(tasks, node, aliases.length === 0 ? problems : [])
  }
  return { problems, excessive: false }
}

/** A stand-in for the target of an unresolved alias. */
const NOTHING: Node = { type: 'scalar', start: 0, end: 0, style: 'plain', text: '', value: null }

/** Finds keys and values that JSON cannot represent, such as `.inf`. sigs.k8s.io/yaml and encoding/json reject them. */
function jsonProblems(root: Node): SyntaxProblem[] {
  const problems: SyntaxProblem[] = []
  const visitedNodes = new Set<Node>()
  const pendingNodes: (Node | undefined)[] = [root]
  while (pendingNodes.length > 0) {
    const node = deref(pendingNodes.pop())
    if (node === undefined || visitedNodes.has(node)) continue
    visitedNodes.add(node)
    if (node.type === 'scalar') {
      if (typeof node.value === 'number' && !Number.isFinite(node.value)) {
        problems.push(problemAt(`unsupported value: ${node.text}`, node))
      }
    } else if (node.type === 'sequence') for (const item of node.items) pendingNodes.push(item.value)
    else {
      for (const { entry, value } of fieldsOf(node).all) {
        if (toJsonKey(entry.key) === undefined) problems.push(problemAt('Unsupported map key', entry.key))
        pendingNodes.push(value)
      }
    }
  }
  return problems
}

/** Unlinks every alias from its anchor, so that later passes cannot expand an excessively aliased document. */
function unlinkAliases(root: Node): void {
  const waiting: Node[] = [root]
  for (let node = waiting.pop(); node; node = waiting.pop()) {
    if (node.type === 'alias') node.target = undefined
    else if (node.type === 'sequence') for (const item of node.items) waiting.push(item.value)
    else if (node.type === 'mapping') for (const { key, value } of node.entries) waiting.push(key, value)
  }
}

/** Returns the errors of go-yaml's decoder. As a side effect, unlinks all aliases if they exceed go-yaml's limit. */
export function findAliasProblems({ root, suspicious }: Builder): SyntaxProblem[] {
  if (!suspicious || root === undefined) return []
  const { problems, excessive } = decode(root)
  if (excessive) unlinkAliases(root)
  return problems
}

/**
 * Errors of go-yaml's decoder, sigs.k8s.io/yaml or encoding/json in a text that can be parsed, in the order of the
 * text.
 */
export function findDecodeProblems(builder: Builder): SyntaxProblem[] {
  if (!builder.suspicious || builder.root === undefined) return []
  const decoderProblems = [...builder.decodeProblems, ...findAliasProblems(builder)]
  const problems = decoderProblems.length > 0 ? decoderProblems : jsonProblems(builder.root)
  return problems.sort((a, b) => a.start - b.start)
}
