/** Turns what EKS grants into bindings. Its authorizer runs next to RBAC, and has rules of the same form. */

import type { GrantedRule } from '../../../api/request.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import type { CloudIdentity } from '../../../cluster/cloud-identities.ts'
import accessPolicies from '../../../kubernetes/data/eks-access-policies.json' with { type: 'json' }
import type { Path } from '../../../yaml/path.ts'
import { canBecomeText, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { createBareMetadata } from '../model/default-roles.ts'
import type { AnyRole, IndexedBinding } from '../model/model.ts'
import { toPolicyRule } from '../model/model.ts'

const RULES_OF_POLICIES: Readonly<Record<string, readonly GrantedRule[]>> = accessPolicies

/** The policies are fixed, so nothing is aggregated into them. */
export const findAccessPolicy = memoize((name: string): AnyRole | undefined => {
  const rules = Object.hasOwn(RULES_OF_POLICIES, name) ? RULES_OF_POLICIES[name] : undefined
  const fields = { path: [], metadata: createBareMetadata(name, ''), incomplete: false, aggregationRule: undefined }
  return (
    rules && { ...fields, kind: 'ClusterRole', rules: rules.map((rule, index) => ({ ...toPolicyRule(rule), index })) }
  )
})

export const listCloudBindings = memoizeByObject((identity: CloudIdentity): IndexedBinding[] => [
  ...identity.policies.flatMap(({ name, namespaces, path }) =>
    namespaces.map(namespace => createBinding(identity, { cloudGrant: 'policy', role: name, namespace, path })),
  ),
  ...identity.groups
    .filter(({ name }) => name === 'system:masters')
    .map(({ path }) => createBinding(identity, { cloudGrant: 'masters', role: 'cluster-admin', namespace: '', path })),
])

interface CloudBinding extends Required<Pick<IndexedBinding, 'cloudGrant' | 'namespace'>> {
  role: string
  path: Path
}

function createBinding(
  { object, principal }: CloudIdentity,
  { cloudGrant, role, namespace, path }: CloudBinding,
): IndexedBinding {
  const common = { path, apiGroup: '', incomplete: false }
  return {
    object,
    cloudGrant,
    title:
      cloudGrant === 'masters'
        ? 'Group system:masters in aws-auth'
        : `AccessEntry ${principal.replace(/^arn:.*\//, '')}`,
    namespace,
    model: {
      kind: namespace === '' ? 'ClusterRoleBinding' : 'RoleBinding',
      path,
      metadata: { ...createBareMetadata('', namespace), path },
      subjects: [{ ...common, index: 0, kind: 'User', name: principal, namespace: '' }],
      roleRef: { ...common, given: true, kind: 'ClusterRole', name: role },
      incomplete: false,
    },
  }
}

/** The scope of an access policy can be a pattern, such as "dev-*". */
export const matchesScope = ({ cloudGrant, namespace: scope }: IndexedBinding, namespace: string): boolean =>
  cloudGrant === 'policy' && scope.includes('*') && matchesScopePattern(scope, namespace)

export const matchesScopePattern = (pattern: string, namespace: string): boolean =>
  namespace !== '' && canBecomeText(pattern.replaceAll('*', PLACEHOLDER), namespace)
