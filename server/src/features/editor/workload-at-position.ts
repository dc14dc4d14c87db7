import { objectsOfDocument } from '../../analyzers/objects.ts'
import type { Position } from '../../api/text.ts'
import { readWorkload } from '../../cluster/read-workload.ts'
import type { Workload } from '../../cluster/workload.ts'
import { applyToNamespace, FILES_NAMESPACE, formatNamespacedName } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { YamlStream } from '../../yaml/document.ts'
import { documentAt, offsetAt } from '../../yaml/position.ts'

/** The namespace and workload at a position, either of which can scope a `reach` query. */
interface WorkloadAtPosition {
  namespace?: string
  /** "shop/Deployment/web" */
  workload?: string
}

/** Returns the namespace of an object of any kind, and its address if it is a workload. */
export function findWorkloadScopes(
  manifest: KubernetesObject | undefined,
  namespace = FILES_NAMESPACE,
): WorkloadAtPosition {
  if (!manifest?.kind) return {}
  const object = applyToNamespace(manifest, namespace)
  const workload = readWorkload(object)
  return { namespace: objectNamespace(object), ...(workload && { workload: formatWorkloadAddress(workload) }) }
}

/** Finds the object of any kind at a position, ignoring objects embedded in strings. */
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

/** Returns an object's namespace or, for a Namespace, its name. */
function objectNamespace({ root, path, kind }: KubernetesObject): string {
  const metadata = createReader(root, path).struct('metadata')
  return metadata?.text(kind === 'Namespace' ? 'name' : 'namespace') || FILES_NAMESPACE
}
