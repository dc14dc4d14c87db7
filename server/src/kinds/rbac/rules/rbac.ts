import { byId, type Rule } from '../../rule.ts'
import { aboutDeadEntries } from '../advice/dead-entries.ts'
import type { RbacContext } from '../rbac-context.ts'
import aggregatedRulesOverwritten from './rbac-aggregated-rules-overwritten.ts'
import aggregationLabel from './rbac-aggregation-label.ts'
import clusterScopedInRole from './rbac-cluster-scoped-in-role.ts'
import deadUrl from './rbac-dead-url.ts'
import defaultServiceAccount from './rbac-default-service-account.ts'
import escalatingGrant from './rbac-escalating-grant/rule.ts'
import grantedToEverybody from './rbac-granted-to-everybody.ts'
import literalWildcard from './rbac-literal-wildcard.ts'
import namespaceWithoutEffect from './rbac-namespace-without-effect.ts'
import noEffect from './rbac-no-effect.ts'
import resourceNamesNameless from './rbac-resource-names-nameless.ts'
import resourceNotServed from './rbac-resource-not-served.ts'
import roleNotFound from './rbac-role-not-found.ts'
import serviceAccountNotFound from './rbac-service-account-not-found.ts'
import unknownResource from './rbac-unknown-resource.ts'
import unknownVerb from './rbac-unknown-verb.ts'
import verbWithoutMeaning from './rbac-verb-without-meaning.ts'
import wrongSubjectKind from './rbac-wrong-subject-kind.ts'

/** Advice about what roles grant, and who gets it, in alphabetical order. */
export const rbacRules: readonly Rule<RbacContext>[] = [
  aggregatedRulesOverwritten,
  aggregationLabel,
  aboutDeadEntries(clusterScopedInRole),
  aboutDeadEntries(deadUrl),
  defaultServiceAccount,
  escalatingGrant,
  grantedToEverybody,
  literalWildcard,
  namespaceWithoutEffect,
  noEffect,
  resourceNamesNameless,
  aboutDeadEntries(resourceNotServed),
  roleNotFound,
  serviceAccountNotFound,
  aboutDeadEntries(unknownResource),
  aboutDeadEntries(unknownVerb),
  aboutDeadEntries(verbWithoutMeaning),
  wrongSubjectKind,
].sort(byId)
