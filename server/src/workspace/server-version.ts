import { createObject } from '../objects/object.ts'
import { objectsByAnalyzer, type SupportedObject } from './supported-objects.ts'

/** An audit policy gets the version of the kube-apiserver that names its file, which only reads the first document. */
export function withServerVersion(found: SupportedObject, all: () => readonly SupportedObject[]): SupportedObject {
  const { analyzer, object } = found
  if (analyzer.id !== 'audit-policy' || object.index > 0 || object.clusterVersion !== undefined) return found
  const [clusterVersion] = objectsByAnalyzer(all()).flatMap(
    ({ analyzer, own }) => analyzer.versionFor?.(object.uri, own) ?? [],
  )
  return clusterVersion === undefined ? found : { analyzer, object: createObject({ ...object, clusterVersion }) }
}
