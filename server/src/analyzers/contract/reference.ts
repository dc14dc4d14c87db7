import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { deref } from '../../yaml/fields.ts'
import { nodeAt, pathAt } from '../../yaml/locate.ts'
import { atValue, type Path, type Place } from '../../yaml/path.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'

/** A place in an object. */
export interface ObjectPlace {
  object: KubernetesObject
  at: Place
}

/** A place that names or selects other objects. */
export interface Reference extends ObjectPlace {
  leadsTo(referencedObject: KubernetesObject): boolean
}

/**
 * Returns a reference to the object of `kind` whose name is at `path`; [] if there is no literal name. A missing or
 * templated namespace on either side matches any namespace.
 */
export function referenceByName(object: KubernetesObject, path: Path, kind: string, namespace = ''): Reference[] {
  const node = deref(nodeAt(object.document.root, path))
  if (node?.type !== 'scalar' || node.text === '' || hasPlaceholder(node.text)) return []
  const leadsTo = (referencedObject: KubernetesObject): boolean => {
    const metadata =
      referencedObject.kind === kind ? createReader(referencedObject.root, []).struct('metadata') : undefined
    if (metadata?.text('name') !== node.text) return false
    const objectNamespace = metadata.text('namespace')
    return (
      objectNamespace === namespace ||
      [objectNamespace, namespace].some(namespaceText => namespaceText === '' || hasPlaceholder(namespaceText))
    )
  }
  return [{ object, at: atValue(path), leadsTo }]
}

/** The paths of a key at any depth. Many kinds contain the fields of a pod, also custom ones. */
export function pathsOfKey({ document, root }: KubernetesObject, key: string): Path[] {
  const text = document.text.slice(root.start, root.end)
  const paths = new Map<string, Path>()
  for (let at = text.indexOf(key); at >= 0; at = text.indexOf(key, at + 1)) {
    const path = pathAt(document.root, root.start + at)
    if (path.at(-1) === key) paths.set(path.join('\n'), path)
  }
  return [...paths.values()]
}
