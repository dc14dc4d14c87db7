/** Explains what a role without a binding would decide once it is bound, as a sentence and as a trace step. */
import { FILES_NAMESPACE } from '../../../../objects/applied-to.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { atValue } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import type { UnboundRole } from '../../evaluate/results.ts'
import type { AnnotationPreview, PreviewAnnotation } from '../../evaluate/sdewan/results.ts'
import { formatListResult } from './list-words.ts'
import { buildRoleRuleSteps } from './rule-step.ts'

/** "Role shop/reader has no binding. Once it is bound, rule 1 allows it" */
export function formatUnboundRole(unbound: UnboundRole, preview?: PreviewAnnotation): string {
  const absence = unbound.hasBindingInFiles() ? 'is not bound in this installation' : 'has no binding'
  return `${unbound.role.title} ${absence}. Once it is bound, ${formatOutcome(unbound, preview?.(unbound.role))}`
}

/** Describes what an unbound role would do once it is bound: "rule 2 allows it only in namespace shop". */
function formatOutcome(
  { role, rule: allowingRule, nearest, isInScope }: UnboundRole,
  annotation?: AnnotationPreview,
): string {
  if (!allowingRule) {
    const nearMiss = nearest()
    return nearMiss
      ? `rule ${nearMiss.rule.effective.index + 1} ${formatListResult(nearMiss.list)}`
      : 'still no rule allows it'
  }
  const name = `rule ${allowingRule.index + 1}`
  if (!isInScope) {
    const namespace =
      role.namespace === FILES_NAMESPACE ? 'its own namespace' : `namespace ${quoteIfNeeded(role.namespace)}`
    return `${name} allows it only in ${namespace}`
  }
  if (!annotation) return `${name} allows it`
  return `${name} allows it, ${annotation.step.result === 'match' ? 'and' : 'but'} ${annotation.text}`
}

/**
 * Builds the trace step for an unbound role, with child steps for its rules and its bucket annotation. `isClosest` is
 * true if the denial's reason refers to this role.
 */
export function buildUnboundRoleStep(
  unbound: UnboundRole,
  request: RequestAttributes,
  isClosest: boolean,
  preview?: PreviewAnnotation,
): StepDraft {
  const { role, rules, rule, nearest, isInScope } = unbound
  const annotation = rule && isInScope ? preview?.(role) : undefined
  const ruleSteps = buildRoleRuleSteps(
    { role, rules },
    request,
    isClosest ? (rule ?? nearest()?.rule.effective) : undefined,
  )
  return {
    role: 'policy',
    label: role.title,
    result: 'no-match',
    reason: `no binding; once it is bound, ${formatOutcome(unbound, annotation)}`,
    brief: 'no binding',
    ...(isClosest && { near: true, decides: true }),
    at: atValue([...role.model.metadata.path, 'name']),
    object: role.object,
    steps: [...ruleSteps, ...(annotation ? [annotation.step] : [])],
  }
}
