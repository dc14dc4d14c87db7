/** Finds the programs that elect a leader, and certainly lack the permissions for its Lease. */

import { groupBy } from '../../../base/group-by.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { readPodTexts } from '../../../cluster/read-containers.ts'
import { type Election, readElections } from '../../../cluster/read-election.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { impliedGroups, userOfAccount } from '../../../kubernetes/identities.ts'
import { isDns1123Label } from '../../../kubernetes/names.ts'
import { isFinalObject } from '../../../objects/object.ts'
import { normalizeRequest } from '../../../request/normalize.ts'
import type { DeployedObjects } from '../../deployed-objects.ts'
import type { Grantee } from '../allow/grantee.ts'
import { indexDeployedRbac } from '../deployed-index.ts'
import { authorize } from '../evaluate/decide.ts'
import type { IndexedBinding, LocatedObject, ServiceAccount } from '../model.ts'
import { LEASE_RULE, RBAC_KINDS } from '../names.ts'
import type { GrantedRole, RbacIndex } from '../rbac-index.ts'

interface WorkloadElection extends Election {
  workload: Workload
}

/** A service account that cannot use Leases in one namespace. */
export interface DeniedElection {
  account: LocatedObject<ServiceAccount>
  grantee: Grantee
  missingVerbs: string[]
  /** Those of all workloads that run with the account. */
  elections: WorkloadElection[]
}

/** Lists each account once for each namespace of its Leases. It is for `deployed.memo`. */
export function listDeniedElections(deployed: DeployedObjects): DeniedElection[] {
  // A patch that its kustomization does not use has the name of the workload, and must not replace it.
  const elections = deployed.cluster.writtenWorkloads
    .filter(({ object }) => isFinalObject(object))
    .flatMap(workload => readElections(workload).map(election => ({ ...election, workload })))
    .filter(({ namespace }) => isDns1123Label(namespace))
  const byCause = groupBy(elections, ({ workload, namespace }) => `${userOfWorkload(workload)} ${namespace}`)
  return [...byCause.values()].flatMap(sameElections => findDenial(sameElections, deployed) ?? [])
}

const userOfWorkload = (workload: Workload): string =>
  userOfAccount(workload.namespace, readPodTexts(workload).serviceAccountName)

function findDenial(elections: WorkloadElection[], deployed: DeployedObjects): DeniedElection | undefined {
  const [election] = elections
  if (!election) return undefined
  const index = deployed.memo(indexDeployedRbac)
  const user = userOfWorkload(election.workload)
  const grantee = { user, groups: impliedGroups(user), namespace: election.namespace, index }
  const missingVerbs = LEASE_RULE.verbs.filter(verb => !canUseSomeLease(verb, grantee))
  if (missingVerbs.length === 0 || !areRolesKnown(grantee)) return undefined
  const account = index.serviceAccounts.find(
    ({ namespace, model }) => userOfAccount(namespace, model.metadata.name) === user,
  )
  if (!account || mayGetLeasesWhenApplied(account, index)) return undefined
  const hasGap = [account.namespace, grantee.namespace].some(name => mayBeInGap(deployed.cluster, RBAC_KINDS, name))
  return hasGap ? undefined : { account, grantee, missingVerbs, elections }
}

/** Lists the bindings of the user and of its groups. */
const listBindings = ({ user, groups, index }: Grantee): IndexedBinding[] =>
  [...index.boundUser(user), ...groups.flatMap(index.boundGroup)].map(({ binding }) => binding)

/**
 * Whether the verb is allowed for a Lease of any name, because only the program knows the name of its lock. A name for
 * "create" is the problem of rbac/resource-names-nameless.
 */
function canUseSomeLease(verb: string, grantee: Grantee): boolean {
  const { user, groups, namespace, index } = grantee
  const request = normalizeRequest({
    user,
    groups: [...groups],
    verb,
    namespace,
    apiGroup: 'coordination.k8s.io',
    resource: 'leases',
  })
  const names = listBindings(grantee)
    .flatMap(index.grantedRules)
    .flatMap(({ rule }) => (listsLeases(rule) ? rule.resourceNames : []))
  return ['', ...new Set(names)].some(name => authorize({ ...request, name }, index).allowed)
}

/** Whether the account has a binding, and the files show all that its bindings grant. */
function areRolesKnown(grantee: Grantee): boolean {
  const { user, groups, index } = grantee
  const isKnown = (binding: IndexedBinding): boolean => {
    const { role, complete } = index.roleOf(binding)
    return complete && isFinalObject(binding.object) && (!role || isFinalObject(role.object))
  }
  const isBound = index.boundUser(user).length > 0
  return isBound && index.possiblyBound(user, groups).length === 0 && listBindings(grantee).every(isKnown)
}

/** Whether a further binding may grant Leases to the account, once kubectl has set the namespaces that the files omit. */
function mayGetLeasesWhenApplied({ model: account, namespace }: DeniedElection['account'], index: RbacIndex): boolean {
  const mayBindAccount = (binding: IndexedBinding): boolean =>
    binding.model.subjects.some(subject => {
      if (subject.kind !== 'ServiceAccount' || subject.name !== account.metadata.name) return false
      if (account.metadata.namespace === '') return (subject.namespace || binding.namespace) !== namespace
      return binding.model.kind === 'RoleBinding' && binding.model.metadata.namespace === '' && namespace !== 'default'
    })
  return index.bindings.filter(mayBindAccount).map(index.roleOf).some(mayGrantLeases)
}

const mayGrantLeases = ({ complete, rules }: GrantedRole): boolean =>
  !complete || rules.some(({ rule }) => listsLeases(rule))

const listsLeases = ({ resources }: { resources: readonly string[] }): boolean =>
  resources.includes('leases') || resources.includes('*')
