import { memoizeByObject } from '../../../base/memoize.ts'
import { CONFIG_FILE } from '../../../config/config.ts'
import {
  type Expectation,
  type ExpectationPart,
  findRequestInComment,
  isCommentedOutComment,
  listConfiguredExpectations,
} from '../../../config/expectations.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { createTextObject } from '../../../objects/text-object.ts'
import type { SourceFile } from '../../../workspace/files/source-file.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { type SupportedObject, supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument, YamlDocument } from '../../../yaml/document.ts'
import type { Comment } from '../../../yaml/tree.ts'

/** `# explain: REQUEST`, or `# expect: REQUEST => ANSWER`. */
export interface RequestComment extends Expectation {
  /** "explain" or "expect" */
  keyword: ExpectationPart
  /** The comment reads as an expectation, but lacks "expect:". The span of `keyword` is then all that precedes the request. */
  lacksKeyword?: true
  /** It does not even start like "expect", so it may only be meant for people: "# web -> db => allowed". */
  mayBeProse?: boolean
}

/** Checks with a quick text search whether a document may have "expect" comments. Most documents have none. */
export const hasExpectations = ({ text }: Pick<YamlDocument, 'text'>): boolean =>
  text.includes('expect:') || (text.includes('=>') && /#.*=>/.test(text))

/** Checks whether any file has an `# expect:` comment, or the configuration a list of expectations. For use with `snapshot.memo`. */
export const usesExpectations = ({ files }: Snapshot): boolean => files.values().some(hasExpectation)

const hasExpectation = memoizeByObject((file: SourceFile): boolean => {
  if (!file.text().includes('expect:')) return false
  const isExpectation = ({ keyword, expected, lacksKeyword }: RequestComment) =>
    keyword.text === 'expect' && expected !== undefined && !lacksKeyword
  const isConfiguration = file.path.split('/').at(-1) === CONFIG_FILE
  return file
    .stream()
    .documents.some(({ document }) =>
      isConfiguration
        ? listConfiguredExpectations(document).length > 0
        : document.comments.flatMap(readComment).some(isExpectation),
    )
})

const KEYWORD = /^(#[#\s]*)(explain|expect):/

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
  const policiesByEmbeddedDocument = Map.groupBy(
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
  if (isCommentedOutComment(comment.text)) return []
  const [head = '', marks = '', keyword = ''] = KEYWORD.exec(comment.text) ?? []
  const requestStart = keyword === 'expect' ? undefined : findRequestInComment(comment.text)
  if (requestStart !== undefined) {
    const start = { text: 'expect', start: comment.start, end: comment.start + requestStart }
    return [
      {
        keyword: start,
        ...splitAtArrow(comment, requestStart),
        lacksKeyword: true,
        mayBeProse: !/^[#\s]*expect/i.test(comment.text),
      },
    ]
  }
  if (keyword === '') return []
  const parts =
    keyword === 'expect'
      ? splitAtArrow(comment, head.length)
      : { request: partOf(comment, head.length), expected: undefined }
  return [{ keyword: partOf(comment, marks.length, marks.length + keyword.length), ...parts }]
}

function splitAtArrow(comment: Comment, requestStart: number): Expectation {
  const arrow = comment.text.indexOf('=>', requestStart)
  if (arrow < 0) return { request: partOf(comment, requestStart), expected: undefined }
  return { request: partOf(comment, requestStart, arrow), expected: partOf(comment, arrow + 2) }
}

/** Returns the text between two offsets of a comment, without the spaces around it. */
function partOf(comment: Comment, from: number, to?: number): ExpectationPart {
  const inside = comment.text.slice(from, to)
  const start = comment.start + from + (inside.length - inside.trimStart().length)
  return { text: inside.trim(), start, end: start + inside.trim().length }
}
