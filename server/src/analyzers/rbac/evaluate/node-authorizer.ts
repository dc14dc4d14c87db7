/** The upper bound of what the Node authorizer allows (plugin/pkg/auth/authorizer/node/node_authorizer.go). */

import { isKubelet } from '../../../kubernetes/identities.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { toPolicyRule } from '../model/model.ts'
import { roleRuleAllows } from './match.ts'
import type { RbacIndex } from './rbac-index.ts'

/** The authorizer has its own code for these resources, which allows more than the role system:node in some or all versions. */
const FURTHER_RULES = [
  {
    apiGroups: ['resource.k8s.io'],
    resources: ['resourceslices'],
    verbs: ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'],
  },
  { apiGroups: ['resource.k8s.io'], resources: ['resourceclaims'], verbs: ['get'] },
  { apiGroups: [''], resources: ['serviceaccounts'], verbs: ['get'] },
].map(toPolicyRule)

/** A kubelet can only read these one at a time, although the role has no such limit. */
const READ_BY_NAME = ['secrets', 'configmaps']

/** Whether the Node authorizer may allow a request. Whether it does depends on the pods that run on the node. */
export function mayNodeAuthorizerAllow(request: RequestAttributes, { defaults }: RbacIndex): boolean {
  if (!isKubelet(request.user ?? '', request.groups)) return false
  if (READ_BY_NAME.includes(request.resource) && request.name === '') return false
  const roleRules = defaults.get('ClusterRole system:node')?.model.rules ?? []
  return [...roleRules, ...FURTHER_RULES].some(rule => roleRuleAllows(rule, request) === true)
}
