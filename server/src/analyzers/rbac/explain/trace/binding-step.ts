import { FILES_NAMESPACE } from '../../../../objects/applied-to.ts'
import type { RequestAttributes } from '../../../../request/normalize.ts'
import { atEntry, atKey, atValue } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../explanation.ts'
import { stepResult } from '../../../explanation.ts'
import { quoteIfNeeded } from '../../../quoting.ts'
import { hasConditions } from '../../../truth.ts'
import { absenceOfRules } from '../../evaluate/granted.ts'
import type { BindingResult, NearRule } from '../../evaluate/results.ts'
import { type GrantedRole, UNNAMED_ROLE } from '../../rbac-index.ts'
import { ruleInWords, subjectInWords, subjectsInWords } from '../../words.ts'
import { listInWords } from './list-words.ts'
import { ruleSteps } from './rule-step.ts'

/** A binding that matches the user: its subject, its role, and the role's rules. */
export function bindingStep(evaluation: BindingResult, request: RequestAttributes): StepDraft {
  const { binding, answer, subject } = evaluation
  const { object, model, title } = binding
  const near = answer === false && evaluation.nearest()
  const subjectStep: StepDraft[] = subject
    ? [
        {
          // The lines of the subject decide together with those of the rule.
          role: answer === true ? 'rule' : 'condition',
          label: 'subject',
          result: 'match',
          reason: subjectInWords(subject, binding.namespace),
          at: atEntry(subject.path),
        },
      ]
    : []
  const reason = bindingInWords(evaluation, request)
  return {
    role: 'policy',
    label: title,
    result: stepResult(answer),
    reason: near ? `${reason} (near miss)` : reason,
    at: atEntry([...model.path, 'roleRef']),
    object,
    ...(near && { near: true as const }),
    steps: [...subjectStep, roleStep(evaluation, request)],
  }
}

/** "grants Role shop/pod-reader: rule 1 allows it" */
export function bindingInWords(evaluation: BindingResult, request: RequestAttributes): string {
  const { given, rule, scope, subject } = evaluation
  if (rule) {
    const start = `grants ${given.title}${given.role ? `: rule ${rule.index + 1} allows it` : ', which allows it'}`
    if (hasConditions(scope))
      return `${start}, if the namespace that the template fills in is ${quoteIfNeeded(request.namespace)}`
    return evaluation.answer === true || !subject ? start : `${start}, if the template fills in this user`
  }
  if (!given.complete) return `grants ${given.title}, ${unknownInWords(given)}`
  if (!given.role && !given.isDefault) return `grants ${given.title}, which does not exist`
  const near = evaluation.nearest()
  if (near) return `grants ${given.title}, which does not allow it (${nearInWords(near, given)})`
  if (given.rules.length === 0) return `grants ${given.title}, which has no rules`
  return `grants ${given.title}: ${given.rules.length === 1 ? 'its rule does not allow it' : `none of its ${given.rules.length} rules allows it`}`
}

/** "rule 1, verbs: watch is not among get, list" */
const nearInWords = ({ rule, list }: NearRule, { role }: GrantedRole): string =>
  `${role ? `rule ${rule.effective.index + 1}, ` : ''}${list.list}: ${listInWords(list)}`

/** What is unknown about a role. */
export function unknownInWords({ title, role, isDefault, sameName, isCut, isUnread }: GrantedRole): string {
  if (isCut) return 'which aggregates too many roles and rules to evaluate'
  if (title === UNNAMED_ROLE) return 'which is not named in these files'
  if (role) return 'which is partly filled in by a template or could not be read'
  if (isDefault) return 'a default role, to which operators can add rules for their resources'
  if (isUnread) return 'which is not readable in this context'
  return `which is not in these files${sameName ? ` (${sameName.title} is)` : ''}`
}

function roleStep(evaluation: BindingResult, request: RequestAttributes): StepDraft {
  const { given, binding, rule } = evaluation
  const { role, title, rules, complete } = given
  const result = rule ? 'match' : complete ? 'no-match' : 'depends'
  const reason = rule
    ? role
      ? `rule ${rule.index + 1} allows it`
      : `allows ${ruleInWords(rule.rule)}`
    : complete
      ? role || given.isDefault
        ? 'no rule allows it'
        : 'does not exist'
      : unknownInWords(given).replace(/^which is /, '')
  if (!role)
    return { label: title, result, reason, at: atEntry([...binding.model.path, 'roleRef']), object: binding.object }
  const steps = ruleSteps(rules, request)
  return {
    role: 'policy',
    label: title,
    result,
    reason,
    at: rule ? atEntry(rule.rule.path) : atValue([...role.model.metadata.path, 'name']),
    object: rule?.from ? rule.from.object : role.object,
    ...(steps.length > 0 && { steps: steps.map(step => ({ object: role.object, ...step })) }),
  }
}

/** A binding that would allow the request if it were for this user or namespace. */
export function elsewhereStep(evaluation: BindingResult, request: RequestAttributes): StepDraft {
  const { binding, subject } = evaluation
  const { model, object, title } = binding
  return {
    role: 'policy',
    label: title,
    result: 'no-match',
    reason: `${elsewhereInWords(evaluation, request)} (near miss)`,
    near: true,
    at: subject ? atKey([...model.metadata.path, 'namespace']) : atEntry([...model.path, 'subjects']),
    object,
    steps: [roleStep(evaluation, request)],
  }
}

/** "applies only in namespace billing", "is only for User bob" */
export function elsewhereInWords({ binding, subject, given }: BindingResult, request: RequestAttributes): string {
  const start = `would allow it with ${given.title}, but`
  if (!subject) return `${start} is only for ${subjectsInWords(binding.model.subjects, binding.namespace)}`
  if (!request.resourceRequest) return `${start} a RoleBinding cannot grant access to URLs`
  const where = `${start} applies only in ${binding.namespace === FILES_NAMESPACE ? 'its own namespace' : `namespace ${quoteIfNeeded(binding.namespace)}`}`
  return `${where} (${request.namespace === '' ? 'the request has no namespace' : `requested: ${quoteIfNeeded(request.namespace)}`})`
}

/** Either the rules of the role are unknown, or who has them. */
export function reasonOf({ given, rule, binding }: BindingResult): string {
  if (rule) return `what a template fills in for ${binding.title}`
  if (given.isCut) return `the rules of ${given.title}, ${unknownInWords(given)}`
  if (given.role) return `what a template fills in for ${given.title}`
  return `the rules of ${given.title}, ${given.isDefault ? 'to which operators can add rules for their resources' : absenceOfRules(given)}`
}
