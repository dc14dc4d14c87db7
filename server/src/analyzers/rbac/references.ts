import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { pathsOfKey, type Reference, referenceByName } from '../contract/reference.ts'

const KINDS_OF_RESOURCES = new Map([
  ['roles', 'Role'],
  ['clusterroles', 'ClusterRole'],
  ['serviceaccounts', 'ServiceAccount'],
])

/** Where an object names roles and service accounts. */
export function findRbacReferences(object: KubernetesObject): Reference[] {
  const reader = createReader(object.root, object.path)
  const namespace = object.kind?.startsWith('Cluster') ? '' : reader.struct('metadata')?.text('namespace')
  const namespaceForKind = (kind: string) => (kind === 'ClusterRole' ? '' : namespace)
  const itemsOf = (key: string) => reader.items(key).map(({ node, path }) => createReader(node, path))
  const role = reader.struct('roleRef')
  return [
    ...(role
      ? referenceByName(object, [...role.path, 'name'], role.text('kind'), namespaceForKind(role.text('kind')))
      : []),
    ...itemsOf('subjects').flatMap(subject =>
      referenceByName(object, [...subject.path, 'name'], subject.text('kind'), subject.text('namespace') || namespace),
    ),
    ...itemsOf('rules').flatMap(rule => {
      const kinds = new Set(
        rule.texts('resources').flatMap(resource => KINDS_OF_RESOURCES.get(resource.split('/')[0] ?? '') ?? []),
      )
      return [...kinds].flatMap(kind =>
        rule.items('resourceNames').flatMap(({ path }) => referenceByName(object, path, kind, namespaceForKind(kind))),
      )
    }),
    ...['serviceAccountName', 'serviceAccount']
      .flatMap(key => pathsOfKey(object, key))
      .flatMap(path => referenceByName(object, path, 'ServiceAccount', namespace)),
  ]
}
