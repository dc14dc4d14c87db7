import { isFinalObject } from '../../../../objects/object.ts'
import { isOtherPolicy, type PolicyContext } from '../../analysis/policy-context.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { createPeer, type NetworkPolicy, type Peer } from '../../model/model.ts'

/** Finds the policy under check in the evaluator's index. Returns undefined if part of the policy is unknown. */
export const findCheckedPolicy = (context: PolicyContext): IndexedPolicy | undefined =>
  context.policy.incomplete || !isFinalObject(context.object)
    ? undefined
    : context.index.adminAndCiliumPolicies.find(indexed => !isOtherPolicy(context, indexed))

export const policySelectorAsPeer = ({ path, podSelector, extension }: NetworkPolicy): Peer =>
  createPeer({ index: 0, path, podSelector, namespaceSelector: extension?.namespaceSelector })
