import { isEnabled } from '../../kubernetes/feature-gates.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { CheckContext, ExplainContext } from '../context.ts'
import { createEvaluator, type Evaluator } from './evaluate/evaluator.ts'
import { indexPolicies, policiesByNamespace } from './evaluate/policies.ts'
import type { NetworkPolicy } from './model.ts'
import { readPolicy } from './read.ts'

/** Reads a policy without its problems, which do not change what it allows. */
export const policyOf = (
  { root, path, document }: KubernetesObject,
  { version, gates }: Pick<CheckContext, 'version' | 'gates'>,
): NetworkPolicy =>
  readPolicy(root, {
    path,
    complete: document.problems.length === 0,
    endPort: isEnabled('NetworkPolicyEndPort', version, gates),
  })

export const evaluatorFor = (objects: readonly KubernetesObject[], context: ExplainContext): Evaluator =>
  createEvaluator(indexPolicies(policiesByNamespace(objects), object => policyOf(object, context), context.cluster))
