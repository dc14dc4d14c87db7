import type { KubernetesObject } from '../../../objects/object.ts'
import { defineSupport } from '../../analyzer.ts'
import { anyChange } from '../../corrections.ts'
import type { Rule } from '../../rule.ts'
import { storedCustomResource } from '../../validation/custom-resource.ts'
import { analyze } from './analyze.ts'
import { editing } from './editing.ts'
import { adminKindOf, adminSchemas } from './schema.ts'

/** What the rules for these kinds get. */
export interface AdminContext {
  object: KubernetesObject
}

/** The rules for these kinds. Those in rules/index.ts only get NetworkPolicies. */
const rules: readonly Rule<AdminContext>[] = []

/** ClusterNetworkPolicy, AdminNetworkPolicy and BaselineAdminNetworkPolicy. */
export const admin = defineSupport<AdminContext>({
  rules,
  editing,
  read: (object, context) => ({ model: { object }, findings: analyze(object, context) }),
  risks: (before, after) => anyChange(before.object, after.object),
  applyDefaults: (object, context) =>
    analyze(object, context).some(({ apiServer }) => apiServer?.fatal)
      ? undefined
      : storedCustomResource(object, adminSchemas[adminKindOf(object)]),
})
