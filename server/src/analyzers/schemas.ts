import type { Minor } from '../kubernetes/version.ts'
import { type Schema, schemaInVersion } from '../objects/schema-terms.ts'
import { auditPolicySchema } from './audit-policy/model/schema.ts'
import type { AnalyzerId } from './contract/explanation.ts'
import { driverSchema } from './csi-driver/model/schema.ts'
import { apiServerSchema, kubeconfigSchema } from './kube-apiserver/model/schema.ts'
import { adminSchemas } from './network-policy/model/admin/schema.ts'
import { ciliumSchema } from './network-policy/model/cilium/schema.ts'
import { networkPolicySchema } from './network-policy/model/schema.ts'
import { schemas as rbacSchemas } from './rbac/model/schema.ts'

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
