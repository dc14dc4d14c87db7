import type { ApiRequest } from '../../../api/request.ts'
import { isScopeCutOff } from '../../../request/model/normalize.ts'
import type { ExplanationDraft } from '../../contract/explanation.ts'
import { joinShortList } from '../../shared/quoting.ts'
import type { AuditPolicy } from '../model/model.ts'

/** Represents any namespace that no rule lists. It is deliberately not a valid name. */
const OTHER = '(another namespace)'

/**
 * Calls `explain`, and handles requests whose namespace is unknown. It tries each namespace that the policy lists, and
 * marks the outcome as dependent on the namespace if the levels differ.
 */
export function explainAuditInUnknownNamespace(
  policy: AuditPolicy,
  request: ApiRequest,
  explain: (request: ApiRequest) => ExplanationDraft,
): ExplanationDraft {
  if (!request.hasUnknownNamespace) return explain(request)
  const explainIn = (namespace: string) => explain({ ...request, namespace })
  const answer = explainIn(OTHER)
  if (answer.kind !== 'audit-policy') return answer
  const differingNamespaces = [...new Set(policy.rules.flatMap(rule => rule.namespaces))].filter(namespace => {
    const namespaceAnswer = namespace === '' ? answer : explainIn(namespace)
    return namespaceAnswer.kind === 'audit-policy' && namespaceAnswer.outcome.level !== answer.outcome.level
  })
  if (differingNamespaces.length === 0) return answer
  const subject = isScopeCutOff(request) ? 'request' : 'pod'
  return {
    ...answer,
    reason() {
      const { text, notes = [] } = answer.reason()
      return {
        text: `The level is ${answer.outcome.level}, unless the ${subject} is in ${joinShortList(differingNamespaces, 'or')}`,
        notes: [text, ...notes],
      }
    },
    outcome: { ...answer.outcome, dependsOn: [`the namespace of the ${subject}`, ...answer.outcome.dependsOn] },
  }
}
