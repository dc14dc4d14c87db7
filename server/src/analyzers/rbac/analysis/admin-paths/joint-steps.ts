/**
 * The possible steps that need two identities: one has "bind", and the other creates bindings. Anyone who creates bindings can
 * grant their own role, so the two permissions can be brought together.
 */

import { memoizeByObject, once } from '../../../../base/memoize.ts'
import { formatSubjectName } from '../../../shared/granted-rule.ts'
import type { EffectiveRule } from '../../evaluate/aggregate.ts'
import { RBAC_GROUP } from '../../model/names.ts'
import { type Entrance, GOAL } from './entrances.ts'
import { hasVerbOn } from './held-permissions.ts'
import type { Identity } from './identities.ts'
import type { Step } from './step.ts'

const POSSIBILITY = 'bind a role together with another identity'

interface JointContext {
  identities: readonly Identity[]
  /** The steps that an identity can take alone. */
  stepsOf(identity: Identity): readonly Step[]
  /** The steps of an identity if it also had the roles of another one. */
  stepsWith(identity: Identity, partner: Identity): readonly Step[]
  entrancesOf(identity: Identity): readonly Entrance[]
}

function createHalfTest(verb: string, resources: readonly string[]): (identity: Identity) => boolean {
  const hasRule = memoizeByObject((rules: readonly EffectiveRule[]) =>
    rules.some(({ rule }) => resources.some(resource => hasVerbOn(rule, verb, RBAC_GROUP, resource))),
  )
  return ({ grants }) => grants.some(({ given }) => hasRule(given.rules))
}

const canBind = createHalfTest('bind', ['roles', 'clusterroles'])
const canCreateBindings = createHalfTest('create', ['rolebindings', 'clusterrolebindings'])

/** Keeps a step that needs a permission of each identity. It then starts with the permission of `identity`. */
function toJointStep(step: Step, identity: Identity, partner: Identity): Step[] {
  const ownPermissions = step.permissions.filter(({ grant }) => identity.grants.includes(grant))
  const others = step.permissions.filter(held => !ownPermissions.includes(held))
  if (step.permissions[0]?.verb !== 'bind' || !ownPermissions[0] || others.length === 0) return []
  const describe: Step['describe'] = (...names) =>
    `act as ${formatSubjectName(partner)}, and use both identities to ${step.describe(...names)}`
  return [
    {
      ...step,
      grant: ownPermissions[0].grant,
      permissions: [...ownPermissions, ...others],
      possibility: POSSIBILITY,
      describe,
    },
  ]
}

export function createJointStepLister(context: JointContext): (identity: Identity) => Step[] {
  const { identities, stepsOf, stepsWith, entrancesOf } = context
  // An identity that reaches the goal alone needs no partner, and is already a path for those that act as it.
  const needsPartner = (identity: Identity) =>
    !stepsOf(identity).some(({ to, possibility }) => to === GOAL && possibility === undefined)
  const hasBinder = once(() => identities.some(identity => canBind(identity) && needsPartner(identity)))
  const byEntrance = once(() =>
    Map.groupBy(
      identities.flatMap(identity => entrancesOf(identity).map(({ key }) => ({ key, identity }))),
      ({ key }) => key,
    ),
  )
  function listReached(start: Identity): Identity[] {
    const keys = new Set(stepsOf(start).map(({ to }) => to))
    const reached = new Set<Identity>()
    // The loop also visits the keys that it adds.
    for (const key of keys)
      for (const { identity } of byEntrance().get(key) ?? []) {
        if (!reached.has(identity)) for (const { to } of stepsOf(identity)) keys.add(to)
        reached.add(identity)
      }
    return [...reached].filter(({ holder }) => holder !== start.holder)
  }
  return identity => {
    const [isBinder, isCreator] = [canBind(identity), canCreateBindings(identity)]
    if (identity.kind === 'ClusterRole' || !(isBinder || (isCreator && hasBinder())) || !needsPartner(identity))
      return []
    return listReached(identity)
      .filter(
        partner =>
          ((isBinder && canCreateBindings(partner)) || (isCreator && canBind(partner))) && needsPartner(partner),
      )
      .flatMap(partner => stepsWith(identity, partner).flatMap(step => toJointStep(step, identity, partner)))
  }
}
