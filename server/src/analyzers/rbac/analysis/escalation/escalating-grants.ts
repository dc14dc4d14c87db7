import { memoize, memoizeByObject } from '../../../../base/memoize.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { EffectiveRule } from '../../evaluate/aggregate.ts'
import type { MatchedSubject, RbacIndex } from '../../evaluate/rbac-index.ts'
import type { IndexedBinding, IndexedRole, Subject } from '../../model/model.ts'
import {
  canGrantEscalation,
  type Escalating,
  type Escalation,
  findEscalations,
  hasEscalationTrait,
} from './escalations.ts'
import { createNameLimiter, findEscalatingAccounts } from './strong-targets.ts'

/** The subjects that include everyone, by kind and name. */
export const EVERYBODY: ReadonlyMap<string, 'anonymous' | 'authenticated' | 'accounts'> = new Map([
  ['User system:anonymous', 'anonymous'],
  ['Group system:unauthenticated', 'anonymous'],
  ['Group system:authenticated', 'authenticated'],
  ['Group system:serviceaccounts', 'accounts'],
])

export const isDefaultAccount = ({ kind, name }: Subject): boolean => kind === 'ServiceAccount' && name === 'default'

/** A subject that has an escalation. */
export interface EscalatingGrant extends MatchedSubject {
  /** Whether it reaches beyond one namespace, or lifts the limits of that namespace. */
  isDangerous: boolean
  /** Another service account that it leads to, and that has an escalation in all namespaces. */
  stronger?: string
}

const escalatingInRules = memoizeByObject((index: RbacIndex) =>
  memoizeByObject((rules: readonly EffectiveRule[]) =>
    findEscalations(
      rules.map(({ rule }) => rule),
      createNameLimiter(index),
    ),
  ),
)

/** The escalations that a binding grants, the strongest first. */
export const listBindingEscalations = (binding: IndexedBinding, index: RbacIndex): Escalating[] =>
  escalatingInRules(index)(index.grantedRules(binding)).filter(permission =>
    canGrantEscalation(binding.namespace, permission.escalation),
  )

/** Returns the role's bindings; none if its name is templated, because then no binding is known to grant it. */
export const findGrantingBindings = (role: IndexedRole, index: RbacIndex): readonly IndexedBinding[] =>
  hasPlaceholder(role.model.metadata.name) ? [] : index.bindingsOf(role)

/**
 * Returns the role's bindings in the same file, or else all its bindings. Projects reuse role names, so the same file
 * takes precedence.
 */
export function findNearestBindings(role: IndexedRole, index: RbacIndex): readonly IndexedBinding[] {
  const bindings = index.bindingsOf(role)
  return byFile(bindings).get(role.object.uri) ?? findGrantingBindings(role, index)
}

const byFile = memoizeByObject((bindings: readonly IndexedBinding[]) =>
  Map.groupBy(bindings, ({ object }) => object.uri),
)

/**
 * Finds the most dangerous grant of an escalation among the bindings. Returns "reported" if rbac/granted-to-everybody
 * or rbac/default-service-account already warns about all subjects. It is curried and cached, because many roles can
 * share the bindings.
 */
export const createWorstGrantFinder = memoizeByObject((index: RbacIndex) =>
  memoizeByObject((bindings: readonly IndexedBinding[]) =>
    memoize((escalation: Escalation): EscalatingGrant | 'reported' | undefined => {
      const boundSubjects = bindings
        .filter(({ namespace }) => canGrantEscalation(namespace, escalation))
        .flatMap(binding => binding.model.subjects.map(subject => ({ binding, subject })))
        .filter(({ subject }) => subject.name !== '')
      const grants = boundSubjects
        .filter(boundSubject => !isReported(boundSubject, index))
        .map(boundSubject => evaluate(boundSubject, escalation, index))
      return (
        grants.find(({ isDangerous }) => isDangerous) ??
        grants[0] ??
        (boundSubjects.length > 0 ? 'reported' : undefined)
      )
    }),
  ),
)

export const isDangerousGrant = (grant: EscalatingGrant | 'reported' | undefined): boolean =>
  typeof grant === 'object' && grant.isDangerous

const isReported = ({ binding, subject }: MatchedSubject, index: RbacIndex): boolean =>
  (EVERYBODY.has(`${subject.kind} ${subject.name}`) || isDefaultAccount(subject)) &&
  listBindingEscalations(binding, index).length > 0

function evaluate(grant: MatchedSubject, escalation: Escalation, index: RbacIndex): EscalatingGrant {
  if (grant.binding.namespace === '') return { ...grant, isDangerous: true }
  const stronger = hasEscalationTrait(escalation, 'accounts') ? findStronger(grant, escalation, index) : undefined
  return stronger
    ? { ...grant, isDangerous: true, stronger }
    : { ...grant, isDangerous: hasEscalationTrait(escalation, 'isolation') }
}

/**
 * Finds another service account in the binding's namespace that the escalation gives access to, and that has a
 * cluster-wide escalation.
 */
function findStronger({ binding, subject }: MatchedSubject, { account }: Escalation, index: RbacIndex) {
  const { namespace } = binding.model.metadata
  const names = findEscalatingAccounts(index).get(namespace)
  const subjectAccountName =
    subject.kind === 'ServiceAccount' && (subject.namespace || namespace) === namespace && subject.name
  for (const name of account ? [account.name] : (names ?? []))
    if (name !== subjectAccountName && names?.has(name)) return name
  return undefined
}
