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
  const bound = new Set(
    evaluateBindings(toAuthorizationAttributes(request), index).map(({ binding }) => binding.namespace),
  )
  const [first, ...others] = [...bound].flatMap(namespace => {
    const inside = explain({ ...request, namespace })
    return inside.kind === 'rbac' && inside.outcome.allowed !== false ? [{ namespace, inside }] : []
  })
  if (!first) return answer
  const { namespace, inside } = first
  const further = others.length > 0 ? ` or in ${formatQuantity(others.length, 'other namespace')}` : ''
  return {
    ...inside,
    reason: () => ({
      ...inside.reason(),
      ...(inside.outcome.allowed === true && { likely: 'allowed' }),
      conditions: [`the pods are in ${formatNamespaceName(namespace)}${further}`],
    }),
    outcome: { allowed: 'depends', dependsOn: [REASON, ...inside.outcome.dependsOn] },
  }
}
