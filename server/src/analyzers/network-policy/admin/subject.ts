import { isFinalObject } from '../../../objects/object.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { createPeer, type NetworkPolicy, type Peer } from '../model.ts'
import { isOtherPolicy, type PolicyContext } from '../policy-context.ts'

/** The checked policy as the evaluator has it; undefined if a part of it is unknown. */
export const findCheckedPolicy = (target: PolicyContext): IndexedPolicy | undefined =>
  target.policy.incomplete || !isFinalObject(target.object)
    ? undefined
    : target.index.ofOtherKinds.find(indexed => !isOtherPolicy(target, indexed))

export const subjectAsPeer = ({ path, podSelector, extension }: NetworkPolicy): Peer =>
  createPeer({ index: 0, path, podSelector, namespaceSelector: extension?.namespaceSelector })
