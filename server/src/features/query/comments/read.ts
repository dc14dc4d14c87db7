import { groupBy } from '../../../base/group-by.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { createTextObject } from '../../../objects/text-object.ts'
import type { Snapshot } from '../../../workspace/snapshot.ts'
import { type SupportedObject, supportedObjects } from '../../../workspace/supported-objects.ts'
import type { StreamDocument, YamlDocument } from '../../../yaml/document.ts'
import type { Comment, Span } from '../../../yaml/tree.ts'

/** A part of a comment without the spaces around it; the span is in the document. */
export interface CommentPart extends Span {
  text: string
}

/** `# explain: REQUEST`, or `# expect: REQUEST => ANSWER`. */
export interface RequestComment {
  /** "explain" or "expect" */
  keyword: CommentPart
  request: CommentPart
  /** undefined without "=>". */
  expected: CommentPart | undefined
}

/** A quick text search, because most documents have none. */
export const hasExpectations = ({ text }: Pick<YamlDocument, 'text'>): boolean =>
  text.includes('expect:') || (text.includes('=>') && /expect/i.test(text))

const KEYWORD = /^(#[#\s]*)(explain|expect):/
/** "# Expected : REQUEST => ANSWER". If it was ignored, people would rely on a test that never runs. */
const SIMILAR = /^(#[#\s]*)(expect)(?:s|ed)?\s*:(?=.*=>)/i

/** Comments with the objects that answer them: those of the same text, otherwise those in its strings. */
export interface CommentScope {
  /** The text that contains the comments, or an object in it. */
  host: KubernetesObject
  comments: readonly RequestComment[]
  objects: readonly SupportedObject[]
}

/** The policies that answer the comments of a document that has none. */
export const policiesOfFile = (uri: string, snapshot: Snapshot | undefined): SupportedObject[] =>
  (snapshot?.files.get(uri)?.documents() ?? []).flatMap(({ document }) => supportedObjects(uri, document))

/** The comments of a document and of its embedded policies. */
export function findRequestComments(
  uri: string,
  document: StreamDocument,
  supported: readonly SupportedObject[],
): CommentScope[] {
  const topLevel = supported.filter(({ object }) => !object.embedding)
  const embedded = groupBy(
    supported.filter(({ object }) => object.embedding),
    ({ object }) => object.document,
  )
  return [
    {
      host: createTextObject(uri, document),
      comments: document.document.comments.flatMap(readComment),
      objects: topLevel.length > 0 ? topLevel : supported,
    },
    ...[...embedded].flatMap(([{ comments }, objects]) => {
      const [first] = objects
      return first ? [{ host: first.object, comments: comments.flatMap(readComment), objects }] : []
    }),
  ].filter(({ comments }) => comments.length > 0)
}

/** What the document's own expectations ask, one request on each line. */
export const listExpectedRequests = (document: YamlDocument): string =>
  (hasExpectations(document) ? document.comments.flatMap(readComment) : [])
    .flatMap(({ keyword, request }) => (keyword.text === 'expect' ? [request.text] : []))
    .join('\n')

/**
 * Splits "# explain: REQUEST" or "# expect: REQUEST => ANSWER" into its parts, with their offsets. Other comments give
 * nothing.
 */
function readComment(comment: Comment): RequestComment[] {
  const { text } = comment
  const [head = '', marks = '', word = ''] = KEYWORD.exec(text) ?? SIMILAR.exec(text) ?? []
  if (word === '') return []
  const keyword = word.toLowerCase()
  const part = (from: number, to: number): CommentPart => {
    const inside = text.slice(from, to)
    const start = comment.start + from + (inside.length - inside.trimStart().length)
    return { text: inside.trim(), start, end: start + inside.trim().length }
  }
  const arrow = keyword === 'expect' ? text.indexOf('=>', head.length) : -1
  return [
    {
      keyword: { ...part(marks.length, marks.length + word.length), text: keyword },
      request: part(head.length, arrow < 0 ? text.length : arrow),
      expected: arrow < 0 ? undefined : part(arrow + 2, text.length),
    },
  ]
}
