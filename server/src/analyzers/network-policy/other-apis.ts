import { ADMIN_KINDS, CILIUM_KINDS, CLUSTER_WIDE_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type Analyzer, defineObjectSupport, type ObjectSupport, type Storage } from '../contract/analyzer.ts'
import { treatAnyChangeAsRisk } from '../contract/risk.ts'
import { defineRule } from '../contract/rule.ts'
import { adminKindOf, USUAL_VERSIONS } from './admin/schema.ts'
import { admin, storeAdminPolicy } from './admin/support.ts'
import ciliumDnsBlocked from './cilium/dns-blocked.ts'
import missingDnsRule from './cilium/missing-dns-rule.ts'
import misspelledField from './cilium/misspelled-field.ts'
import { type PolicyApi, policyApiOf } from './kinds.ts'
import { createPolicyContext, type PolicyContext } from './policy-context.ts'
import { readLatestNetworkPolicy } from './read.ts'
import apiClient from './rules/caller-blocked/api-client.ts'
import callerBlocked from './rules/caller-blocked/rule.ts'
import dnsBlocked from './rules/dns-blocked/rule.ts'
import { ciliumOwnPods } from './rules/selects-no-pods/own-pods.ts'
import selectsNoPods from './rules/selects-no-pods/rule.ts'

/** Cilium's fields change with its releases, so its policies are not validated, apart from typos in field names. */
const cilium = defineObjectSupport<PolicyContext>({
  rules: [
    defineRule<PolicyContext>()({ ...dnsBlocked, checks: [ciliumDnsBlocked, missingDnsRule] }),
    defineRule<PolicyContext>()({ ...callerBlocked, checks: [apiClient] }),
    defineRule<PolicyContext>()({ ...selectsNoPods, checks: [ciliumOwnPods] }),
    misspelledField,
  ],
  // The checks find the specs in the index.
  read: (object, context) => ({
    model: createPolicyContext(object, object.memo(readLatestNetworkPolicy), context),
    findings: [],
  }),
  risks: (before, after) => treatAnyChangeAsRisk(before.object, after.object),
})

/**
 * Extends the NetworkPolicy analyzer to admin and Cilium policies, by dispatching each per-object operation on the
 * object's API.
 */
export function withOtherPolicyApis(analyzer: Analyzer, applyPolicyDefaults: Storage['applyDefaults']): Analyzer {
  const supportByApi: Record<PolicyApi, ObjectSupport> = { kubernetes: analyzer, admin, cilium }
  const supportFor = (object: KubernetesObject) => supportByApi[policyApiOf(object)]
  const applyDefaultsByApi = { kubernetes: applyPolicyDefaults, admin: storeAdminPolicy, cilium: () => undefined }
  const apiSupports = Object.values(supportByApi)
  return {
    ...analyzer,
    detection: {
      ...analyzer.detection,
      customKinds: [{ ...ADMIN_KINDS, apiVersions: USUAL_VERSIONS }, CILIUM_KINDS],
      schemaVariant: object =>
        ({ kubernetes: 'NetworkPolicy', admin: adminKindOf(object), cilium: 'UncheckedPolicy' })[policyApiOf(object)],
    },
    // A rule can have checks for several kinds.
    rules: [...new Map(apiSupports.flatMap(({ rules }) => rules.map(rule => [rule.id, rule] as const))).values()],
    validate: (object, context) => supportFor(object).validate(object, context),
    check: (object, context) => supportFor(object).check(object, context),
    risks: (before, after, context) => supportFor(before).risks(before, after, context),
    storage: {
      clusterScopedKinds: CLUSTER_WIDE_KINDS,
      applyDefaults: (object, context) => applyDefaultsByApi[policyApiOf(object)](object, context),
    },
    editing: {
      ...analyzer.editing,
      templates: apiSupports.flatMap(({ editing }) => editing.templates),
      snippets: object => supportFor(object).editing.snippets(object),
      hover: (object, ...rest) => supportFor(object).editing.hover(object, ...rest),
      outline: (object, ...rest) => supportFor(object).editing.outline(object, ...rest),
      values: (object, ...rest) => supportFor(object).editing.values(object, ...rest),
      keys: (object, ...rest) => supportFor(object).editing.keys(object, ...rest),
      refactorings: (object, ...rest) => supportFor(object).editing.refactorings(object, ...rest),
      hints: (object, ...rest) => supportFor(object).editing.hints(object, ...rest),
    },
  }
}
