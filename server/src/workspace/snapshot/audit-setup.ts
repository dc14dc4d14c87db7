/** Adds to an audit policy what is known about the kube-apiserver that uses it. */

import { createKubernetesObject } from '../../objects/object.ts'
import { objectsByAnalyzer, type SupportedObject } from './supported-objects.ts'

/**
 * Tags an audit policy with the version of the kube-apiserver that references its file. This only applies to the first
 * document, because kube-apiserver ignores the rest.
 */
export function withServerVersion(
  policy: SupportedObject,
  listPolicies: () => readonly SupportedObject[],
): SupportedObject {
  const { analyzer, object } = policy
  if (analyzer.id !== 'audit-policy' || object.index > 0 || object.clusterVersion !== undefined) return policy
  const [clusterVersion] = objectsByAnalyzer(listPolicies()).flatMap(
    ({ analyzer, objects }) => analyzer.auditSetup?.versionFor(object.uri, objects) ?? [],
  )
  return clusterVersion === undefined
    ? policy
    : { analyzer, object: createKubernetesObject({ ...object, clusterVersion }) }
}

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
