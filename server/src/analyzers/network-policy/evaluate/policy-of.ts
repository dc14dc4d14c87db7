import type { Request } from '../../../api/request.ts'
import { isGateEnabled } from '../../../kubernetes/feature-gates.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { CheckContext, ExplainContext } from '../../contract/context.ts'
import type { NetworkPolicy } from '../model/model.ts'
import { readNetworkPolicy } from '../model/read.ts'
import { createEvaluator, type Evaluator } from './evaluator.ts'
import { showsCilium } from './named-ends.ts'
import { indexPolicies, policiesByNamespace } from './policies.ts'

/** Reads a policy without validating it. */
export const readNetworkPolicyObject = (
  { root, path, document }: KubernetesObject,
  { version, gates }: Pick<CheckContext, 'version' | 'gates'>,
): NetworkPolicy =>
  readNetworkPolicy(root, {
    path,
    complete: document.problems.length === 0,
    endPort: isGateEnabled('NetworkPolicyEndPort', version, gates),
  })

/** Creates the evaluator of a cluster. `requests` can show that its network plugin is Cilium. */
export function createEvaluatorForObjects(
  objects: readonly KubernetesObject[],
  context: ExplainContext,
  requests: readonly Request[] = [],
  read = (object: KubernetesObject) => readNetworkPolicyObject(object, context),
): Evaluator {
  const usesCilium = requests.some(request => 'from' in request && showsCilium(request, context.cluster))
  return createEvaluator(indexPolicies(policiesByNamespace(objects), read, context.cluster, usesCilium))
}
