/** Lists the steps that an identity can take, from the rows of `escalations.json` that have a `step`. */

import { memoizeByObject } from '../../../../base/memoize.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { EffectiveRule } from '../../evaluate/aggregate.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import { formatUnknownRole } from '../../evaluate/results.ts'
import type { PolicyRule } from '../../model/model.ts'
import {
  ESCALATIONS,
  type Escalation,
  findEscalations,
  findPossibleEscalations,
  hasEscalationTrait,
  matchEscalationTable,
} from '../escalation/escalations.ts'
import type { Grant } from '../grants/grants.ts'
import { withImpliedExec } from '../single-permissions.ts'
import {
  listAccountSteps,
  listImpersonationSteps,
  listPodSteps,
  listSecretSteps,
  listWorkloadSteps,
} from './account-steps.ts'
import { GOAL } from './entrances.ts'
import { hasVerbOn, isHeldEverywhere, toHeldPermission } from './held-permissions.ts'
import { listLoginSteps } from './login-steps.ts'
import { listNamedCreateRules, listNamedCreations } from './named-creations.ts'
import { listBindSteps, listEscalateSteps } from './role-steps.ts'
import {
  createStep,
  listHeldNames,
  type Step,
  type StepContext,
  type StepLister,
  TEMPLATE_POSSIBILITY,
  UNSEEN,
} from './step.ts'

const listAdminSteps: StepLister = held =>
  isHeldEverywhere(held) && listHeldNames(held).includes('') ? [createStep([held], GOAL, () => 'do everything')] : []

const listPossibleSteps: StepLister = (held, { what, names, step }, { find }) => {
  if (names && !listHeldNames(held).some(name => name === '' || names.includes(name))) return []
  const further = step?.needs ? find(step.needs).filter(isHeldEverywhere) : []
  return step?.needs && further.length === 0 ? [] : [createStep([held, ...further], GOAL, () => what, what)]
}

const STEP_LISTERS: Readonly<Record<string, StepLister>> = {
  admin: listAdminSteps,
  escalate: listEscalateSteps,
  bind: listBindSteps,
  identity: listImpersonationSteps,
  account: listAccountSteps,
  pod: listPodSteps,
  workload: listWorkloadSteps,
  secret: listSecretSteps,
  possible: listPossibleSteps,
}

interface RowMatch {
  row: Escalation
  effective: EffectiveRule
  verb: string
  resource: string
}

/** The authorizer gets no name for these requests, so resourceNames never match them. */
const isNameless = (verb: string, resource: string): boolean =>
  verb === 'deletecollection' || (verb === 'create' && !resource.includes('/'))

function matchRule(effective: EffectiveRule, rule: PolicyRule): RowMatch[] {
  return matchEscalationTable(rule)
    .filter(({ escalation }) => escalation.step)
    .flatMap(({ escalation: row }) =>
      row.resources.flatMap(resource =>
        row.verbs
          .filter(verb => hasVerbOn(rule, verb, row.groups[0] ?? '', resource))
          .filter(verb => rule.resourceNames.length === 0 || !isNameless(verb, resource))
          // Further verbs lead to the same steps, and create leads to all that a change does.
          .slice(0, 1)
          .map(verb => ({ row, effective, verb: rule === effective.rule ? verb : 'get', resource })),
      ),
    )
}

/** Many identities have the same role. */
const matchRole = memoizeByObject((index: RbacIndex) =>
  memoizeByObject((rules: readonly EffectiveRule[]) =>
    rules.flatMap(effective => withImpliedExec(effective.rule, index).flatMap(rule => matchRule(effective, rule))),
  ),
)

function listStepsOfGrant(grant: Grant, context: StepContext): Step[] {
  return matchRole(context.index)(grant.given.rules)
    .filter(({ row }) => isHeldEverywhere({ grant }) || !hasEscalationTrait(row, 'cluster'))
    .flatMap(
      ({ row, effective, verb, resource }) =>
        STEP_LISTERS[row.step?.type ?? '']?.(toHeldPermission(grant, effective, verb, resource), row, context) ?? [],
    )
}

const CREATED_RESOURCES = ESCALATIONS.filter(({ step, verbs }) => step && verbs.includes('create')).flatMap(row =>
  row.resources.filter(resource => isNameless('create', resource)).map(resource => ({ row, resource })),
)

/** The steps of "create" for an object that server-side apply creates. A workload that the files have is not created again. */
function listApplySteps(context: StepContext): Step[] {
  if (!context.grants.some(({ given }) => listNamedCreateRules(given.rules).length > 0)) return []
  return CREATED_RESOURCES.flatMap(({ row, resource }) =>
    listNamedCreations(context, row.groups[0] ?? '', resource).flatMap(({ create, patch, name }) => {
      if (hasEscalationTrait(row, 'cluster') && ![create, patch].every(isHeldEverywhere)) return []
      const isInFiles = context.cluster
        .workloadsIn(create.namespace)
        .some(workload => workload.name === name && `${workload.kind.toLowerCase()}s` === resource)
      return (STEP_LISTERS[row.step?.type ?? '']?.(create, row, context) ?? []).map(step => {
        const permissions = [create, patch, ...step.permissions.slice(1)] as const
        if (!isInFiles || step.possibility) return createStep(permissions, step.to, step.describe, step.possibility)
        const describe: Step['describe'] = (...names) => `${step.describe(...names)}, if ${name} is deleted first`
        return createStep(permissions, step.to, describe, 'recreate a workload after it is deleted')
      })
    }),
  )
}

const mayFillInStep = memoizeByObject((rules: readonly EffectiveRule[]) =>
  rules.some(({ rule }) => rule.incomplete || findPossibleEscalations(rule, '').some(({ step }) => step)),
)

function listUnknownRoleSteps(grant: Grant): Step[] {
  const { given, bound } = grant
  const isKnown = given.complete && !hasPlaceholder(bound?.binding.model.roleRef.name ?? '')
  if (isKnown && !mayFillInStep(given.rules)) return []
  const possibility = given.role ? TEMPLATE_POSSIBILITY : UNSEEN.role
  const describe = () => `have further permissions in ${given.title}, ${formatUnknownRole(given)}`
  return [{ grant, permissions: [], to: GOAL, possibility, describe }]
}

/** Constrained impersonation needs one permission for the identity, and one for each request (KEP-5284). */
function listConstrainedImpersonationSteps(grants: readonly Grant[]): Step[] {
  const grant = grants.find(({ given }) => hasConstrainedVerb(given.rules))
  const rules = grant ? grants.flatMap(({ given }) => given.rules.map(({ rule }) => rule)) : []
  if (!grant || !findEscalations(rules).some(({ escalation }) => escalation.identity)) return []
  const possibility = 'send dangerous requests with constrained impersonation'
  return [{ grant, permissions: [], to: GOAL, possibility, describe: () => possibility }]
}

const hasConstrainedVerb = memoizeByObject((rules: readonly EffectiveRule[]) =>
  rules.some(({ rule }) => rule.verbs.some(verb => verb.startsWith('impersonate-on:'))),
)

export const listSteps = (context: StepContext): Step[] => [
  ...context.grants.flatMap(grant => listStepsOfGrant(grant, context)),
  ...listApplySteps(context),
  ...listLoginSteps(context),
  ...context.grants.flatMap(listUnknownRoleSteps),
  ...listConstrainedImpersonationSteps(context.grants),
]

export const isAdminStep = ({ permissions: [held], to, possibility }: Step): boolean =>
  to === GOAL && possibility === undefined && held?.verb === '*'
