import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import { formatMore } from '../../../../base/wording.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { atEntry, atValue } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import type { BindingResult, RbacDecision, UnboundRole } from '../../evaluate/results.ts'
import type { PreviewAnnotation } from '../../evaluate/sdewan/results.ts'
import { buildBindingStep, buildOutOfScopeStep } from './binding-step.ts'
import { buildBrokenBindingStep } from './broken-binding.ts'
import { buildUnboundRoleStep } from './unbound-role.ts'
import { findClosestBinding } from './verdict.ts'

/**
 * Builds the explanation tree of a decision: one step for each binding that matches the user, then the near misses.
 * Steps without an object of their own point to `fallback`.
 */
export function buildRbacTrace(
  decision: RbacDecision,
  request: RequestAttributes,
  fallback: KubernetesObject,
  preview?: PreviewAnnotation,
): StepDraft[] {
  const {
    bindings,
    outside: outOfScopeBindings,
    unbound: unboundRoles,
    allowed,
    bypass,
    byDefault: defaultGrant,
  } = decision
  const at = atEntry(fallback.path)
  if (bypass) {
    return [{ label: 'system:masters', result: 'match', reason: 'bypasses authorization', at, object: fallback }]
  }
  if (defaultGrant) {
    const reason = `allows it, and every cluster grants it to ${defaultGrant.subject}`
    return [{ label: defaultGrant.role, result: 'match', reason, at, object: fallback }]
  }
  const orderedBindings = allowed ? grantingFirst(bindings) : bindings
  const brokenBinding = buildBrokenBindingStep(decision, request)
  const decidingBindings = allowed || brokenBinding ? [] : findDecidingBindings(decision, request)
  const results = [
    ...new Set([...decidingBindings, ...orderedBindings, ...outOfScopeBindings.filter(({ rule }) => rule)]),
  ]
  return [
    ...(brokenBinding ? [brokenBinding] : []),
    ...results
      .slice(0, DISPLAY_LIMITS.items)
      .map(result =>
        (result.scope === false ? buildOutOfScopeStep : buildBindingStep)(
          result,
          request,
          decidingBindings.includes(result),
        ),
      ),
    ...buildMoreBindingsStep(results, 'also for this user'),
    ...unboundRoles
      .slice(0, DISPLAY_LIMITS.items)
      .map((role, i) => buildUnboundRoleStep(role, request, results.length === 0 && i === 0, preview)),
    ...moreRoles(unboundRoles),
  ]
}

/**
 * Returns the bindings to highlight as the cause of a denial. No RoleBinding can allow a cluster-wide request, so for
 * such a request the user's ClusterRoleBindings precede the closest RoleBinding.
 */
function findDecidingBindings(decision: RbacDecision, request: RequestAttributes): BindingResult[] {
  const closest = findClosestBinding(decision, request)
  if (!closest) return []
  if (request.namespace !== '' || closest.scope !== false) return [closest]
  const clusterWide = decision.bindings.filter(({ answer }) => answer === false)
  return [...nearestFirst(clusterWide).slice(0, DISPLAY_LIMITS.names), closest]
}

/**
 * Sorts bindings by how likely their role is the place for a fix: near misses first, then roles that are not bound
 * through a group, then larger roles.
 */
function nearestFirst(bindings: readonly BindingResult[]): BindingResult[] {
  const hasNearRule = ({ nearest }: BindingResult) => nearest() !== undefined
  const isForGroup = ({ subject }: BindingResult) => subject?.kind === 'Group'
  return bindings.toSorted(
    (a, b) =>
      Number(hasNearRule(b)) - Number(hasNearRule(a)) ||
      Number(isForGroup(a)) - Number(isForGroup(b)) ||
      b.given.rules.length - a.given.rules.length,
  )
}

/** Puts the bindings that allow the request first. */
const grantingFirst = (bindings: readonly BindingResult[]): BindingResult[] => [
  ...bindings.filter(({ answer }) => answer === true),
  ...bindings.filter(({ answer }) => answer !== true),
]

function buildMoreBindingsStep(bindings: readonly BindingResult[], reason: string): StepDraft[] {
  const first = bindings[DISPLAY_LIMITS.items]
  if (!first) return []
  const count = bindings.length - DISPLAY_LIMITS.items
  const { object, model } = first.binding
  const label = formatMore(count, 'binding')
  return [{ role: 'policy', label, result: 'not-reached', reason, at: atEntry([...model.path, 'roleRef']), object }]
}

function moreRoles(unbound: readonly UnboundRole[]): StepDraft[] {
  const [first, ...more] = unbound.slice(DISPLAY_LIMITS.items)
  if (!first) return []
  const { object, model } = first.role
  const label = formatMore(more.length + 1, 'role')
  const at = atValue([...model.metadata.path, 'name'])
  return [{ role: 'policy', label, result: 'not-reached', reason: 'not granted by any binding', at, object }]
}
