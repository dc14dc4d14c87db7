/** Maps source positions to the objects that a target builds from them. */

import type { Position } from '../../api/text.ts'
import { moveToFront } from '../../base/move-to-front.ts'
import { readWrittenNamespace } from '../../objects/applied-to.ts'
import type { KubernetesObject, PatchedValue } from '../../objects/object.ts'
import type { SupportedObject } from '../../workspace/snapshot/supported-objects.ts'
import type { OpenTarget } from '../../workspace/target-selection/open-target.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import type { StreamDocument, YamlDocument } from '../../yaml/document.ts'

/**
 * Returns the target's objects that are defined in a document or contain lines from it, for example from a values file
 * or a named template.
 */
export const findObjectsFromDocument = ({ objects }: OpenTarget, document: YamlDocument): KubernetesObject[] =>
  objects().filter(({ outer, rendered }) => outer === document || rendered?.documents().has(document))

/** Returns the target's objects that these documents of a kustomize patch file change. */
export function findPatchedObjects(
  { objects, snapshot }: OpenTarget,
  documents: ReadonlySet<YamlDocument>,
): KubernetesObject[] {
  const isFromPatch = ({ object: { outer, uri } }: PatchedValue) =>
    documents.has(outer) && snapshot.findKustomizeUse(uri)?.isPatch
  return objects().filter(({ patches }) => patches?.some(isFromPatch))
}

export const filterPolicies = ({ snapshot }: OpenTarget, objects: readonly KubernetesObject[]): SupportedObject[] =>
  objects.flatMap(object => snapshot.reader.policyOf(object) ?? [])

/**
 * Returns the built objects whose source starts closest before a position. There can be several, because a template
 * loop renders them from the same lines. In a patch file, these are the objects that the patch changes.
 */
export function findDeployedObjectsAt(target: OpenTarget, at: StreamDocument, { line }: Position): KubernetesObject[] {
  const fromDocument = target.objects().filter(({ outer }) => outer === at.document)
  if (fromDocument.length === 0) return findPatchedObjects(target, new Set([at.document]))
  const lineOf = (object: KubernetesObject) => object.toRange(object.root).start.line + at.line
  const lines = fromDocument.map(lineOf)
  const start = lines.findLast(startLine => startLine <= line) ?? lines[0]
  return fromDocument.filter((_, i) => lines[i] === start)
}

/** Of the objects that several overlays build from one document, puts those first that keep its namespace. */
export const preferWrittenNamespace = (objects: readonly KubernetesObject[]): KubernetesObject[] =>
  moveToFront(objects, object => readWrittenNamespace(object) === readObjectName(object).namespace)
