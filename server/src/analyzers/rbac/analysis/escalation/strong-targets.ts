import { memoize, memoizeByObject } from '../../../../base/memoize.ts'
import { parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { EffectiveRule } from '../../evaluate/aggregate.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import { namespaceOfRbacObject } from '../../model/defaults.ts'
import type { IndexedBinding } from '../../model/model.ts'
import {
  canGrantEscalation,
  type Escalation,
  findEscalations,
  hasEscalationTrait,
  type LimitToName,
} from './escalations.ts'

/** A role or an identity that has escalations. */
interface StrongTarget {
  kind: string
  name: string
  /** The namespace of a service account, otherwise "". */
  namespace: string
  isClusterWide: boolean
  escalations: readonly Escalation[]
}

const escalationsOf = memoizeByObject((rules: readonly EffectiveRule[]) =>
  findEscalations(rules.map(({ rule }) => rule)).map(({ escalation }) => escalation),
)

const grantOf = (namespace: string, rules: readonly EffectiveRule[]) => ({
  isClusterWide: namespace === '',
  escalations: escalationsOf(rules).filter(escalation => canGrantEscalation(namespace, escalation)),
})

const isStrong = ({ name, namespace, escalations }: StrongTarget): boolean =>
  escalations.length > 0 && !hasPlaceholder(name + namespace)

/**
 * Returns the roles and identities that have escalations, from the files and the cluster defaults. An identity has one
 * entry per binding.
 */
const strongTargets = memoizeByObject((index: RbacIndex): StrongTarget[] => {
  const roles = [...index.roles, ...index.defaults.values()].map(({ model }) => ({
    kind: model.kind,
    name: model.metadata.name,
    namespace: '',
    ...grantOf(namespaceOfRbacObject(model), index.rulesOf({ model })),
  }))
  return [...roles.filter(isStrong), ...strongIdentities(index, index.bindings)]
})

/** Returns the subjects that get an escalation from these bindings or from the default bindings. */
function strongIdentities(index: RbacIndex, bindings: readonly IndexedBinding[]): StrongTarget[] {
  const boundIdentities = bindings.flatMap(binding => {
    const grant = grantOf(binding.namespace, index.grantedRules(binding))
    return binding.model.subjects.map(({ kind, name, namespace }) => ({
      ...identity(kind, name, namespace || binding.namespace),
      ...grant,
    }))
  })
  const defaultIdentities = [...index.defaults.values()].flatMap(({ model, subjects }) =>
    subjects.map(subject => {
      const [kind = '', name = ''] = subject.split(' ')
      return { ...identity(kind, name, ''), ...grantOf(namespaceOfRbacObject(model), index.rulesOf({ model })) }
    }),
  )
  return [...boundIdentities, ...defaultIdentities].filter(isStrong)
}

function identity(kind: string, name: string, namespace: string) {
  const account = kind === 'ServiceAccount' ? { name, namespace } : kind === 'User' && parseServiceAccountUser(name)
  return account ? { kind: 'ServiceAccount', ...account } : { kind, name, namespace: '' }
}

/** The names of the service accounts that have an escalation in all namespaces, by their namespace. */
export const findEscalatingAccounts = memoizeByObject((index: RbacIndex): ReadonlyMap<string, ReadonlySet<string>> => {
  const clusterWide = index.bindings.filter(({ namespace }) => namespace === '')
  const accounts = strongIdentities(index, clusterWide).filter(
    ({ namespace, isClusterWide }) => namespace !== '' && isClusterWide,
  )
  const groups = Map.groupBy(accounts, ({ namespace }) => namespace)
  return new Map(
    [...groups].map(([namespace, namespaceAccounts]) => [
      namespace,
      new Set(namespaceAccounts.map(({ name }) => name)),
    ]),
  )
})

/**
 * Returns a cached function that narrows an escalation to one resource name. The escalation remains if the named role
 * or identity has an escalation itself.
 */
export const createNameLimiter = memoizeByObject((index: RbacIndex): LimitToName => {
  const ofRow = memoize((row: Escalation) => {
    const targets = strongTargets(index).filter(({ kind }) => kind === row.target)
    const byName = Map.groupBy(targets, ({ name }) => name)
    return memoize((name: string) => limitToTargets(row, byName.get(name) ?? []))
  })
  return (row, name) => ofRow(row)(name)
})

/**
 * Adapts a generic escalation, such as bind or impersonate, to the privileged role or identity in a rule's
 * resourceNames: "grant ClusterRole admin, and so …". Returns undefined if nothing privileged has that name.
 */
function limitToTargets(
  genericEscalation: Escalation,
  privilegedMatches: readonly StrongTarget[],
): Escalation | undefined {
  const [firstMatch] = privilegedMatches
  if (!firstMatch) return undefined
  const { kind, name, escalations } = firstMatch
  const isRole = kind.endsWith('Role')
  const namespacedEscalations = escalations.filter(escalation => !hasEscalationTrait(escalation, 'cluster'))
  const [worstEscalation] = isRole && namespacedEscalations.length > 0 ? namespacedEscalations : escalations
  const description = `${isRole ? 'grant' : 'act as'} ${kind} ${name}, and so ${worstEscalation?.what}`
  if (isRole)
    return {
      ...genericEscalation,
      what: description,
      traits: worstEscalation?.traits.filter(trait => trait !== 'edit') ?? [],
    }
  const namespaces = new Set(privilegedMatches.map(({ namespace }) => namespace))
  return {
    ...genericEscalation,
    what: description,
    ...(kind === 'ServiceAccount' && { account: { name, namespaces } }),
  }
}
