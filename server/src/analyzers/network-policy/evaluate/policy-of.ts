import { isGateEnabled } from '../../../kubernetes/feature-gates.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { CheckContext, ExplainContext } from '../../contract/context.ts'
import type { NetworkPolicy } from '../model/model.ts'
import { readNetworkPolicy } from '../model/read.ts'
import { createEvaluator, type Evaluator } from './evaluator.ts'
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

export const createEvaluatorForObjects = (objects: readonly KubernetesObject[], context: ExplainContext): Evaluator =>
  createEvaluator(
    indexPolicies(policiesByNamespace(objects), object => readNetworkPolicyObject(object, context), context.cluster),
  )
