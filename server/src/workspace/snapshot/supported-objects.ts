import type { Analyzer } from '../../analyzers/contract/analyzer.ts'
import { findAnalyzer, isLargeWithoutObjects, mayContainSupportedObject } from '../../analyzers/find-analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import { objectsOfDocument } from '../../analyzers/objects.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { SourceText } from '../../api/text.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { applyToNamespace } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { documentAsObject } from '../../objects/whole-object.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { searchedTextOf } from '../../yaml/parse/schemas.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { applyKustomizeUse, type FindKustomizeUse } from '../kustomize/kustomize-use.ts'

export interface SupportedObject {
  object: KubernetesObject
  analyzer: Analyzer
}

/** The settings that affect how a document's objects are read. */
export interface ReadSettings extends Pick<CheckOptions, 'as' | 'bucketPermission' | 'namespace'> {
  /** Absent if no other files are known. */
  findKustomizeUse?: FindKustomizeUse | undefined
}

/**
 * Returns the objects in a document that an analyzer supports, including embedded objects. They keep the names written
 * in the document.
 */
export const supportedObjects = (
  uri: string,
  document: StreamDocument,
  settings: ReadSettings = {},
): SupportedObject[] =>
  supportedAsWritten(uri, document, settings).map(({ object, analyzer }) => ({
    object: asDeployed(object, settings),
    analyzer,
  }))

/** Applies kustomize's changes and the configured namespace to an object. */
export function asDeployed(object: KubernetesObject, { namespace, findKustomizeUse }: ReadSettings): KubernetesObject {
  const built = applyKustomizeUse(object, findKustomizeUse?.(object.uri))
  return namespace === undefined ? built : applyToNamespace(built, namespace)
}

/**
 * The objects of a document that an analyzer supports, before any build. The option `as` makes any document an audit
 * policy.
 */
function supportedAsWritten(
  uri: string,
  document: StreamDocument,
  options: Pick<CheckOptions, 'as' | 'bucketPermission'>,
): SupportedObject[] {
  if (isForcedAuditPolicy(document, options)) {
    const object = documentAsObject(uri, document)
    const analyzer = analyzers.find(({ id }) => id === options.as)
    return object && analyzer ? [{ object, analyzer }] : []
  }
  if (!mayContainSupportedObject(searchedTextOf(document.document), analyzers, options)) return []
  return objectsOfDocument(uri, document).flatMap(object => {
    const analyzer = findAnalyzer(object, analyzers, options)
    return analyzer ? [{ object, analyzer }] : []
  })
}

/** Checks whether a file contains a supported object. Pass `parse` to reuse an existing parse result. */
export const hasSupportedObjects = ({ uri, text }: SourceText, parse = () => parseStream(text)): boolean =>
  !isLargeWithoutObjects(text) &&
  mayContainSupportedObject(text, analyzers) &&
  parse().documents.some(document => supportedObjects(uri, document).length > 0)

/** Checks whether the option `as` applies to a document. It only applies to the first document of a file. */
export const isForcedAuditPolicy = (document: StreamDocument, { as }: Pick<CheckOptions, 'as'>): boolean =>
  as !== undefined && document.index === 0

/** Groups objects by their analyzer. */
export const objectsByAnalyzer = memoizeByObject((policies: readonly SupportedObject[]) =>
  analyzers.map(analyzer => ({
    analyzer,
    objects: policies.filter(policy => policy.analyzer === analyzer).map(({ object }) => object),
  })),
)
