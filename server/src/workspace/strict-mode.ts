import { createKubernetesObject } from '../objects/object.ts'
import { objectsByAnalyzer, type SupportedObject } from './supported-objects.ts'

/** Marks the audit policy of a kube-apiserver in mode blocking-strict, which needs the stage RequestReceived. */
export function withStrictMode(
  policy: SupportedObject,
  listPolicies: () => readonly SupportedObject[],
): SupportedObject {
  const { analyzer, object } = policy
  if (analyzer.id !== 'audit-policy') return policy
  const isStrict = objectsByAnalyzer(listPolicies()).some(({ analyzer, objects }) =>
    analyzer.auditSetup?.isStrictFor(object.uri, objects),
  )
  return isStrict ? { analyzer, object: createKubernetesObject({ ...object, isStrictlyAudited: true }) } : policy
}
