import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import { capitalize, formatQuantity } from '../../../../base/wording.ts'
import { parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import { hasEncryptedValues } from '../../../../objects/object.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import type { Reason } from '../../../contract/explanation.ts'
import { hasConditions } from '../../../contract/truth.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import {
  type BindingResult,
  formatUnknownRole,
  isRoleEncrypted,
  type RbacDecision,
  ruleIndexOfResult,
} from '../../evaluate/results.ts'
import type { PreviewAnnotation } from '../../evaluate/sdewan/results.ts'
import { listNamespacesOfBuiltInRole } from '../../model/built-in-role.ts'
import { formatSubject } from '../../model/words.ts'
import { formatBindingNamespace, formatBindingResult } from './binding-step.ts'
import { buildBrokenBindingStep, listAllowedSubjects } from './broken-binding.ts'
import { formatListResult } from './list-words.ts'
import { formatUnboundRole } from './unbound-role.ts'

/** Returns the one-sentence reason for a decision, with notes: "Rule 1 of ClusterRole viewer allows it". */
export function formatRbacDecision(
  decision: RbacDecision,
  request: RequestAttributes,
  preview?: PreviewAnnotation,
): Reason {
  const { bypass, byDefault: defaultGrant, bindings } = decision
  if (bypass) return { text: 'Members of system:masters bypass authorization' }
  if (defaultGrant) return { text: `Every cluster grants ${defaultGrant.role} to ${defaultGrant.subject}` }
  if (request.user === undefined) return { text: 'Authentication failed, so there is no user' }
  const [firstResult, ...otherResults] = bindings.filter(({ answer }) =>
    decision.allowed ? answer === true : hasConditions(answer),
  )
  if (!firstResult)
    return { text: formatDenial(decision, request, preview), notes: describeSameNameSubject(decision, request) }
  const { binding, given: grantedRole, rule } = firstResult
  const otherBindingNotes =
    otherResults.length > 0
      ? [
          `${formatQuantity(otherResults.length, 'other binding')} ${decision.allowed ? `also allow${otherResults.length > 1 ? '' : 's'}` : 'may also allow'} it`,
        ]
      : []
  if (decision.allowed) return { text: formatGrant(firstResult), notes: otherBindingNotes }
  if (firstResult.subject?.isPossibleIdentity)
    return {
      text: 'The files do not say which IAM role or user this is',
      notes: [`${capitalize(binding.title)} ${formatBindingResult(firstResult, request)}`, ...otherBindingNotes],
    }
  // The answer is uncertain: because of a template or encryption, or else because the role is unknown or aggregates too much
  // (`isCut`).
  const cause =
    hasEncryptedValues(binding.object) || isRoleEncrypted(grantedRole) ? 'SOPS has encrypted' : 'A template fills in'
  if (rule || (grantedRole.role && !grantedRole.isCut))
    return {
      text: `${cause} part of ${binding.title} or its role`,
      notes: [`It ${formatBindingResult(firstResult, request)}`, ...otherBindingNotes],
    }
  return {
    text: `${binding.title} grants ${grantedRole.title}, ${formatUnknownRole(grantedRole)}`,
    notes: [...otherBindingNotes, `Otherwise it is denied: ${formatDenial(decision, request, preview)}`],
  }
}

/**
 * Names the rule that allows the request. The binding is omitted if the text would be too long; the trace still shows
 * it.
 */
function formatGrant(evaluation: BindingResult): string {
  const { binding, given } = evaluation
  const number = ruleIndexOfResult(evaluation)
  const short = `${number === undefined ? '' : `Rule ${number + 1} of `}${given.title} allows it`
  const full = `${short}, through ${binding.title}`
  return full.length > DISPLAY_LIMITS.reason ? short : full
}

/**
 * Returns the user's binding that comes closest to allowing the request. Other subjects' bindings are ignored, because
 * they may be meant for administrators.
 */
export function findClosestBinding(
  { bindings, outside }: RbacDecision,
  { namespace }: RequestAttributes,
): BindingResult | undefined {
  // Any missing role may have been meant for the request, unless it is a built-in one, whose rules are known.
  const lacksRole = ({ binding, given }: BindingResult) =>
    !(given.role || given.isDefault) && listNamespacesOfBuiltInRole(binding.model).length === 0
  const near = bindings.find(result => result.answer === false && (result.nearest() || lacksRole(result)))
  const misplaced = outside.find(({ rule }) => rule || bindings.length === 0)
  return namespace === '' ? (misplaced ?? near) : (near ?? misplaced)
}

function formatDenial(decision: RbacDecision, request: RequestAttributes, preview?: PreviewAnnotation): string {
  const { bindings, unbound } = decision
  const brokenBinding = buildBrokenBindingStep(decision, request)?.cause
  if (brokenBinding) return brokenBinding
  const closest = findClosestBinding(decision, request)
  if (closest) return closest.scope === false ? formatOutside(closest, request) : formatNear(closest)
  const known = bindings.filter(({ answer }) => answer === false)
  if (known.length > 0) return notGranted(known)
  if (unbound[0]) return formatUnboundRole(unbound[0], preview)
  return `No ${bindings.length > 0 ? 'other ' : ''}binding applies to this user or their groups`
}

/** Never advises a ClusterRoleBinding: the role may allow far more than the request. */
const formatOutside = (evaluation: BindingResult, { namespace }: RequestAttributes): string =>
  namespace === ''
    ? `No role allows it cluster-wide, and ${evaluation.binding.title} applies only in its namespace`
    : `${evaluation.binding.title} applies only in ${formatBindingNamespace(evaluation)}, not in ${quoteIfNeeded(namespace)}`

function formatNear({ binding, given, nearest }: BindingResult): string {
  const near = nearest()
  if (!near) return `${binding.title} grants ${given.title}, which does not exist`
  const where = given.role
    ? `Rule ${near.rule.effective.index + 1} of ${given.title}`
    : `The closest rule of ${given.title}`
  return `${where} ${formatListResult(near.list)}`
}

function notGranted(bindings: readonly BindingResult[]): string {
  const unnamed = bindings.find(({ given }) => given.isUnnamed)
  if (unnamed) return `No role that ${unnamed.binding.title} can grant allows it`
  const titles = [...new Set(bindings.map(({ given }) => given.title))]
  return titles.length > 1
    ? `None of the user's ${titles.length} roles allows it`
    : `No rule of ${titles.join()} allows it`
}

/**
 * Returns a note if a service account has no binding, but a subject with the same name would be allowed. That subject is
 * not the reason, because it may be right: it can be another installation's account.
 */
function describeSameNameSubject(decision: RbacDecision, { user = '' }: RequestAttributes): string[] {
  const account = parseServiceAccountUser(user)
  if (!account || decision.bindings.length + decision.outside.length > 0 || decision.meantSubject?.()) return []
  const namesake = listAllowedSubjects(decision).find(({ subject }) => subject.name === account.name)
  if (!namesake) return []
  const { binding, subject } = namesake
  return [`${binding.title} is for ${formatSubject(subject, binding.namespace)}, which only has the same name`]
}
