/** Starts tree-sitter with the HCL grammar, and copies its trees out of WebAssembly's memory. */

import { Gunzip } from 'fflate/browser'
import { Language, Parser, type TreeCursor } from 'web-tree-sitter'
import type { HclNode, HclParser } from '../api/hcl.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { GRAMMAR, RUNTIME } from '../generated/hcl-wasm.ts'

function unpack(base64: string): Uint8Array {
  let bytes: Uint8Array = new Uint8Array()
  const packed = Uint8Array.from(atob(base64), char => char.charCodeAt(0))
  new Gunzip(chunk => {
    if (chunk.length > 0) bytes = chunk
  }).push(packed, true)
  return bytes
}

/** The text of these nodes is read from the source. */
const LEAVES = new Set(['template_literal', 'identifier', 'numeric_lit', 'bool_lit', 'null_lit', 'variable_expr'])

const readNode = ({ nodeType, startIndex, endIndex }: TreeCursor): HclNode => ({
  type: nodeType,
  start: startIndex,
  end: endIndex,
  children: [],
})

function copyTree(cursor: TreeCursor): HclNode {
  const root = readNode(cursor)
  const parents: HclNode[] = []
  let node = root
  for (;;) {
    if (!LEAVES.has(node.type) && cursor.gotoFirstChild()) parents.push(node)
    else
      while (!cursor.gotoNextSibling()) {
        if (!cursor.gotoParent()) return root
        parents.pop()
      }
    node = readNode(cursor)
    if (node.type !== 'comment') parents.at(-1)?.children.push(node)
  }
}

const CHUNK_LENGTH = 512

/**
 * The lexer takes quadratic time for unclosed comments and for a long run of whitespace. So the text ends early once it has
 * been read many times, and then counts as invalid.
 */
function createReader(text: string): { read(index: number): string; isExhausted(): boolean } {
  let remaining = 10_000 + text.length / 16
  const read = (index: number) => {
    const end = index + CHUNK_LENGTH
    const splitsCharacter = (text.codePointAt(end - 1) ?? 0) > 0xffff
    return --remaining < 0 ? '' : text.slice(index, splitsCharacter ? end + 1 : end)
  }
  return { read, isExhausted: () => remaining < 0 }
}

/** A tree only shows what the recovery skipped, which can start many lines earlier. The log says where the parser got stuck. */
function findProblem(parser: Parser, text: string): { start: number; message: string } | undefined {
  if (text.length > INPUT_LIMITS.hclErrorLength) return undefined
  let step = ''
  let isStuck = false
  parser.setLogger(line => {
    if (!isStuck && line.startsWith('process ')) step = line
    isStuck ||= line.startsWith('resume ')
  })
  parser.parse(createReader(text).read, null, { progressCallback: () => isStuck })?.delete()
  parser.setLogger(null).reset()
  if (!isStuck) return undefined
  const [, row = '0', column = '0'] = /row:(\d+), col:(\d+)/.exec(step) ?? []
  // The column counts the bytes of UTF-16, up to the end of the last valid token.
  const end = text.split('\n', Number(row)).reduce((sum, { length }) => sum + length + 1, Number(column) / 2)
  const start = end + text.slice(end).search(/\S|$/)
  const char = text.charAt(start)
  const token = /[{}[\]()=,:]/.test(char) ? `"${char}"` : 'text'
  return { start, message: `unexpected ${char === '' ? 'end of file' : token}` }
}

export async function startTreeSitter(): Promise<HclParser> {
  await Parser.init({ wasmBinary: unpack(RUNTIME), locateFile: () => '' })
  const parser = new Parser().setLanguage(await Language.load(unpack(GRAMMAR)))
  const result = {
    findProblem: (text: string) => findProblem(parser, text),
    parse(text: string) {
      const { read, isExhausted } = createReader(text)
      // The recovery from an error can take quadratic time, and its result is not used.
      const tree = parser.parse(read, null, { progressCallback: ({ hasError }) => hasError })
      parser.reset()
      const cursor = tree?.rootNode.hasError === false && !isExhausted() ? tree.walk() : undefined
      const root = cursor && copyTree(cursor)
      cursor?.delete()
      tree?.delete()
      return root
    },
  }
  return result
}
