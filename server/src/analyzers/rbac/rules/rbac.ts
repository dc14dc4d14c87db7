import { compareRulesById, type Rule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import aggregatedRulesOverwritten from './aggregated-rules-overwritten.ts'
import aggregationLabel from './aggregation-label.ts'
import clusterScopedInRole from './cluster-scoped-in-role.ts'
import { withDeadEntryCaveat } from './dead-entries.ts'
import deadUrl from './dead-url.ts'
import defaultServiceAccount from './default-service-account.ts'
import escalatingGrant from './escalating-grant/rule.ts'
import grantedToEverybody from './granted-to-everybody.ts'
import literalWildcard from './literal-wildcard.ts'
import missingPermission from './missing-permission.ts'
import namespaceWithoutEffect from './namespace-without-effect.ts'
import noEffect from './no-effect.ts'
import resourceNamesNameless from './resource-names-nameless.ts'
import resourceNotServed from './resource-not-served.ts'
import roleNotFound from './role-not-found.ts'
import serviceAccountNotFound from './service-account-not-found.ts'
import unknownResource from './unknown-resource.ts'
import unknownVerb from './unknown-verb.ts'
import verbWithoutMeaning from './verb-without-meaning.ts'
import wrongSubjectKind from './wrong-subject-kind.ts'

/** The lint rules for permissions and subjects, sorted by id. */
export const rbacRules: readonly Rule<RbacContext>[] = [
  aggregatedRulesOverwritten,
  aggregationLabel,
  withDeadEntryCaveat(clusterScopedInRole),
  withDeadEntryCaveat(deadUrl),
  defaultServiceAccount,
  escalatingGrant,
  grantedToEverybody,
  literalWildcard,
  missingPermission,
  namespaceWithoutEffect,
  noEffect,
  resourceNamesNameless,
  withDeadEntryCaveat(resourceNotServed),
  roleNotFound,
  serviceAccountNotFound,
  withDeadEntryCaveat(unknownResource),
  withDeadEntryCaveat(unknownVerb),
  withDeadEntryCaveat(verbWithoutMeaning),
  wrongSubjectKind,
].sort(compareRulesById)
