/** Builds the candidate edit that creates a role and its binding. */

import type { GrantedRule } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { impliedGroups, parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type CandidateEdit, type NewObject, pickUnusedName } from '../../contract/candidate-edit.ts'
import type { ExplainContext } from '../../contract/context.ts'
import { formatSubjectName } from '../../shared/granted-rule.ts'
import { objectsOfAccount } from '../analysis/subjects/known-accounts.ts'
import type { Grantee, RbacIndex } from '../evaluate/rbac-index.ts'
import type { IndexedBinding } from '../model/model.ts'
import { RBAC_GROUP } from '../model/names.ts'
import { bindsOnlyUser, rulesOnResource, subjectOfUser } from './grantee.ts'

/**
 * Builds an edit that grants the rules through a new role and binding. `metadata` is merged into the role's metadata.
 */
export function buildNewRoleCandidateEdit(
  rules: readonly GrantedRule[],
  rulesText: string,
  grantee: Grantee,
  { cluster }: ExplainContext,
  metadata = {},
): CandidateEdit {
  const { user, boundGroup, namespace, index } = grantee
  const kind = namespace === '' ? 'ClusterRole' : 'Role'
  const subject: ReturnType<typeof subjectOfUser> =
    boundGroup === undefined ? subjectOfUser(user) : { apiGroup: RBAC_GROUP, kind: 'Group' as const, name: boundGroup }
  const [resource = ''] = rules.flatMap(rule => rule.resources ?? rule.nonResourceURLs ?? [])
  const takenNames = listTakenNames(index)
  const name = pickUnusedName([subject.name, resource], candidate => takenNames.has(candidate))
  const header = (kind: string, extraMetadata = {}): NewObject => ({
    apiVersion: `${RBAC_GROUP}/v1`,
    kind,
    metadata: { name, ...(namespace !== '' && { namespace }), ...extraMetadata },
  })
  const values = [
    { ...header(kind, metadata), rules: [...rules] },
    { ...header(`${kind}Binding`), roleRef: { apiGroup: RBAC_GROUP, kind, name }, subjects: [subject] },
  ]
  const namespaceSuffix = ['', FILES_NAMESPACE, subject.namespace].includes(namespace) ? '' : ` in ${namespace}`
  return {
    title: `Grant ${rulesText} to ${formatSubjectName(subject)} (new ${kind}${namespaceSuffix})`,
    edits: [
      {
        values,
        near: findInsertionNeighbors(rules, grantee, cluster),
        account: parseServiceAccountUser(user),
        items: rules,
      },
    ],
  }
}

export const listTakenNames = ({ roles, bindings }: RbacIndex): Set<string> =>
  new Set([
    ...[...roles, ...bindings].map(({ model }) => model.metadata.name),
    ...bindings.map(({ model }) => model.roleRef.name),
  ])

/**
 * Returns the objects next to which the new role could be inserted, best first. A binding that also has other subjects
 * may belong to another application, so it is only a fallback. If a role already names the resource, its binding is
 * the one to follow.
 */
function findInsertionNeighbors(
  rules: readonly GrantedRule[],
  { user, groups, namespace, index }: Grantee,
  cluster: ManifestIndex,
): KubernetesObject[] {
  const explicitGroups = groups.filter(group => !impliedGroups(user).includes(group))
  const bindings = [...explicitGroups.flatMap(index.boundGroup), ...index.boundUser(user)].map(({ binding }) => binding)
  const exclusiveBindings = bindings.filter(binding => bindsOnlyUser(user, binding))
  const namesResource = (binding: IndexedBinding) => {
    const { role } = index.roleOf(binding)
    return role !== undefined && rules.some(rule => rulesOnResource(role, rule, true).length > 0)
  }
  const blamedBindings = exclusiveBindings.filter(namesResource)
  const candidates = (blamedBindings.length > 0 ? blamedBindings : exclusiveBindings).toReversed()
  const inNamespace = (binding: IndexedBinding) => binding.namespace === namespace
  const account = parseServiceAccountUser(user)
  const accountObjects = account ? objectsOfAccount(account, index, cluster) : []
  const fallbackBindings =
    accountObjects.length > 0 ? [] : [...bindings.filter(inNamespace).slice(-1), ...bindings.slice(-1)]
  const rankedBindings = new Set([...candidates.filter(inNamespace), ...candidates, ...fallbackBindings])
  return [...Array.from(rankedBindings, ({ object }) => object), ...accountObjects]
}
