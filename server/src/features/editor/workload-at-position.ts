import { objectsOf } from '../../analyzers/objects.ts'
import type { Position } from '../../api/text.ts'
import { readWorkload } from '../../cluster/read-workload.ts'
import type { Workload } from '../../cluster/workload.ts'
import { appliedTo, FILES_NAMESPACE, titleIn } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import type { YamlStream } from '../../yaml/document.ts'
import { documentAt, offsetAt } from '../../yaml/position.ts'

/** The possible scopes for a position in a file. */
export interface WorkloadAtPosition {
  namespace?: string
  /** "shop/Deployment/web" */
  workload?: string
}

/** The workload that an object is, and its namespace, whatever its kind. */
export function scopesOf(manifest: KubernetesObject | undefined, namespace = FILES_NAMESPACE): WorkloadAtPosition {
  if (!manifest?.kind) return {}
  const object = appliedTo(manifest, namespace)
  const workload = readWorkload(object)
  return { namespace: objectNamespace(object), ...(workload && { workload: workloadAddress(workload) }) }
}

/** The object of any kind at a position, but not one that is embedded in it. */
export function manifestAt(uri: string, stream: YamlStream, position: Position): KubernetesObject | undefined {
  const document = documentAt(stream, position)
  if (!document) return undefined
  const offset = offsetAt(document, position)
  return objectsOf(uri, document).find(
    ({ path, outerPath, root }) =>
      outerPath.length === 0 && (path.length === 0 || (root.start <= offset && offset <= root.end)),
  )
}

/** "shop/Deployment/web" or "Deployment/web", as in `ReachOptions.workload`. */
export const workloadAddress = ({ namespace, kind, name }: Pick<Workload, 'namespace' | 'kind' | 'name'>): string =>
  titleIn(namespace, `${kind}/${name}`)

/** For a Namespace, its own name. */
function objectNamespace({ root, path, kind }: KubernetesObject): string {
  const metadata = readerOf(root, path).struct('metadata')
  return metadata?.text(kind === 'Namespace' ? 'name' : 'namespace') || FILES_NAMESPACE
}
