import type { ManifestIndex } from '../../cluster/cluster.ts'
import { readNamespace } from '../../cluster/read-namespace.ts'
import { readWorkload } from '../../cluster/read-workload.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type LabelSelector, type Labels, selectsLabels } from '../../objects/selectors.ts'
import { atEntry } from '../../yaml/path.ts'
import type { Reference } from '../contract/reference.ts'
import { namespaceOfPolicy } from './model/defaults.ts'
import { allPolicyRules } from './model/parts.ts'
import { readLatestNetworkPolicy } from './model/read.ts'

/** Lists a policy's selectors as references to the workloads and Namespaces that they match. */
export function selectorReferences(object: KubernetesObject, _: unknown, cluster: ManifestIndex): Reference[] {
  if (object.kind !== 'NetworkPolicy' || !object.apiVersion?.startsWith('networking.k8s.io/')) return []
  const policy = object.memo(readLatestNetworkPolicy)
  const buildReference = (
    selector: LabelSelector | undefined,
    labelsOf: (referencedObject: KubernetesObject) => Labels | undefined,
  ): Reference[] => {
    if (!selector || selector.incomplete) return []
    const leadsTo = (referencedObject: KubernetesObject) => {
      const labels = labelsOf(referencedObject)
      return labels !== undefined && selectsLabels(selector, labels)
    }
    return [{ object, at: atEntry(selector.path), leadsTo }]
  }
  const podLabelsIn = (namespaceFilter: LabelSelector | undefined) => (referencedObject: KubernetesObject) => {
    const { namespace, labels } = referencedObject.memo(readWorkload) ?? {}
    if (namespace === undefined) return undefined
    const isInSelectedNamespace = namespaceFilter
      ? selectsLabels(namespaceFilter, cluster.namespaceLabels(namespace))
      : namespace === namespaceOfPolicy(policy)
    return isInSelectedNamespace ? labels : undefined
  }
  return [
    ...allPolicyRules(policy)
      .flatMap(({ peers }) => peers)
      .flatMap(({ podSelector, namespaceSelector }) => [
        ...buildReference(podSelector, podLabelsIn(namespaceSelector)),
        ...buildReference(namespaceSelector, referencedObject => referencedObject.memo(readNamespace)?.labels),
      ]),
    ...buildReference(policy.podSelector, podLabelsIn(undefined)),
  ]
}
