import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { listNamespacesOfBuiltInRole } from '../model/built-in-role.ts'
import type { IndexedBinding } from '../model/model.ts'
import { roleRuleAllows } from './match.ts'
import type { RbacIndex } from './rbac-index.ts'

/** Finds the user's binding that would allow the request if it were in the namespace of its built-in Role. */
export const findMisplacedBinding = (request: RequestAttributes, index: RbacIndex): IndexedBinding | undefined =>
  [...index.boundUser(request.user ?? ''), ...request.groups.flatMap(index.boundGroup)]
    .map(({ binding }) => binding)
    .find(
      binding =>
        listNamespacesOfBuiltInRole(binding.model).includes(request.namespace) &&
        !index.roleOf(binding).role &&
        index
          .resolve(binding.model.roleRef, request.namespace)
          .rules.some(({ rule }) => roleRuleAllows(rule, request) === true),
    )
