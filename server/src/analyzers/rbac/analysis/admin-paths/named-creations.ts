/**
 * A POST has no name for the authorizer, so "create" with resourceNames never allows it. But server-side apply is a patch of
 * one name, and creates a missing object if the user also has "create" for that name.
 */

import { memoizeByObject } from '../../../../base/memoize.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { EffectiveRule } from '../../evaluate/aggregate.ts'
import { type HeldPermission, hasVerbOn, toHeldPermission } from './held-permissions.ts'
import type { StepContext } from './step.ts'

interface NamedCreation {
  /** Its namespace is the one in which both permissions apply. */
  create: HeldPermission
  patch: HeldPermission
  name: string
}

export const listNamedCreateRules = memoizeByObject((rules: readonly EffectiveRule[]) =>
  rules.filter(({ rule }) => rule.resourceNames.length > 0 && rule.verbs.some(verb => ['*', 'create'].includes(verb))),
)

/** Lists the objects that an identity can only create with server-side apply. If `namespace` is not "", only there. */
export const listNamedCreations = (
  { grants, find }: StepContext,
  group: string,
  resource: string,
  namespace = '',
): NamedCreation[] =>
  grants
    .flatMap(grant =>
      listNamedCreateRules(grant.given.rules)
        .filter(({ rule }) => hasVerbOn(rule, 'create', group, resource))
        .map(effective => toHeldPermission(grant, effective, 'create', resource)),
    )
    .filter(held => namespace === '' || ['', namespace].includes(held.namespace))
    .flatMap(held =>
      held.effective.rule.resourceNames.flatMap(name =>
        find({ group, resource, verbs: ['patch'], name }, namespace || held.namespace).map(patch => {
          // Two template values can differ, although their placeholders are equal.
          const isCertain = held.isCertain && (patch.effective === held.effective || !hasPlaceholder(name))
          const create = { ...held, isCertain, namespace: namespace || held.namespace || patch.namespace }
          return { create, patch, name }
        }),
      ),
    )
