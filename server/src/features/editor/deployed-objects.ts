/** The objects of a deployment that come from a place in a file. */
import type { Position } from '../../api/text.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { OpenDeployment } from '../../workspace/scenarios/open-deployment.ts'
import type { SupportedObject } from '../../workspace/supported-objects.ts'
import type { StreamDocument, YamlDocument } from '../../yaml/document.ts'

/** Those that start in a document, or that have lines from it, as from values or a definition of a template. */
export const objectsFrom = ({ objects }: OpenDeployment, document: YamlDocument): KubernetesObject[] =>
  objects().filter(({ outer, rendered }) => outer === document || rendered?.documents().has(document))

export const policiesAmong = ({ snapshot }: OpenDeployment, objects: readonly KubernetesObject[]): SupportedObject[] =>
  objects.flatMap(object => snapshot.reader.policyOf(object) ?? [])

/** Those that start last before a position. A loop in a template prints several from the same lines. */
export function objectsAt(deployment: OpenDeployment, at: StreamDocument, { line }: Position): KubernetesObject[] {
  const own = deployment.objects().filter(({ outer }) => outer === at.document)
  const lineOf = (object: KubernetesObject) => object.toRange(object.root).start.line + at.line
  const lines = own.map(lineOf)
  const start = lines.findLast(one => one <= line) ?? lines[0]
  return own.filter((_, i) => lines[i] === start)
}
