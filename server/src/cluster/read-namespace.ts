import { NAMESPACE_NAME_LABEL } from '../kubernetes/names.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { readObjectMeta } from '../objects/object-meta.ts'
import type { LabelSelector, Labels } from '../objects/selectors.ts'
import { createReader } from '../objects/struct-reader.ts'
import type { Namespace } from './workload.ts'

export const withNameLabel = (name: string, labels: Labels = new Map()): Labels =>
  new Map([...labels, [NAMESPACE_NAME_LABEL, name]])

/** Every namespace has the label with its name, so asking whether it exists excludes none. */
export const selectsAllNamespaces = ({ matchLabels, matchExpressions, incomplete }: LabelSelector): boolean =>
  !incomplete &&
  matchLabels.size === 0 &&
  matchExpressions.every(({ key, operator }) => key === NAMESPACE_NAME_LABEL && operator === 'Exists')

/** undefined if it is not a core Namespace. */
export function readNamespace(object: KubernetesObject): Namespace | undefined {
  if (object.kind !== 'Namespace' || object.apiVersion !== 'v1') return undefined
  const { name, labels, path, incomplete } = readObjectMeta(createReader(object.root, object.path))
  return { object, name, labels: withNameLabel(name, labels), path, incomplete }
}
