import type { Kind } from '../analyzers/analyzer.ts'
import { detectKind, mayContainSupportedObject } from '../analyzers/find-analyzer.ts'
import { kinds } from '../analyzers/index.ts'
import { objectsOf } from '../analyzers/objects.ts'
import { wholeObject } from '../analyzers/whole-object.ts'
import type { CheckOptions } from '../api/problem.ts'
import type { SourceText } from '../api/text.ts'
import { memoizeByObject } from '../base/memoize.ts'
import { mayHoldParts } from '../cluster/pod-places.ts'
import { appliedTo } from '../objects/applied-to.ts'
import { type KubernetesObject, remembering } from '../objects/object.ts'
import type { StreamDocument } from '../yaml/document.ts'
import { openStream } from '../yaml/stream.ts'
import { mayHaveDeployer } from './kustomize/deployers.ts'
import { isKustomization } from './kustomize/kustomization.ts'
import type { FindKustomizeUse } from './kustomize/kustomize-use.ts'
import { kustomized } from './kustomize/kustomized.ts'

export interface Recognised {
  object: KubernetesObject
  kind: Kind
}

/** What the objects of a document depend on, in addition to its text. */
export interface ReadSettings extends Pick<CheckOptions, 'as' | 'bucketPermission' | 'namespace'> {
  /** Absent if no other files are known. */
  findKustomizeUse?: FindKustomizeUse
}

/** The supported objects of a document, including embedded ones, as they are deployed. */
export const recognised = (uri: string, document: StreamDocument, settings: ReadSettings = {}): Recognised[] =>
  recognisedIn(uri, document, settings).map(({ object, kind }) => ({ object: asDeployed(object, settings), kind }))

/** The object after kustomize changes it, and after its file is applied to the namespace. */
export function asDeployed(object: KubernetesObject, { namespace, findKustomizeUse }: ReadSettings): KubernetesObject {
  const use = findKustomizeUse?.(object.uri)
  const isMovable = use?.namespace === '' && use.accounts.length > 1
  const built = kustomized(isMovable ? remembering({ ...object, isMovable }) : object, use)
  return namespace === undefined ? built : appliedTo(built, namespace)
}

function recognisedIn(
  uri: string,
  document: StreamDocument,
  options: Pick<CheckOptions, 'as' | 'bucketPermission'>,
): Recognised[] {
  if (isForcedAuditPolicy(document, options)) {
    const object = wholeObject(uri, document)
    const kind = kinds.find(({ id }) => id === options.as)
    return object && kind ? [{ object, kind }] : []
  }
  if (!mayContainSupportedObject(document.document.text, kinds, options)) return []
  return objectsOf(uri, document).flatMap(object => {
    const kind = detectKind(object, kinds, options)
    return kind ? [{ object, kind }] : []
  })
}

/** Whether a file can contain an object that matters to any answer. A quick text search, because most files do not. */
export const mayBeManifest = ({ uri, text }: SourceText): boolean =>
  mayContainSupportedObject(text, kinds) ||
  mayHoldParts(text) ||
  isKustomization(uri) ||
  OF_KUSTOMIZE.test(text) ||
  text.includes('serviceAccount') ||
  mayHaveDeployer(text) ||
  mayBeNamedByRole(text)

/** kustomize also renames these in the resourceNames of roles. Large ones, such as dashboards, would take too much memory. */
const mayBeNamedByRole = (text: string): boolean => text.length < 20_000 && /^kind: (?:ConfigMap|Secret)\b/m.test(text)

/** JSON patches, replacements, configurations and transformers. */
const OF_KUSTOMIZE = /\bop"?:|\bfield(?:Paths|Specs):|\bpath: (?:spec|metadata|subjects)\/|Transformer\b/

/** Whether a file contains a supported object. */
export const hasSupportedObjects = ({ uri, text }: SourceText): boolean =>
  mayContainSupportedObject(text, kinds) &&
  openStream(text).documents.some(document => recognised(uri, document).length > 0)

/** Only the first document of a file is read as the option requires. */
export const isForcedAuditPolicy = (document: StreamDocument, { as }: Pick<CheckOptions, 'as'>): boolean =>
  as !== undefined && document.index === 0

/** The objects of each kind. */
export const objectsByKind = memoizeByObject((all: readonly Recognised[]) =>
  kinds.map(kind => ({ kind, own: all.filter(found => found.kind === kind).map(({ object }) => object) })),
)
