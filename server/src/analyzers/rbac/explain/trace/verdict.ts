import { capital } from '../../../../base/wording.ts'
import type { RequestAttributes } from '../../../../request/normalize.ts'
import { formatShortList, quoteIfNeeded } from '../../../quoting.ts'
import { hasConditions } from '../../../truth.ts'
import { type BindingResult, numberOf, type RbacDecision } from '../../evaluate/results.ts'
import { UNNAMED_ROLE } from '../../rbac-index.ts'
import { bindingInWords, elsewhereInWords, unknownInWords } from './binding-step.ts'

/**
 * "Allowed by ClusterRole viewer rule 1, granted by RoleBinding shop/b". With the condition under which this is the answer:
 * "Allowed if these files are applied to shop: by …".
 */
export function verdictOf(decision: RbacDecision, request: RequestAttributes, condition?: string): string {
  const when = condition === undefined ? '' : ` if ${condition}`
  if (decision.bypass) return 'Allowed, because members of system:masters bypass authorization'
  const { byDefault } = decision
  if (byDefault) return `Allowed by ${byDefault.role}, which every cluster grants to ${byDefault.subject}`
  if (request.user === undefined) return 'Denied: authentication failed, so there is no user'
  if (decision.allowed)
    return `Allowed${when}${allowedInWords(
      decision.bindings.filter(({ answer }) => answer === true),
      when,
    )}`
  const open = decision.bindings.filter(({ answer }) => hasConditions(answer))
  const [first] = open
  const denied = `denied${when}: ${deniedInWords(decision, request)}`
  if (!first) return capital(denied)
  const others = open.length > 1 ? `, and ${open.length - 1} more` : ''
  if (first.rule || (first.given.role && !first.given.isCut))
    return `Depends on what a template fills in: ${first.binding.title} ${bindingInWords(first, request)}${others}`
  return `Unknown: ${first.binding.title} grants ${first.given.title}, ${unknownInWords(first.given)}${others}. Without it, ${denied}`
}

function allowedInWords(granting: readonly BindingResult[], when: string): string {
  const [first] = granting
  if (!first?.rule) return ''
  const more = granting.length - 1
  const number = numberOf(first) === undefined ? '' : ` rule ${first.rule.index + 1}`
  const rule = `${first.given.title}${number}`
  const others =
    more === 0 ? '' : `; ${more === 1 ? 'another binding also allows' : `${more} other bindings also allow`} it`
  return `${when && ':'} by ${rule}, granted by ${first.binding.title}${others}`
}

function deniedInWords(decision: RbacDecision, request: RequestAttributes): string {
  const { bindings, elsewhere, unbound } = decision
  const near = bindings.find(
    ({ answer, nearest, given }) => answer === false && (nearest() || !(given.role || given.isDefault)),
  )
  if (near) return `${near.binding.title} ${bindingInWords(near, request)}`
  const [other] = elsewhere
  if (other) return `${other.binding.title} ${elsewhereInWords(other, request)}`
  const [role, ...more] = unbound
  if (role)
    return `${role.title} allows it${more.length > 0 ? `, and ${more.length} more` : ''}, but no binding grants this role`
  const known = bindings.filter(({ answer }) => answer === false)
  if (known.length > 0) return notGiven(known)
  return bindings.length > 0 ? 'no other binding applies to this user' : `no binding applies to ${whoInWords(request)}`
}

function notGiven(bindings: readonly BindingResult[]): string {
  const unnamed = bindings.find(({ given }) => given.title === UNNAMED_ROLE)
  if (unnamed) return `no role that ${unnamed.binding.title} can grant allows it`
  const titles = [...new Set(bindings.map(({ given }) => given.title))]
  return `${formatShortList(titles, title => title)} ${titles.length === 1 ? 'does' : 'do'} not allow it`
}

/** "alice or dev, system:authenticated" */
const whoInWords = ({ user = '', groups }: RequestAttributes): string =>
  groups.length === 0
    ? quoteIfNeeded(user)
    : `${quoteIfNeeded(user)} or ${groups.length === 1 ? 'the group' : 'one of the groups'} ${formatShortList(groups)}`
