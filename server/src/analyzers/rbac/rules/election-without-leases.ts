import { listAnd } from '../../../base/wording.ts'
import { isSameObject } from '../../../objects/object.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { bindingExample, joinDocuments, roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import type { RelatedPath } from '../../finding.ts'
import { pickUnusedName } from '../../remedy.ts'
import { defineRule } from '../../rule.ts'
import { listRoleExtensions } from '../allow/extend-role.ts'
import { findApplicableRoles, findBestRole, findExactRoles, isPrivateRole } from '../allow/grantee.ts'
import { listTakenNames } from '../allow/new-role.ts'
import { type DeniedElection, listDeniedElections } from '../lint/denied-elections.ts'
import { type AnyObject, type IndexedRole, isRoleModel } from '../model.ts'
import { LEASE_RULE, RBAC_GROUP } from '../names.ts'
import type { RbacContext } from '../rbac-context.ts'

const OPERATOR = `apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop-operator
  namespace: shop
---
apiVersion: v1
kind: Pod
metadata:
  name: shop-operator
  namespace: shop
spec:
  serviceAccountName: shop-operator
  containers:
    - name: manager
      image: example.com/shop-operator:1
      args: [--leader-elect]
`

const electionExample = (apiGroups: string, resources: string): string =>
  joinDocuments(
    roleExample([roleRuleExample(apiGroups, resources, '[get, create, update]')], { kind: 'Role', name: 'election' }),
    bindingExample(
      '{kind: ServiceAccount, name: shop-operator, namespace: shop}',
      '{apiGroup: rbac.authorization.k8s.io, kind: Role, name: election}',
      { name: 'election' },
    ),
    OPERATOR,
  )

export default defineRule<RbacContext>()({
  id: 'rbac/election-without-leases',
  severity: 'warning',
  docs: {
    finds: 'A service account that lacks get, create or update on Leases, although its program elects a leader.',
    why: "With --leader-elect, --leader-election or --enable-leader-election, a program only starts its work once it has a Lease. Without these permissions, its pods run and do nothing. The Lease is in the pod's namespace, or in the one that a flag such as --leader-election-namespace names. Permissions for ConfigMaps or Endpoints are not enough: since client-go 0.24, each lock needs a Lease. A program from before about 2021 may not need one.",
    ignores:
      'Pods with a kubeconfig flag or KUBECONFIG; service accounts that are not in the deployment, have no binding, or have a role that is not in the files; namespaces in which a remote chart or another unknown source may add a binding. A rule with resourceNames counts, whichever Lease it names.',
    fixes:
      'Adds the missing verbs to a role for locks that only this service account has, or adds a Role with a binding. This grants more, so it is not applied automatically.',
    bad: electionExample('[""]', '[configmaps]'),
    good: electionExample('[coordination.k8s.io]', '[leases]'),
  },
  messages: {
    denied:
      '{workload} cannot become the leader ({flag}): service account {account} lacks {verbs} on Leases in {namespace}. Add a rule for them.',
  },
  check({ model, object, context }, { report }) {
    if (!context.deployed || !(hasRuleForLock(model) || model.kind === 'ServiceAccount')) return
    for (const denied of context.deployed().memo(listDeniedElections)) {
      const { account, grantee, missingVerbs, elections } = denied
      const role = findRoleForLeases(denied)
      const [election] = elections
      if (!election || !isSameObject((role ?? account).object, object)) continue
      const data = {
        workload: `${election.workload.kind} ${election.workload.name}`,
        flag: election.flag,
        account: account.model.metadata.name,
        verbs: listAnd(missingVerbs),
        namespace: grantee.namespace === account.namespace ? 'its namespace' : grantee.namespace,
      }
      const extra = { related: listFlagPlaces(denied), fixes: listFixes(denied, role) }
      report('denied', atValue([...model.path, 'metadata', 'name']), data, extra)
    }
  },
})

/** Earlier versions of client-go kept their lock in a ConfigMap or in Endpoints. */
const LOCK_RESOURCES = ['leases', 'configmaps', 'endpoints']

/** Only such a role is reported, so that the problems of other roles do not depend on all bindings. */
const hasRuleForLock = (model: AnyObject): boolean =>
  isRoleModel(model) && model.rules.some(({ resources }) => resources.some(name => LOCK_RESOURCES.includes(name)))

/** Chooses the role that should get the rule. No one else has it, and if possible it only applies in the Lease's namespace. */
function findRoleForLeases({ grantee }: DeniedElection): IndexedRole | undefined {
  const lockRoles = findApplicableRoles(grantee).filter(
    role => hasRuleForLock(role.model) && isPrivateRole(role, grantee),
  )
  const exactRoles = findExactRoles(grantee).filter(role => lockRoles.includes(role))
  return findBestRole(LEASE_RULE, exactRoles, grantee) ?? findBestRole(LEASE_RULE, lockRoles, grantee)
}

const listFlagPlaces = ({ elections }: DeniedElection): RelatedPath[] =>
  elections.map(({ workload, path }) => ({
    object: workload.object,
    at: atValue(path),
    message: `${workload.kind} ${workload.name} elects a leader`,
  }))

/** Lists the fixes, first the one that only grants Leases in their namespace. */
function listFixes(denied: DeniedElection, role: IndexedRole | undefined): FixPlan[] {
  if (!role) return [addRoleFix(denied)]
  const [changes = []] = listRoleExtensions(role, [{ ...LEASE_RULE, verbs: denied.missingVerbs }])
  const title = `Add ${listAnd(denied.missingVerbs)} on Leases`
  if (findExactRoles(denied.grantee).includes(role)) return [{ title, changes }]
  return [addRoleFix(denied), { title: `${title} (also in other namespaces)`, changes }]
}

/** Adds a Role and its binding. */
function addRoleFix({ account, grantee, missingVerbs }: DeniedElection): FixPlan {
  const { name: accountName, namespace: writtenNamespace } = account.model.metadata
  const takenNames = listTakenNames(grantee.index)
  const name = pickUnusedName([accountName, 'leases'], candidate => takenNames.has(candidate))
  const isNamespaceOmitted = writtenNamespace === '' && grantee.namespace === account.namespace
  const inNamespace = (namespace: string) => ({ ...(!isNamespaceOmitted && { namespace }) })
  const header = (kind: string) => ({
    apiVersion: `${RBAC_GROUP}/v1`,
    kind,
    metadata: { name, ...inNamespace(grantee.namespace) },
  })
  const role = { ...header('Role'), rules: [{ ...LEASE_RULE, verbs: missingVerbs }] }
  const binding = {
    ...header('RoleBinding'),
    roleRef: { apiGroup: RBAC_GROUP, kind: 'Role', name },
    subjects: [{ kind: 'ServiceAccount', name: accountName, ...inNamespace(account.namespace) }],
  }
  return {
    title: `Grant ${listAnd(missingVerbs)} on Leases (new Role)`,
    changes: [],
    beside: [role, binding],
  }
}
