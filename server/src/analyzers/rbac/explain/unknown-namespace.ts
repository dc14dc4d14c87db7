import type { ApiRequest } from '../../../api/request.ts'
import { formatQuantity } from '../../../base/wording.ts'
import { isScopeCutOff, toAuthorizationAttributes } from '../../../request/model/normalize.ts'
import { type ExplanationDraft, withNotes } from '../../contract/explanation.ts'
import { formatNamespaceName } from '../../shared/quoting.ts'
import { evaluateBindings } from '../evaluate/decide.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import type { BindingResult } from '../evaluate/results.ts'

const REASON = 'the namespaces of the pods'

/**
 * Explains a request whose namespace is only known at run time, or is cut off from an error. A denial becomes "depends"
 * if a RoleBinding allows the request in some namespace.
 */
export function explainRbacInUnknownNamespace(
  request: ApiRequest,
  index: RbacIndex,
  explain: (request: ApiRequest) => ExplanationDraft,
): ExplanationDraft {
  const answer = explain(request)
  if (!request.hasUnknownNamespace || answer.kind !== 'rbac' || answer.outcome.allowed !== false) return answer
  const bindings = evaluateBindings(toAuthorizationAttributes(request), index)
  const bindingNamespaces = new Set(bindings.map(({ binding }) => binding.namespace))
  const [firstMatch, ...otherMatches] = [...bindingNamespaces].flatMap(namespace => {
    const namespaceAnswer = explain({ ...request, namespace })
    return namespaceAnswer.kind === 'rbac' && namespaceAnswer.outcome.allowed !== false
      ? [{ namespace, inside: namespaceAnswer }]
      : []
  })
  if (!firstMatch) return isScopeCutOff(request) ? explainDenialAtEveryScope(request, bindings, explain) : answer
  const { namespace, inside: namespaceAnswer } = firstMatch
  const otherNamespacesText =
    otherMatches.length > 0 ? ` or in ${formatQuantity(otherMatches.length, 'other namespace')}` : ''
  const place = `${formatNamespaceName(namespace)}${otherNamespacesText}`
  if (isScopeCutOff(request)) return askForScope(namespaceAnswer, place)
  return {
    ...namespaceAnswer,
    reason: () => ({
      ...namespaceAnswer.reason(),
      ...(namespaceAnswer.outcome.allowed === true && { outcomeIf: 'is allowed' }),
      conditions: [`the pods are in ${place}`],
    }),
    outcome: { allowed: 'depends', dependsOn: [REASON, ...namespaceAnswer.outcome.dependsOn] },
  }
}

/** Explains a denial in the namespace of the nearest miss, so that a RoleBinding is not blamed for its scope. */
function explainDenialAtEveryScope(
  request: ApiRequest,
  bindings: readonly BindingResult[],
  explain: (request: ApiRequest) => ExplanationDraft,
): ExplanationDraft {
  const closest = bindings.find(({ nearest }) => nearest()) ?? bindings[0]
  const answer = explain({ ...request, namespace: closest?.binding.namespace ?? '' })
  return {
    ...answer,
    reason: () =>
      withNotes(answer.reason(), 'The error ends before its scope, but no binding of this user allows it at any scope'),
  }
}

/** Asks for the rest of an error. `answer` is for `place`, where a RoleBinding may allow the request. */
function askForScope(answer: ExplanationDraft & { kind: 'rbac' }, place: string): ExplanationDraft {
  const reason = () => ({
    text: 'The cause depends on the scope. Paste the error up to its namespace or "at the cluster scope"',
    notes: [`In ${place}: ${answer.reason().text}`],
  })
  return { ...answer, reason, outcome: { allowed: 'depends', dependsOn: ['the scope of the request'] } }
}
