import { remembering } from '../objects/object.ts'
import { objectsByKind, type Recognised } from './supported-objects.ts'

/** An audit policy gets the version of the kube-apiserver that names its file, which only reads the first document. */
export function withServerVersion(found: Recognised, all: () => readonly Recognised[]): Recognised {
  const { kind, object } = found
  if (kind.id !== 'audit-policy' || object.index > 0 || object.clusterVersion !== undefined) return found
  const [clusterVersion] = objectsByKind(all()).flatMap(({ kind, own }) => kind.versionFor?.(object.uri, own) ?? [])
  return clusterVersion === undefined ? found : { kind, object: remembering({ ...object, clusterVersion }) }
}
