import type { ObjectPlace } from '../../analyzers/contract/reference.ts'
import type { Position, Range } from '../../api/text.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { createCheckContext, type FeatureOptions } from '../../workspace/feature-options.ts'
import { type SupportedObject, supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument, YamlStream } from '../../yaml/document.ts'
import { createNodeLocator } from '../../yaml/locate.ts'
import { documentsInRange } from '../../yaml/position.ts'
import { type AnsweredComment, answerComments } from '../query/comments/hints.ts'
import { filterPolicies, findObjectsFromDocument } from './deployed-objects.ts'

/** Shown after the text at a position. */
type InlayHintData = AnsweredComment

/**
 * Returns the inlay hints in a range: the answer after each `# explain: REQUEST` comment, and the meaning of empty or
 * missing fields.
 */
export function* findInlayHints(
  uri: string,
  stream: YamlStream,
  range: Range,
  options: FeatureOptions = {},
): Task<InlayHintData[]> {
  const isInRange = ({ line }: Position): boolean => range.start.line <= line && line <= range.end.line
  const hints: InlayHintData[] = []
  // Limit the number of queries, because some editors request the hints for the whole file after each change.
  let remainingQueries: number = INPUT_LIMITS.requestComments
  for (const document of documentsInRange(stream, range)) {
    const answerHints =
      remainingQueries < 0 ? [] : yield* answerComments(uri, document, options, isInRange, remainingQueries)
    remainingQueries -= answerHints.length
    const fieldHints = objectHints(uri, document, options).filter(({ position }) => isInRange(position))
    for (const hint of [...answerHints, ...fieldHints]) hints.push(hint)
    yield
  }
  return hints
}

/**
 * Returns the analyzers' hints for a document. For a Helm template, they are computed on the rendered objects and
 * mapped back to the source lines.
 */
function objectHints(uri: string, document: StreamDocument, options: FeatureOptions): InlayHintData[] {
  const { deployed, snapshot } = options
  const context = createCheckContext(options)
  const hintsOf = ({ analyzer, object }: SupportedObject, lineOffset: number): InlayHintData[] =>
    analyzer.editing.hints(object, context).flatMap(({ at, label, tooltip }) => {
      const source = object.rendered ? findWrittenPlace(object, at) : { object, at }
      if (source.object.outer !== document.document) return []
      const { line, character } = endOf(source)
      return { position: { line: line + lineOffset, character }, label, ...(tooltip !== undefined && { tooltip }) }
    })
  const builtPolicies = deployed ? filterPolicies(deployed, findObjectsFromDocument(deployed, document.document)) : []
  const renderedHints = builtPolicies
    .filter(({ object }) => object.rendered)
    .flatMap(policy => hintsOf(policy, document.line))
  const hasRenderedVersion = ({ object }: SupportedObject) =>
    !object.embedding && builtPolicies.some(policy => policy.object.rendered && policy.object.outer === object.outer)
  // A field that a patch lacks is not missing, because the patched object can have it.
  const writtenPolicies = supportedObjects(uri, document, { findKustomizeUse: snapshot?.findKustomizeUse })
  return [
    ...writtenPolicies.flatMap(policy => (hasRenderedVersion(policy) ? [] : hintsOf(policy, 0))),
    ...new Map(renderedHints.map(hint => [JSON.stringify(hint), hint])).values(),
  ]
}

/** The end of a place; for a key, after its colon. */
function endOf({ object, at }: ObjectPlace): Position {
  const { text } = object.document
  const { start, end } = at.span ?? object.memo(locatorIn).spanOf(at)
  let colon = end
  while (text[colon] === ' ') colon++
  return object.toRange({ start, end: at.part === 'key' && text[colon] === ':' ? colon + 1 : end }).end
}

const locatorIn = ({ document }: KubernetesObject) => createNodeLocator(document.root)
