import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import { counted } from '../../../../base/wording.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import type { RequestAttributes } from '../../../../request/normalize.ts'
import { atEntry, atValue } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../explanation.ts'
import type { BindingResult, RbacDecision } from '../../evaluate/results.ts'
import type { IndexedRole } from '../../model.ts'
import { subjectsInWords } from '../../words.ts'
import { bindingStep, elsewhereStep } from './binding-step.ts'

/** One step for each binding that matches the user, then near misses; `fallback` is the object for steps without their own. */
export function traceOf(decision: RbacDecision, request: RequestAttributes, fallback: KubernetesObject): StepDraft[] {
  const { bindings, elsewhere, others, unbound, allowed, bypass, byDefault } = decision
  const at = atEntry(fallback.path)
  if (bypass) {
    return [{ label: 'system:masters', result: 'match', reason: 'bypasses authorization', at, object: fallback }]
  }
  if (byDefault) {
    const reason = `allows it, and every cluster grants it to ${byDefault.subject}`
    return [{ label: byDefault.role, result: 'match', reason, at, object: fallback }]
  }
  const own = allowed ? grantingFirst(bindings) : bindings
  return [
    ...own.slice(0, DISPLAY_LIMITS.items).map(evaluation => bindingStep(evaluation, request)),
    ...rest(own, 'also for this user'),
    ...elsewhere.slice(0, DISPLAY_LIMITS.items).map(evaluation => elsewhereStep(evaluation, request)),
    ...rest(elsewhere, 'for other subjects or namespaces'),
    ...unbound.slice(0, DISPLAY_LIMITS.items).map(
      ({ title, model, object }): StepDraft => ({
        role: 'policy',
        label: title,
        result: 'no-match',
        reason: 'allows it, but no binding grants this role (near miss)',
        near: true,
        at: atValue([...model.metadata.path, 'name']),
        object,
      }),
    ),
    ...moreRoles(unbound),
    ...(allowed ? [] : otherSteps(others)),
    ...(allowed ? [] : notesFor(request)).map(
      (reason): StepDraft => ({ label: 'note', result: 'depends', reason, at, object: fallback }),
    ),
  ]
}

/** Puts the bindings that allow the request first. */
const grantingFirst = (bindings: readonly BindingResult[]): BindingResult[] => [
  ...bindings.filter(({ answer }) => answer === true),
  ...bindings.filter(({ answer }) => answer !== true),
]

function rest(bindings: readonly BindingResult[], reason: string): StepDraft[] {
  const first = bindings[DISPLAY_LIMITS.items]
  if (!first) return []
  const count = bindings.length - DISPLAY_LIMITS.items
  const { object, model } = first.binding
  const label = `${count} more ${count === 1 ? 'binding' : 'bindings'}`
  return [{ role: 'policy', label, result: 'not-reached', reason, at: atEntry([...model.path, 'roleRef']), object }]
}

function moreRoles(unbound: readonly IndexedRole[]): StepDraft[] {
  const [first, ...more] = unbound.slice(DISPLAY_LIMITS.items)
  if (!first) return []
  const { object, model } = first
  const [label, at] = [counted(more.length + 1, 'more role'), atValue([...model.metadata.path, 'name'])]
  return [{ role: 'policy', label, result: 'not-reached', reason: 'not granted by any binding', at, object }]
}

/** Bindings that apply in the request's namespace, but to other subjects. */
function otherSteps(others: readonly BindingResult[]): StepDraft[] {
  const [first] = others
  if (!first) return []
  const placeOf = ({ binding }: BindingResult) => atEntry([...binding.model.path, 'subjects'])
  return [
    {
      role: 'group',
      label: others.length === 1 ? '1 other binding' : `${others.length} other bindings`,
      result: 'not-reached',
      reason: 'for other subjects, and would not allow it either',
      at: placeOf(first),
      object: first.binding.object,
      steps: others.slice(0, DISPLAY_LIMITS.items).map(
        (evaluation): StepDraft => ({
          role: 'policy',
          label: evaluation.binding.title,
          result: 'no-match',
          reason: `grants ${evaluation.given.title} to ${subjectsInWords(evaluation.binding.model.subjects, evaluation.binding.namespace)}`,
          at: placeOf(evaluation),
          object: evaluation.binding.object,
        }),
      ),
    },
  ]
}

/** What else may allow a request that the files deny. */
const notesFor = ({ groups }: RequestAttributes): string[] =>
  groups.includes('system:nodes') ? ['the Node authorizer also allows kubelets what their pods need'] : []
