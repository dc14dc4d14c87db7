import { FILES_NAMESPACE } from '../../../../objects/applied-to.ts'
import { hasEncryptedValues } from '../../../../objects/object.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { atEntry, atKey } from '../../../../yaml/path.ts'
import { displayText } from '../../../../yaml/placeholder.ts'
import { type StepDraft, truthToStepResult } from '../../../contract/explanation.ts'
import { hasConditions } from '../../../contract/truth.ts'
import { formatNamespaceName, quoteIfNeeded } from '../../../shared/quoting.ts'
import { type BindingResult, formatUnknownRole, hasAllRules } from '../../evaluate/results.ts'
import type { Subject } from '../../model/model.ts'
import { formatRoleRule, formatSubject } from '../../model/words.ts'
import { buildRoleRuleSteps } from './rule-step.ts'

/**
 * Builds the trace step for a binding that matches the user, with child steps for its subject and its role. `isClosest`
 * is true if the denial's reason refers to this binding.
 */
export function buildBindingStep(evaluation: BindingResult, request: RequestAttributes, isClosest: boolean): StepDraft {
  const { binding, answer, subject } = evaluation
  const { object, model, title } = binding
  const subjectStep: StepDraft[] = subject
    ? [
        {
          // If the request is allowed, the subject's lines are marked as decisive, like the rule's lines.
          role: answer === true ? 'rule' : 'condition',
          label: 'subject',
          result: 'match',
          reason: formatSubject(subject, binding.namespace),
          at: atEntry(subject.path),
          ...(subject.kind !== 'Group' && { repeats: true }),
        },
      ]
    : []
  return {
    role: 'policy',
    label: title,
    result: truthToStepResult(answer),
    reason: formatBindingResult(evaluation, request),
    ...(!hasConditions(answer) && { brief: answer ? 'grants the role' : denialBrief(evaluation, isClosest) }),
    at: atEntry([...model.path, 'roleRef']),
    object,
    ...(answer === false && evaluation.nearest() && { near: true as const }),
    ...(isClosest && { decides: true }),
    steps: [...subjectStep, ...listMembershipSteps(subject), roleStep(evaluation, request, isClosest)],
  }
}

function listMembershipSteps(subject: Subject | undefined): StepDraft[] {
  if (!subject?.membership) return []
  const { object, path } = subject.membership
  const label = object.kind === 'ConfigMap' ? 'aws-auth' : 'access entry'
  const reason = `gives the user the ${subject.kind === 'Group' ? 'group' : 'name'} ${displayText(subject.name)}`
  return [
    {
      role: 'policy',
      label,
      result: subject.isPossibleIdentity ? 'depends' : 'match',
      reason,
      object,
      at: atEntry(path),
    },
  ]
}

/** The note on a binding that denies. It points to the rule of the near miss, if the files have that rule. */
function denialBrief({ given, nearest }: BindingResult, isClosest: boolean): string {
  const near = isClosest && given.role ? nearest() : undefined
  return near ? `rule ${near.rule.effective.index + 1} of the role does not match` : 'no rule allows it'
}

/** An encrypted value does not make a role uncertain if another list of its rule already excludes the request. */
const isRoleUncertain = ({ given, answer }: BindingResult): boolean =>
  answer === false ? !hasAllRules(given) : !given.complete

/** "grants Role shop/pod-reader: rule 1 allows it" */
export function formatBindingResult(evaluation: BindingResult, request: RequestAttributes): string {
  const { given: grantedRole, rule: allowingRule, scope, subject } = evaluation
  if (allowingRule) {
    const start = `grants ${grantedRole.title}${grantedRole.role ? `: rule ${allowingRule.index + 1} allows it` : ', which allows it'}`
    const isEncrypted = hasEncryptedValues(evaluation.binding.object)
    const namespace = isEncrypted ? 'its encrypted namespace' : 'the namespace that the template fills in'
    if (hasConditions(scope)) return `${start}, if ${namespace} is ${quoteIfNeeded(request.namespace)}`
    if (evaluation.answer === true || !subject) return start
    if (subject.isPossibleIdentity)
      return `${start}, if this user is ${subject.kind === 'Group' ? `in ${formatSubject(subject, '')}` : displayText(subject.name)}`
    return `${start}, if ${isEncrypted ? 'its encrypted values name' : 'the template fills in'} this user`
  }
  if (isRoleUncertain(evaluation)) return `grants ${grantedRole.title}, ${formatUnknownRole(grantedRole)}`
  if (!grantedRole.role && !grantedRole.isDefault) return `grants ${grantedRole.title}, which does not exist`
  return `grants ${grantedRole.title}, which ${grantedRole.rules.length === 0 ? 'has no rules' : 'does not allow it'}`
}

/**
 * Builds the trace step for a binding's role; it points to the roleRef if the role is not in the files. `isClosest` is
 * true if the denial's reason refers to this binding. A step's `role` is its function in the trace, not an RBAC role.
 */
function roleStep(evaluation: BindingResult, request: RequestAttributes, isClosest: boolean): StepDraft {
  const { given: grantedRole, binding, rule: allowingRule } = evaluation
  const { role, title, rules } = grantedRole
  const { result, reason } = describeRoleResult(evaluation)
  if (!role)
    return { label: title, result, reason, at: atEntry([...binding.model.path, 'roleRef']), object: binding.object }
  const markedRule = isClosest ? evaluation.nearest()?.rule.effective : undefined
  const steps = buildRoleRuleSteps({ role, rules }, request, markedRule)
  return {
    // Editors do not mark a group, so the role's name does not repeat the mark on its rule.
    role: markedRule ? 'group' : 'policy',
    label: title,
    result,
    reason,
    at: allowingRule ? atEntry(allowingRule.rule.path) : atKey([...role.object.path, 'rules']),
    object: allowingRule?.from ? allowingRule.from.object : role.object,
    ...(isClosest && { decides: true }),
    ...(steps.length > 0 && { steps: steps.map(step => ({ object: role.object, ...step })) }),
  }
}

function describeRoleResult(evaluation: BindingResult): Pick<StepDraft, 'result' | 'reason'> {
  const { given, rule } = evaluation
  if (rule) {
    const reason = given.role ? `rule ${rule.index + 1} allows it` : `allows ${formatRoleRule(rule.rule)}`
    return { result: 'match', reason }
  }
  if (isRoleUncertain(evaluation)) return { result: 'depends', reason: formatUnknownRole(given, '') }
  return { result: 'no-match', reason: given.role || given.isDefault ? 'no rule allows it' : 'does not exist' }
}

/** Builds the trace step for a RoleBinding of the user that is not in the request's namespace. */
export function buildOutOfScopeStep(
  evaluation: BindingResult,
  request: RequestAttributes,
  isClosest: boolean,
): StepDraft {
  const { model, object, title } = evaluation.binding
  const requestedScope = request.namespace === '' ? 'cluster-wide' : `in ${formatNamespaceName(request.namespace)}`
  const reason = `applies in ${formatBindingNamespace(evaluation)}, not ${requestedScope}`
  return {
    role: 'policy',
    label: title,
    result: 'no-match',
    reason,
    brief: evaluation.answer === false ? 'no rule allows it' : reason,
    ...(evaluation.rule && { near: true }),
    at: atKey([...model.metadata.path, 'namespace']),
    object,
    ...(isClosest && { decides: true }),
    steps: [roleStep(evaluation, request, false)],
  }
}

export const formatBindingNamespace = ({ binding }: BindingResult): string =>
  binding.namespace === FILES_NAMESPACE ? 'its own namespace' : `namespace ${quoteIfNeeded(binding.namespace)}`
