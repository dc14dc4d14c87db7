import type { ApiRequest } from '../../../api/request.ts'
import { isImpliedGroup } from '../../../kubernetes/identities.ts'
import { normalizeRequest } from '../../../request/model/normalize.ts'
import type { ExplanationDraft } from '../../contract/explanation.ts'
import { formatShortList, quoteIfNeeded } from '../../shared/quoting.ts'
import { findCloudIdentities } from '../evaluate/cloud-subjects.ts'
import { authorize, MASTERS } from '../evaluate/decide.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'

/**
 * Explains a request whose user may be in unknown groups, as in a pasted error. A denial becomes "depends" if a binding
 * for some group would allow the request.
 */
export function explainWithUnknownGroups(
  request: ApiRequest,
  index: RbacIndex,
  explain: (request: ApiRequest) => ExplanationDraft,
): ExplanationDraft {
  const answer = explain(request)
  // The files have the groups of a cloud's identity.
  if (findCloudIdentities(normalizeRequest(request).user, index).length > 0) return answer
  if (!request.hasUnknownGroups || answer.kind !== 'rbac' || answer.outcome.allowed === true) return answer
  const attributes = normalizeRequest(request)
  const subjects = authorize(attributes, index)
    .bindingsForOtherSubjects()
    .flatMap(({ binding }) => binding.model.subjects)
  // A member of system:masters never gets such an error.
  const names = subjects.flatMap(({ kind, name }) =>
    kind === 'Group' && name !== MASTERS && !isImpliedGroup(name) ? [name] : [],
  )
  const groups = [...new Set(names)]
  const [firstGroup] = groups
  if (firstGroup === undefined) return answer
  const { user = '' } = attributes
  const answerAsMember = explain({ ...request, user, groups: [...attributes.groups, firstGroup] })
  if (answerAsMember.kind !== 'rbac' || answerAsMember.outcome.allowed === false) return answer
  const reason = `whether ${quoteIfNeeded(user)} is in ${groups.length === 1 ? 'the group' : 'one of the groups'} ${formatShortList(groups)}`
  return {
    ...answer,
    reason() {
      const { text, notes = [] } = answerAsMember.reason()
      return {
        text: `The ${request.wasAllowed ? 'log' : 'error'} does not say ${reason}`,
        notes: [`In ${quoteIfNeeded(firstGroup)}: ${text}`, ...notes],
      }
    },
    outcome: { ...answer.outcome, allowed: 'depends', dependsOn: [reason, ...answer.outcome.dependsOn] },
  }
}
