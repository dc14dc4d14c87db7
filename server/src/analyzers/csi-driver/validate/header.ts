import type { ApiServerVerdict } from '../../../api/problem.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { Finding } from '../../contract/finding.ts'
import { type ServedAs, typeHeaderFindings } from '../../validation/cluster-header.ts'

const BETA = 'storage.k8s.io/v1beta1'

const SERVED: ServedAs = {
  apiVersion: 'storage.k8s.io/v1',
  kinds: ['CSIDriver'],
  former: { [BETA]: '1.22' },
}

/** Reports a wrong apiVersion or kind. For v1beta1, the message adds that v1 has the same fields. */
export function driverHeaderFindings(object: KubernetesObject): Finding[] {
  const findings = typeHeaderFindings(object, SERVED)
  if (object.apiVersion !== BETA || object.kind !== 'CSIDriver') return findings
  const message = `kubectl rejects the object: CSIDriver was removed from ${BETA} in Kubernetes ${SERVED.former[BETA]}. Use ${SERVED.apiVersion}, which has the same fields.`
  return findings.map(finding => ({ ...finding, message }))
}

/** kubectl's error for a spec field that this version does not have. */
export const unknownSpecFieldVerdict = (field: string): ApiServerVerdict => ({
  type: 'UnknownField',
  path: `spec.${field}`,
  stage: 'strict',
  message: `unknown field "spec.${field}"`,
  fatal: true,
})
