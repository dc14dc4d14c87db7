/** The objects of a target that come from a place in a file. */

import type { Position } from '../../api/text.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { SupportedObject } from '../../workspace/supported-objects.ts'
import type { OpenTarget } from '../../workspace/target-selection/open-target.ts'
import type { StreamDocument, YamlDocument } from '../../yaml/document.ts'
import { spotAt } from '../../yaml/spot.ts'

/** Those that start in a document, or that have lines from it, as from values or a definition of a template. */
export const findObjectsFromDocument = ({ objects }: OpenTarget, document: YamlDocument): KubernetesObject[] =>
  objects().filter(({ outer, rendered }) => outer === document || rendered?.documents().has(document))

export const filterPolicies = ({ snapshot }: OpenTarget, objects: readonly KubernetesObject[]): SupportedObject[] =>
  objects.flatMap(object => snapshot.reader.policyOf(object) ?? [])

/**
 * The deployed objects at a position: those that start last before it. A loop in a template prints several from the
 * same lines.
 */
export function findDeployedObjectsAt(target: OpenTarget, at: StreamDocument, { line }: Position): KubernetesObject[] {
  const fromDocument = target.objects().filter(({ outer }) => outer === at.document)
  const lineOf = (object: KubernetesObject) => object.toRange(object.root).start.line + at.line
  const lines = fromDocument.map(lineOf)
  const start = lines.findLast(startLine => startLine <= line) ?? lines[0]
  return fromDocument.filter((_, i) => lines[i] === start)
}

/** The first key, value or dash of a policy that is printed from an offset of a document, with the span that it comes from. */
export function findPrintedSpot(target: OpenTarget, document: YamlDocument, offset: number) {
  for (const policy of filterPolicies(target, findObjectsFromDocument(target, document))) {
    const { rendered, document: output } = policy.object
    for (const { index } of rendered ? output.text.matchAll(/[^\s,]+/g) : []) {
      const spot = spotAt(output.root, index)
      const source = spot && rendered?.sourceOf(spot.span)
      if (spot && source?.object.outer === document && source.span.start <= offset && offset <= source.span.end)
        return { ...policy, spot, written: source.span }
    }
  }
  return undefined
}
