import { listRules } from '../../access-lists/rules/index.ts'
import { byId, type Rule } from '../../rule.ts'
import { listsOf } from '../lists.ts'
import type { RbacContext } from '../rbac-context.ts'
import aggregatedRulesOverwritten from './rbac-aggregated-rules-overwritten.ts'
import aggregationLabel from './rbac-aggregation-label.ts'
import clusterScopedInRole from './rbac-cluster-scoped-in-role.ts'
import clusterWideThroughRoleBinding from './rbac-cluster-wide-through-role-binding.ts'
import deadUrl from './rbac-dead-url.ts'
import defaultServiceAccount from './rbac-default-service-account.ts'
import escalatingGrant from './rbac-escalating-grant.ts'
import getConnects from './rbac-get-connects.ts'
import grantedToEverybody from './rbac-granted-to-everybody.ts'
import literalWildcard from './rbac-literal-wildcard.ts'
import movedGroup from './rbac-moved-group.ts'
import namespaceWithoutEffect from './rbac-namespace-without-effect.ts'
import noSubjects from './rbac-no-subjects.ts'
import redundantRule from './rbac-redundant-rule.ts'
import resourceNamesNameless from './rbac-resource-names-nameless.ts'
import resourceNotServed from './rbac-resource-not-served.ts'
import roleNotFound from './rbac-role-not-found.ts'
import serviceAccountNotFound from './rbac-service-account-not-found.ts'
import subresourceAsName from './rbac-subresource-as-name.ts'
import subresourceNotCovered from './rbac-subresource-not-covered.ts'
import unknownVerb from './rbac-unknown-verb.ts'
import verbNeverOnUrl from './rbac-verb-never-on-url.ts'
import verbWithoutMeaning from './rbac-verb-without-meaning.ts'
import wrongSubjectKind from './rbac-wrong-subject-kind.ts'

/** Advice about what roles grant, and who gets it, in alphabetical order. */
export const rbacRules: readonly Rule<RbacContext>[] = [
  ...listRules('rbac', listsOf),
  aggregatedRulesOverwritten,
  aggregationLabel,
  clusterScopedInRole,
  clusterWideThroughRoleBinding,
  deadUrl,
  defaultServiceAccount,
  escalatingGrant,
  getConnects,
  grantedToEverybody,
  literalWildcard,
  movedGroup,
  namespaceWithoutEffect,
  noSubjects,
  redundantRule,
  resourceNamesNameless,
  resourceNotServed,
  roleNotFound,
  serviceAccountNotFound,
  subresourceAsName,
  subresourceNotCovered,
  unknownVerb,
  verbNeverOnUrl,
  verbWithoutMeaning,
  wrongSubjectKind,
].sort(byId)
