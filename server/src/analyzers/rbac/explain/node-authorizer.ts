import type { ApiRequest } from '../../../api/request.ts'
import { type ExplanationDraft, withNotes } from '../../contract/explanation.ts'

const NODE_AUTHORIZER = 'the Node authorizer'
const ITS_LIMIT = 'allows a kubelet what its own node and pods need'

/** Leaves a kubelet's request to the Node authorizer, unless a pasted error shows that it did not allow the request either. */
export function withNodeAuthorizer(answer: ExplanationDraft, { wasDenied }: ApiRequest): ExplanationDraft {
  if (answer.kind !== 'rbac') return answer
  if (wasDenied) return { ...answer, reason: () => withNotes(answer.reason(), `The Node authorizer only ${ITS_LIMIT}`) }
  const { outcome } = answer
  return {
    ...answer,
    reason() {
      const { text, notes = [] } = answer.reason()
      return { text: `It depends on ${NODE_AUTHORIZER}, which ${ITS_LIMIT}`, notes: [`In RBAC: ${text}`, ...notes] }
    },
    outcome: { ...outcome, allowed: 'depends', dependsOn: [NODE_AUTHORIZER, ...outcome.dependsOn] },
  }
}
