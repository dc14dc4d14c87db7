import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { isNamespaced } from '../../objects/applied-to.ts'
import { changeFieldAt, replaceTexts, textOfField } from '../../objects/changed-tree.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { replaceSubjectAccounts } from './names.ts'
import { type ObjectName, type Resource, readObjectName, withRoot, withUnknownChange } from './resource.ts'

const PODS = ['spec', 'spec.template.spec', 'spec.jobTemplate.spec.template.spec']

/** Fields with names of other objects: kustomize 5.7, builtinpluginconsts/namereference.go. */
const REFERENCES = [
  ...PODS.map(pod => ['ServiceAccount', `${pod}.serviceAccountName`] as const),
  ...PODS.map(pod => ['PersistentVolumeClaim', `${pod}.volumes.persistentVolumeClaim.claimName`] as const),
  ['PersistentVolume', 'spec.volumeName'],
  ['StorageClass', 'spec.storageClassName'],
  ['StorageClass', 'spec.volumeClaimTemplates.spec.storageClassName'],
  ['Service', 'spec.rules.http.paths.backend.service.name'],
  ['Service', 'spec.defaultBackend.service.name'],
  ['ConfigMap', 'rules.resourceNames'],
  ['Secret', 'rules.resourceNames'],
] as const

/** Equal for builds in which references are updated in the same way. */
export const describeRenamings = (resources: readonly Resource[]): string => resources.map(describeNames).join()

const describeNames = memoizeByObject(({ object, names, prefixes, suffixes }: Resource): string =>
  JSON.stringify([object.apiVersion, object.kind, object.changedBy, names, prefixes, suffixes]),
)

/** The objects of a build that were renamed or moved. */
interface Renamings {
  /** By each earlier kind and name: "Role reader". */
  targetsByName: ReadonlyMap<string, readonly { resource: Resource }[]>
  /** The first and the last namespace of each object: "system shop". */
  moves: ReadonlySet<string>
  folder: string
}

/** Updates references to objects that were renamed or moved, once for a whole build: kustomize 5.7, api/filters/nameref. */
export function createReferenceUpdater(
  resources: readonly Resource[],
  folder: string,
): (resource: Resource) => Resource {
  const earlierNames = resources.flatMap(listEarlierNames)
  if (earlierNames.length === 0) return resource => resource
  const moves = resources.flatMap(resource =>
    [findNamespace(resource), CLUSTER].map(namespace => `${findFirstNamespace(resource)} ${namespace}`),
  )
  const renamings = { targetsByName: groupBy(earlierNames, ({ key }) => key), moves: new Set(moves), folder }
  return resource => updateReferences(resource, renamings)
}

/** kustomize combines any earlier kind with any earlier name. After an unknown change, the current name can be an earlier one. */
function listEarlierNames(referencedResource: Resource): { resource: Resource; key: string }[] {
  const names =
    referencedResource.object.changedBy === undefined ? referencedResource.names.slice(0, -1) : referencedResource.names
  const kinds = [...new Set(names.map(({ kind }) => kind))]
  return [...new Set(names.map(({ name }) => name))].flatMap(name =>
    kinds.map(kind => ({ resource: referencedResource, key: `${kind} ${name}` })),
  )
}

/** Updates the names by which an object refers to renamed ones, such as the subjects and the role of a binding. */
function updateReferences(referrer: Resource, renamings: Renamings): Resource {
  const { object } = referrer
  const subjects = createReader(object.root, []).items('subjects')
  const subjectNamespaces = new Set(subjects.map(({ node }) => createReader(node, []).optionalText('namespace')))
  let changedBy: string | undefined
  function findNewName(kind: string, name: string, namespace = '') {
    const referencedObjects = findTargets({ kind, name, namespace }, { referrer, subjectNamespaces }, renamings)
    // If several objects can be meant, or an account has an unknown name, only kustomize knows the result.
    if (new Set(referencedObjects.map(referencedObject => readObjectName(referencedObject).name)).size > 1)
      changedBy = renamings.folder
    if (subjects.length > 0 && kind === 'ServiceAccount') changedBy ??= referencedObjects[0]?.changedBy
    return referencedObjects[0] && readObjectName(referencedObjects[0])
  }
  const rename = (kind: string) => replaceTexts(name => findNewName(kind, name)?.name ?? name)

  let root = replaceSubjectAccounts(
    object.root,
    ({ namespace, name }) => findNewName('ServiceAccount', name, namespace),
    'any',
  )
  root = changeFieldAt(root, ['roleRef'], role =>
    role?.type === 'mapping' ? changeFieldAt(role, ['name'], rename(textOfField(role, 'kind'))) : role,
  )
  for (const [kind, path] of REFERENCES) root = changeFieldAt(root, path.split('.'), rename(kind))
  if (object.kind === 'ClusterRole') root = changeFieldAt(root, ['rules', 'resourceNames'], rename('PersistentVolume'))
  const changed = withRoot(referrer, root)
  return changedBy === undefined ? changed : withUnknownChange(changed, changedBy)
}

/** The renamed objects that a reference can mean. Only a subject of a binding can name one in another namespace. */
function findTargets(
  { kind, name, namespace }: ObjectName & { kind: string },
  { referrer, subjectNamespaces }: { referrer: Resource; subjectNamespaces: ReadonlySet<string | undefined> },
  { targetsByName, moves }: Renamings,
): KubernetesObject[] {
  const home = findNamespace(referrer)
  const isVisible = (referencedResource: Resource) =>
    home === CLUSTER ||
    [home, CLUSTER].includes(findNamespace(referencedResource)) ||
    (referencedResource.object.kind === 'ServiceAccount' &&
      subjectNamespaces.has(readObjectName(referencedResource.object).namespace))
  const visible = (targetsByName.get(`${kind} ${name}`) ?? []).map(({ resource }) => resource).filter(isVisible)
  // The namespace of a reference means the one in the files, if any object started there. Otherwise it means the final one.
  const isWritten =
    moves.has(`${namespace} ${home}`) ||
    visible.some(referencedResource => findFirstNamespace(referencedResource) === namespace)
  const namespaceOfTarget = isWritten ? findFirstNamespace : findNamespace
  const inNamespace = visible.filter(
    referencedResource => namespace === '' || namespaceOfTarget(referencedResource) === namespace,
  )
  return findClosestTargets(referrer, inNamespace).map(referencedResource => referencedResource.object)
}

/** Represents the namespace of cluster-scoped objects. */
const CLUSTER = '/'

const findNamespace = ({ object, names }: Resource, at = -1): string =>
  object.memo(isNamespaced) ? names.at(at)?.namespace || 'default' : CLUSTER

const findFirstNamespace = (resource: Resource): string => findNamespace(resource, 0)

/**
 * Narrows down the objects that a reference can mean. Of several objects that had a name, a reference means the one
 * that got the same prefixes and suffixes last.
 */
function findClosestTargets(referrer: Resource, referencedResources: readonly Resource[]): readonly Resource[] {
  let closest = referencedResources
  for (const canBeEmpty of [true, false]) {
    const agree = (a: string, b: string) =>
      a === '' || b === '' ? canBeEmpty || a === b : a.endsWith(b) || b.endsWith(a)
    if (closest.length > 1)
      closest = closest.filter(
        referencedResource =>
          agree(referrer.prefixes, referencedResource.prefixes) &&
          agree(referrer.suffixes, referencedResource.suffixes),
      )
  }
  return closest
}
