import { defineSupport, type Storage } from '../../analyzer.ts'
import { anyChange } from '../../corrections.ts'
import { defineRule } from '../../rule.ts'
import { storedCustomResource } from '../../validation/custom-resource.ts'
import { type PolicyContext, policyContextOf } from '../policy-context.ts'
import dnsBlocked from '../rules/dns-blocked/rule.ts'
import { analyze } from './analyze.ts'
import { editing } from './editing.ts'
import { readAdminPolicy } from './read.ts'
import dnsDenied from './rules/dns-denied.ts'
import ruleCovered from './rules/rule-covered.ts'
import samePriority from './rules/same-priority.ts'
import unusable from './rules/unusable.ts'
import { adminKindOf, adminSchemas } from './schema.ts'

/** The rules for these kinds. Those in rules/index.ts only get NetworkPolicies. */
const rules = [ruleCovered, samePriority, unusable, defineRule<PolicyContext>()({ ...dnsBlocked, checks: [dnsDenied] })]

/** ClusterNetworkPolicy, AdminNetworkPolicy and BaselineAdminNetworkPolicy. */
export const admin = defineSupport<PolicyContext>({
  rules,
  editing,
  read: (object, context) => ({
    model: policyContextOf(object, readAdminPolicy(object, []), context),
    findings: analyze(object, context),
  }),
  risks: (before, after) => anyChange(before.object, after.object),
})

export const storeAdminPolicy: Storage['applyDefaults'] = (object, context) =>
  analyze(object, context).some(({ apiServer }) => apiServer?.fatal)
    ? undefined
    : storedCustomResource(object, adminSchemas[adminKindOf(object)])
