import { memoize } from '../../../../base/memoize.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { deref, fieldOf } from '../../../../yaml/fields.ts'
import { parseDocument } from '../../../../yaml/parse/parse-document.ts'
import type { Path, Place } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { hostSpan, type ScalarText } from '../../../../yaml/scalar-text/runs.ts'
import { mapScalarText } from '../../../../yaml/scalar-text/scalar-text.ts'
import type { MappingNode, Node, ScalarNode, Span } from '../../../../yaml/tree.ts'
import { type BucketEntry, decodeBucketsByKey, readBucketEntries } from './entries.ts'
import type { FaultGroup } from './faults/fault.ts'
import { findJsonFaults } from './faults/find-faults.ts'

/**
 * How the webhook reads the annotation: "absent" as if it did not exist, "broken" ignored because of invalid JSON,
 * "misshapen" ignored because a part has the wrong type, or "read". "unknown": a template writes a part of it.
 * "not-string": kube-apiserver rejects the object.
 */
type AnnotationState = 'not-string' | 'absent' | 'unknown' | 'broken' | 'misshapen' | 'read'

/** The permission annotation of an object, and the JSON in it with its place in the document. */
export interface Annotation {
  /** The path of its value, from the root of the document. */
  path: Path
  node: Node
  state: AnnotationState
  /** The string that kube-apiserver stores. */
  text: string
  faults: readonly FaultGroup[]
  /** The JSON as far as it could be parsed; spans refer to `text`. */
  json: Node | undefined
  entries: readonly BucketEntry[]
  /** The entries that the webhook uses; undefined if it ignores the annotation. */
  grants: ReadonlyMap<string, readonly string[]> | undefined
  /** A place in the JSON; `inside` is the path to it. */
  at(inside: Path, span: Span): Place
}

/** The annotation `key` in `metadata.annotations`; undefined if it does not exist. */
export const readBucketAnnotation = (object: KubernetesObject, key: string): Annotation | undefined =>
  object.memo(annotationsByKey)(key)

/** Each annotation is parsed only once. */
const annotationsByKey = (object: KubernetesObject): ((key: string) => Annotation | undefined) =>
  memoize(key => {
    const annotations = mappingAtKey(mappingAtKey(object.root, 'metadata'), 'annotations')
    const node = annotations && fieldOf(annotations, key)?.value
    return node && readAnnotation(object, [...object.path, 'metadata', 'annotations', key], node)
  })

export const mappingAtKey = (holder: MappingNode | undefined, key: string): MappingNode | undefined => {
  const node = holder && deref(fieldOf(holder, key)?.value)
  return node?.type === 'mapping' ? node : undefined
}

function readAnnotation(object: KubernetesObject, path: Path, written: Node): Annotation {
  const node = deref(written)
  if (node?.type !== 'scalar') return unread(path, written, 'not-string', '')
  if (hasPlaceholder(node.text)) return unread(path, node, 'unknown', node.text)
  if (node.value === null) return unread(path, node, 'absent', '')
  if (typeof node.value !== 'string') return unread(path, node, 'not-string', node.text)
  if (node.value === '') return unread(path, node, 'absent', '')
  return readJson(object, path, node)
}

/** Builds an `Annotation` whose text is not parsed as JSON; `state` says why. */
const unread = (path: Path, node: Node, state: AnnotationState, text: string): Annotation => ({
  path,
  node,
  state,
  text,
  faults: [],
  json: undefined,
  entries: [],
  grants: undefined,
  at: () => ({ path, part: 'value' }),
})

/**
 * Parses the permission annotation. It is 'broken' if it is not JSON, and 'misshapen' if it is not a map of string
 * lists.
 */
function readJson(object: KubernetesObject, path: Path, node: ScalarNode): Annotation {
  const { text } = node
  const { root, problems } = parseDocument(text, { format: 'json' })
  const [problem] = problems
  const entries = readBucketEntries(deref(root))
  const grants = problem ? undefined : decodeBucketsByKey(deref(root), entries)
  const scalar = mapScalarText(object.document, node)
  const stateIfParsed = grants ? 'read' : 'misshapen'
  return {
    path,
    node,
    state: problem ? 'broken' : stateIfParsed,
    text,
    faults: problem ? findJsonFaults(text, problem) : [],
    json: root,
    entries,
    grants,
    at: (inside, span) => placeIn(path, node, scalar, inside, span),
  }
}

/** Maps a span in the JSON to the document. Falls back to the whole value if its characters cannot be mapped. */
const placeIn = (path: Path, node: ScalarNode, scalar: ScalarText | undefined, inside: Path, span: Span): Place => ({
  path,
  part: 'value',
  ...(inside.length > 0 && { inside }),
  span: scalar ? hostSpan(scalar, span) : { start: node.start, end: node.end },
})
