import { objectsOfDocument } from '../../analyzers/objects.ts'
import type { Position } from '../../api/text.ts'
import { readWorkload } from '../../cluster/read-workload.ts'
import type { Workload } from '../../cluster/workload.ts'
import { applyToNamespace, FILES_NAMESPACE, formatNamespacedName } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { YamlStream } from '../../yaml/document.ts'
import { documentAt, offsetAt } from '../../yaml/position.ts'

/** The possible scopes for a position in a file. */
export interface WorkloadAtPosition {
  namespace?: string
  /** "shop/Deployment/web" */
  workload?: string
}

/** The workload that an object is, and its namespace, whatever its kind. */
export function findWorkloadScopes(
  manifest: KubernetesObject | undefined,
  namespace = FILES_NAMESPACE,
): WorkloadAtPosition {
  if (!manifest?.kind) return {}
  const object = applyToNamespace(manifest, namespace)
  const workload = readWorkload(object)
  return { namespace: objectNamespace(object), ...(workload && { workload: formatWorkloadAddress(workload) }) }
}

/** The object of any kind at a position, but not one that is embedded in it. */
export function findManifestAt(uri: string, stream: YamlStream, position: Position): KubernetesObject | undefined {
  const document = documentAt(stream, position)
  if (!document) return undefined
  const offset = offsetAt(document, position)
  return objectsOfDocument(uri, document).find(
    ({ path, outerPath, root }) =>
      outerPath.length === 0 && (path.length === 0 || (root.start <= offset && offset <= root.end)),
  )
}

/** "shop/Deployment/web" or "Deployment/web", as in `ReachOptions.workload`. */
export const formatWorkloadAddress = ({
  namespace,
  kind,
  name,
}: Pick<Workload, 'namespace' | 'kind' | 'name'>): string => formatNamespacedName(namespace, `${kind}/${name}`)

/** For a Namespace, its own name. */
function objectNamespace({ root, path, kind }: KubernetesObject): string {
  const metadata = createReader(root, path).struct('metadata')
  return metadata?.text(kind === 'Namespace' ? 'name' : 'namespace') || FILES_NAMESPACE
}
