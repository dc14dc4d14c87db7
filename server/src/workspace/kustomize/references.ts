import { memoizeByObject } from '../../base/memoize.ts'
import { changeFieldAt, type FieldChange, replaceTexts, textOfField, withTextAt } from '../../objects/changed-tree.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { type ObjectName, type Resource, readObjectName, withRoot, withUnknownChange } from '../targets/resource.ts'
import { changeFields, isNamespacedForKustomize, REFERENCE_FIELDS } from './field-specs.ts'
import { replaceSubjectAccounts } from './names.ts'

/** Returns a cache key that is equal for builds whose references are updated in the same way. */
export const serializeRenamings = (resources: readonly Resource[]): string => resources.map(describeNames).join()

const describeNames = memoizeByObject(({ object, names, prefixes, suffixes, optional }: Resource): string =>
  JSON.stringify([object.apiVersion, object.kind, object.changedBy, names, prefixes, suffixes, optional]),
)

/** The objects of a build that were renamed or moved. */
interface Renamings {
  /** The renamed resources, keyed by each earlier kind and name: "Role reader". */
  targetsByName: ReadonlyMap<string, readonly { resource: Resource }[]>
  /** The original and final namespace of each object: "system shop". */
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
  const renamings = { targetsByName: Map.groupBy(earlierNames, ({ key }) => key), moves: new Set(moves), folder }
  return resource => updateReferences(resource, renamings)
}

/**
 * Lists the old names by which a resource can be referenced. kustomize combines any earlier kind with any earlier name.
 * After an unknown change the current name also counts, because the change may have renamed the object.
 */
function listEarlierNames(referencedResource: Resource): { resource: Resource; key: string }[] {
  const names =
    referencedResource.object.changedBy === undefined ? referencedResource.names.slice(0, -1) : referencedResource.names
  const kinds = [...new Set(names.map(({ kind }) => kind))]
  return [...new Set(names.map(({ name }) => name))].flatMap(name =>
    kinds.map(kind => ({ resource: referencedResource, key: `${kind} ${name}` })),
  )
}

/** Updates an object's references to renamed objects, such as a binding's subjects and roleRef. */
function updateReferences(referrer: Resource, renamings: Renamings): Resource {
  const { object } = referrer
  const subjects = createReader(object.root, []).items('subjects')
  const subjectNamespaces = new Set(subjects.map(({ node }) => createReader(node, []).optionalText('namespace')))
  let changedBy: string | undefined
  function findNewName(kind: string, name: string, namespace = '') {
    const referencedObjects = findReferencedObjects(
      { kind, name, namespace },
      { referrer, subjectNamespaces },
      renamings,
    )
    // Mark the result as unknown if the reference is ambiguous, or if a subject's ServiceAccount has an unknown change.
    if (new Set(referencedObjects.map(referencedObject => readObjectName(referencedObject).name)).size > 1)
      changedBy = renamings.folder
    if (subjects.length > 0 && kind === 'ServiceAccount') changedBy ??= referencedObjects[0]?.changedBy
    return referencedObjects[0] && readObjectName(referencedObjects[0])
  }

  let root = object.apiVersion?.startsWith('rbac.authorization.k8s.io/')
    ? updateBinding(object.root, findNewName)
    : object.root
  for (const [kind, fieldSpecs] of Object.entries(REFERENCE_FIELDS))
    root = changeFields(root, object, fieldSpecs, updateReference(kind, findNewName))
  const changed = withRoot(referrer, root)
  return changedBy === undefined ? changed : withUnknownChange(changed, changedBy)
}

type FindNewName = (kind: string, name: string, namespace?: string) => ObjectName | undefined

function updateBinding(root: MappingNode, findNewName: FindNewName): MappingNode {
  const withSubjects = replaceSubjectAccounts(
    root,
    ({ namespace, name }) => findNewName('ServiceAccount', name, namespace),
    'any',
  )
  return changeFieldAt(withSubjects, ['roleRef'], role =>
    role?.type === 'mapping'
      ? changeFieldAt(role, ['name'], updateReference(textOfField(role, 'kind'), findNewName))
      : role,
  )
}

/** Updates a field that holds a name, a list of names, or a mapping with "name" and "namespace". */
const updateReference =
  (kind: string, findNewName: FindNewName): FieldChange =>
  old => {
    if (old?.type !== 'mapping') return replaceTexts(name => findNewName(kind, name)?.name ?? name)(old)
    const newName = findNewName(kind, textOfField(old, 'name'), textOfField(old, 'namespace'))
    if (!newName) return old
    const renamed = withTextAt(old, ['name'], newName.name)
    return newName.namespace === '' ? renamed : withTextAt(renamed, ['namespace'], newName.namespace)
  }

/**
 * Finds the renamed objects that a reference can resolve to. Only a binding's subject can reference an object in
 * another namespace.
 */
function findReferencedObjects(
  { kind, name, namespace }: ObjectName & { kind: string },
  { referrer, subjectNamespaces }: { referrer: Resource; subjectNamespaces: ReadonlySet<string | undefined> },
  { targetsByName, moves }: Renamings,
): KubernetesObject[] {
  const referrerNamespace = findNamespace(referrer)
  const isVisible = (referencedResource: Resource) =>
    referrerNamespace === CLUSTER ||
    [referrerNamespace, CLUSTER].includes(findNamespace(referencedResource)) ||
    (referencedResource.object.kind === 'ServiceAccount' &&
      subjectNamespaces.has(readObjectName(referencedResource.object).namespace))
  const visibleResources = (targetsByName.get(`${kind} ${name}`) ?? [])
    .map(({ resource }) => resource)
    .filter(isVisible)
  // Match the reference's namespace against original namespaces if any object started there, and otherwise against
  // final namespaces.
  const isOriginalNamespace =
    moves.has(`${namespace} ${referrerNamespace}`) ||
    visibleResources.some(referencedResource => findFirstNamespace(referencedResource) === namespace)
  const namespaceOfTarget = isOriginalNamespace ? findFirstNamespace : findNamespace
  const candidates = visibleResources.filter(
    referencedResource => namespace === '' || namespaceOfTarget(referencedResource) === namespace,
  )
  return findClosestCandidates(referrer, candidates).map(referencedResource => referencedResource.object)
}

/** Represents the namespace of cluster-scoped objects. */
const CLUSTER = '/'

const findNamespace = ({ object, names }: Resource, at = -1): string =>
  object.memo(isNamespacedForKustomize) ? names.at(at)?.namespace || 'default' : CLUSTER

const findFirstNamespace = (resource: Resource): string => findNamespace(resource, 0)

/**
 * Resolves an ambiguous reference by keeping the candidates whose most recent prefixes and suffixes match the
 * referrer's.
 */
function findClosestCandidates(referrer: Resource, referencedResources: readonly Resource[]): readonly Resource[] {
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
