import { createKubernetesObject } from '../objects/object.ts'
import { objectsByAnalyzer, type SupportedObject } from './supported-objects.ts'

/** An audit policy gets the version of the kube-apiserver that names its file, which only reads the first document. */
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
