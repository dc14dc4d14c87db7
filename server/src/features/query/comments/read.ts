import { groupBy } from '../../../base/group-by.ts'
import type { Expectation, ExpectationPart } from '../../../config/expectations.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { createTextObject } from '../../../objects/text-object.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { type SupportedObject, supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument, YamlDocument } from '../../../yaml/document.ts'
import type { Comment } from '../../../yaml/tree.ts'

/** `# explain: REQUEST`, or `# expect: REQUEST => ANSWER`. */
export interface RequestComment extends Expectation {
  /** "explain" or "expect" */
  keyword: ExpectationPart
}

/** Checks with a quick text search whether a document may have "expect" comments. Most documents have none. */
export const hasExpectations = ({ text }: Pick<YamlDocument, 'text'>): boolean =>
  text.includes('expect:') || (text.includes('=>') && /expect/i.test(text))

const KEYWORD = /^(#[#\s]*)(explain|expect):/
/**
 * Matches variants such as "# Expected : REQUEST => ANSWER". If these were ignored, users would rely on a test that
 * never runs.
 */
const MISSPELLED_EXPECT = /^(#[#\s]*)(expect)(?:s|ed)?\s*:(?=.*=>)/i

/**
 * Request comments and the policies that answer them: the policies in the same text, or else the policies embedded in
 * its strings.
 */
export interface CommentScope {
  /** An object for the text that contains the comments, used to convert spans to ranges. */
  host: KubernetesObject
  comments: readonly RequestComment[]
  objects: readonly SupportedObject[]
}

/** Returns all policies in a file, as a fallback for comments in a document without a policy. */
export const policiesOfFile = (uri: string, snapshot: Snapshot | undefined): SupportedObject[] =>
  (snapshot?.files.get(uri)?.documents() ?? []).flatMap(({ document }) => supportedObjects(uri, document))

/**
 * Finds the "# explain:" and "# expect:" comments of a document, grouped with the policies that answer them. YAML that
 * is embedded in a string, as in a ConfigMap, gets its own group. `host` converts comment offsets to file ranges.
 */
export function findRequestComments(
  uri: string,
  document: StreamDocument,
  policies: readonly SupportedObject[],
): CommentScope[] {
  const topLevelPolicies = policies.filter(({ object }) => !object.embedding)
  const policiesByEmbeddedDocument = groupBy(
    policies.filter(({ object }) => object.embedding),
    ({ object }) => object.document,
  )
  return [
    {
      host: createTextObject(uri, document),
      comments: document.document.comments.flatMap(readComment),
      objects: topLevelPolicies.length > 0 ? topLevelPolicies : policies,
    },
    ...[...policiesByEmbeddedDocument].flatMap(([{ comments }, objects]) => {
      const [first] = objects
      return first ? [{ host: first.object, comments: comments.flatMap(readComment), objects }] : []
    }),
  ].filter(({ comments }) => comments.length > 0)
}

/**
 * Parses "# explain: REQUEST" or "# expect: REQUEST => ANSWER" into parts with offsets. Returns [] for other comments.
 */
function readComment(comment: Comment): RequestComment[] {
  const { text } = comment
  const [head = '', marks = '', word = ''] = KEYWORD.exec(text) ?? MISSPELLED_EXPECT.exec(text) ?? []
  if (word === '') return []
  const keyword = word.toLowerCase()
  const part = (from: number, to: number): ExpectationPart => {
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
