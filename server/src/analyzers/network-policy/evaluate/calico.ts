/** Decides whether a policy of Calico may select a pod. Its rules are not evaluated. */

import { type LookUpLabel, mayCalicoSelect } from '../../../cluster/calico-selector.ts'
import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { labeledNamespaceOfPod, type PodEndpoint } from './endpoint.ts'
import type { Labeled } from './selector.ts'

/** A pod with hostNetwork is a part of its node, which Calico selects by other labels. */
export function mayOtherPolicySelect({ selectors }: OtherPolicy, pod: PodEndpoint): boolean {
  if (!selectors || pod.hostNetwork) return true
  const isNamed = pod.namespace !== '' && pod.namespace !== FILES_NAMESPACE && !hasPlaceholder(pod.namespace)
  const name = isNamed ? pod.namespace : undefined
  const namespace = labeledNamespaceOfPod(pod)
  const isOpen = !isNamed || namespace.unknown || !(pod.hasNamespaceManifest ?? false)
  return (
    mayCalicoSelect(selectors.pods, createLookUp(pod, { namespace: name, orchestrator: 'k8s' })) &&
    mayCalicoSelect(selectors.namespaces, createLookUp({ ...namespace, unknown: isOpen }, { name }))
  )
}

/** Calico adds labels with its own prefix, and those of the pod's namespace (pcns) and account (pcsa). */
const createLookUp =
  ({ labels, unknown, incomplete, openKeys }: Labeled, added: Record<string, string | undefined>): LookUpLabel =>
  key => {
    if (key.startsWith(PREFIX)) return new Map(Object.entries(added)).get(key.slice(PREFIX.length))
    if ((!labels.has(key) && ADDED_LABEL.test(key)) || openKeys?.includes(key)) return undefined
    const value = labels.get(key)
    if (value === undefined) return unknown || incomplete ? undefined : null
    return hasPlaceholder(value) ? undefined : value
  }

/** Controllers and Istio's injector also add labels. */
const ADDED_LABEL = /^pc(?:ns|sa)\.|\.istio\.io\/|^(?:controller-|pod-template-)/

const PREFIX = 'projectcalico.org/'
