import type { ApiRequest } from '../../../api/request.ts'
import { formatQuantity } from '../../../base/wording.ts'
import { toAuthorizationAttributes } from '../../../request/normalize.ts'
import type { ExplanationDraft } from '../../explanation.ts'
import { formatNamespaceName } from '../../quoting.ts'
import { evaluateBindings } from '../evaluate/decide.ts'
import type { RbacIndex } from '../rbac-index.ts'

const REASON = 'the namespaces of the pods'

/**
 * Explains a request whose namespace is only known at run time. A denial becomes "depends" if a RoleBinding allows the
 * request in some namespace.
 */
export function explainRbacInUnknownNamespace(
  request: ApiRequest,
  index: RbacIndex,
  explain: (request: ApiRequest) => ExplanationDraft,
): ExplanationDraft {
  const answer = explain(request)
  if (!request.hasUnknownNamespace || answer.kind !== 'rbac' || answer.outcome.allowed !== false) return answer
  const bindingNamespaces = new Set(
    evaluateBindings(toAuthorizationAttributes(request), index).map(({ binding }) => binding.namespace),
  )
  const [firstMatch, ...otherMatches] = [...bindingNamespaces].flatMap(namespace => {
    const namespaceAnswer = explain({ ...request, namespace })
    return namespaceAnswer.kind === 'rbac' && namespaceAnswer.outcome.allowed !== false
      ? [{ namespace, inside: namespaceAnswer }]
      : []
  })
  if (!firstMatch) return answer
  const { namespace, inside: namespaceAnswer } = firstMatch
  const otherNamespacesText =
    otherMatches.length > 0 ? ` or in ${formatQuantity(otherMatches.length, 'other namespace')}` : ''
  return {
    ...namespaceAnswer,
    reason: () => ({
      ...namespaceAnswer.reason(),
      ...(namespaceAnswer.outcome.allowed === true && { likely: 'allowed' }),
      conditions: [`the pods are in ${formatNamespaceName(namespace)}${otherNamespacesText}`],
    }),
    outcome: { allowed: 'depends', dependsOn: [REASON, ...namespaceAnswer.outcome.dependsOn] },
  }
}
