/**
 * Finds the comments of a Go file and classifies their position. It only tracks strings and brackets, so it needs no
 * parser.
 */
import type { Span } from '../../../../yaml/tree.ts'

export interface GoComment extends Span {
  /** controller-gen only reads RBAC markers in 'free' comments (controller-tools 0.21, pkg/markers/collect.go). */
  place: 'free' | 'above declaration' | 'inside declaration' | 'block'
  /** For a comment inside a declaration: an offset on that declaration's first line. */
  declarationStart: number
}

/** Each alternative also ends at the end of the text, so an unclosed string cannot make the search start again. */
const TOKEN = /\/\/[^\r\n]*|\/\*[\s\S]*?(?:\*\/|$)|`[^`]*`?|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|[{}()]/g

/** Replaces comments with spaces, and the content of strings too. Offsets stay the same, so a search only finds code. */
export const blankCommentsAndStrings = (text: string): string =>
  text.replace(TOKEN, token => {
    if (token.length === 1) return token
    return token.startsWith('/') ? ' '.repeat(token.length) : '"'.padEnd(token.length)
  })

const DECLARATION = /^(?:func|type|var|const|import)\b/

/**
 * Finds the comments in Go source, and classifies their position, which decides whether controller-gen reads a marker.
 */
export function findGoComments(text: string): GoComment[] {
  const comments: GoComment[] = []
  const documentsDeclaration = createDocumentationTest(text)
  let depth = 0
  let declarationStart = 0
  for (const { 0: token, index: start } of text.matchAll(TOKEN)) {
    const end = start + token.length
    if (token === '{' || token === '(') {
      if (depth++ === 0) declarationStart = start
    } else if (token === '}' || token === ')') depth = Math.max(depth - 1, 0)
    else if (token.startsWith('/*')) comments.push({ start, end, place: 'block', declarationStart: start })
    else if (token.startsWith('//') && depth > 0)
      comments.push({ start, end, place: 'inside declaration', declarationStart })
    else if (token.startsWith('//')) {
      const place = documentsDeclaration(end) ? 'above declaration' : 'free'
      comments.push({ start, end, place, declarationStart: start })
    }
  }
  return comments
}

/**
 * Returns a predicate that checks whether a comment is part of a declaration's doc comment. Call it with increasing
 * offsets.
 */
function createDocumentationTest(text: string): (commentEnd: number) => boolean {
  const furtherComment = /\r?\n[ \t]*\/\/[^\r\n]*/y
  let groupEnd = -1
  return commentEnd => {
    if (commentEnd > groupEnd) {
      groupEnd = furtherComment.lastIndex = commentEnd
      while (furtherComment.test(text)) groupEnd = furtherComment.lastIndex
    }
    return DECLARATION.test(text.slice(groupEnd, groupEnd + 12).replace(/^\r?\n/, ''))
  }
}
