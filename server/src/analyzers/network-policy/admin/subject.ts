import { isFinal } from '../../../objects/object.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { type NetworkPolicy, type Peer, peerOf } from '../model.ts'
import { isOtherPolicy, type PolicyContext } from '../policy-context.ts'

/** The checked policy as the evaluator has it; undefined if a part of it is unknown. */
export const ownPolicy = (target: PolicyContext): IndexedPolicy | undefined =>
  target.policy.incomplete || !isFinal(target.object)
    ? undefined
    : target.index.ofOtherKinds.find(indexed => !isOtherPolicy(target, indexed))

export const subjectOf = ({ path, podSelector, extension }: NetworkPolicy): Peer =>
  peerOf({ index: 0, path, podSelector, namespaceSelector: extension?.namespaceSelector })
