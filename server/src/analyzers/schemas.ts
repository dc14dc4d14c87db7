import type { Minor } from '../kubernetes/version.ts'
import { type Schema, schemaInVersion } from '../objects/schema-terms.ts'
import { auditPolicySchema } from './audit-policy/schema.ts'
import type { AnalyzerId } from './contract/explanation.ts'
import { driverSchema } from './csi-driver/schema.ts'
import { apiServerSchema, kubeconfigSchema } from './kube-apiserver/schema.ts'
import { adminSchemas } from './network-policy/admin/schema.ts'
import { ciliumSchema } from './network-policy/cilium/schema.ts'
import { networkPolicySchema } from './network-policy/schema.ts'
import { schemas as rbacSchemas } from './rbac/schema.ts'

/** The schemas of the objects of each kind, for all versions. ajv's validators have the same names. */
export const schemasByKind: Readonly<Record<AnalyzerId, Readonly<Record<string, Schema>>>> = {
  'audit-policy': { Policy: auditPolicySchema },
  'network-policy': {
    NetworkPolicy: networkPolicySchema,
    ...adminSchemas,
    CiliumPolicy: ciliumSchema,
  },
  rbac: rbacSchemas,
  'csi-driver': { CSIDriver: driverSchema },
  'kube-apiserver': { KubeApiServer: apiServerSchema, Kubeconfig: kubeconfigSchema },
}

/** The schema of a kind in a minor version; `of`: for which of its objects, if they differ. */
export function schemaOfKind(kind: AnalyzerId, minor: Minor, of?: string): Schema {
  const schemas = schemasByKind[kind]
  const [first] = Object.values(schemas)
  return schemaInVersion((of === undefined ? first : schemas[of]) as Schema, minor)
}
