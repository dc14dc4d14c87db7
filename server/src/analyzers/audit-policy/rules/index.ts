import { compareRulesById, type Rule } from '../../contract/rule.ts'
import type { AuditPolicy } from '../model/model.ts'
import blindSpot from './blind-spot/rule.ts'
import credentialsLogged from './credentials-logged.ts'
import deadUrl from './dead-url.ts'
import ignoredDocument from './ignored-document.ts'
import impossibleNamespace from './impossible-namespace.ts'
import literalWildcard from './literal-wildcard.ts'
import malformedServiceAccount from './malformed-service-account.ts'
import noEffect from './no-effect/rule.ts'
import outcomeNeverLogged from './outcome-never-logged.ts'
import requestReceivedLogged from './request-received-logged.ts'
import resourceNamesNameless from './resource-names-nameless.ts'
import resourceNotServed from './resource-not-served.ts'
import unknownResource from './unknown-resource.ts'
import unreachableRule from './unreachable-rule.ts'
import urlPrefix from './url-prefix.ts'
import verbNeverSent from './verb-never-sent.ts'
import wholeCoreGroup from './whole-core-group.ts'

/** In alphabetical order. */
export const rules: readonly Rule<AuditPolicy>[] = [
  blindSpot,
  credentialsLogged,
  deadUrl,
  ignoredDocument,
  impossibleNamespace,
  literalWildcard,
  malformedServiceAccount,
  noEffect,
  outcomeNeverLogged,
  requestReceivedLogged,
  resourceNamesNameless,
  resourceNotServed,
  unknownResource,
  unreachableRule,
  urlPrefix,
  verbNeverSent,
  wholeCoreGroup,
].sort(compareRulesById)
