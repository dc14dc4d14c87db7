import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { isNamespaced } from '../../objects/applied-to.ts'
import { changeFieldAt, replaceTexts, textOfField } from '../../objects/changed-tree.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { replaceSubjectAccounts } from './names.ts'
import { type Resource, readObjectName, withRoot, withUnknownChange } from './resource.ts'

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

/** Updates references to objects that were renamed or moved, once for a whole build: kustomize 5.7, api/filters/nameref. */
export function createReferenceUpdater(
  resources: readonly Resource[],
  folder: string,
): (resource: Resource) => Resource {
  const earlier = resources.flatMap(resource => {
    const names = resource.object.changedBy === undefined ? resource.names.slice(0, -1) : resource.names
    // Any earlier kind counts with any earlier name.
    const kinds = [...new Set(names.map(({ kind }) => kind))]
    return [...new Set(names.map(({ name }) => name))].flatMap(name =>
      kinds.map(kind => ({ target: resource, key: `${kind} ${name}` })),
    )
  })
  if (earlier.length === 0) return resource => resource
  const byName = groupBy(earlier, ({ key }) => key)
  const moves = new Set(
    resources.flatMap(resource => [
      `${firstHomeOf(resource)} ${homeOf(resource)}`,
      `${firstHomeOf(resource)} ${CLUSTER}`,
    ]),
  )
  return resource => {
    const { object } = resource
    const home = homeOf(resource)
    const subjects = createReader(object.root, []).items('subjects')
    const named = new Set(subjects.map(({ node }) => createReader(node, []).optionalText('namespace')))
    const isVisible = (target: Resource) =>
      home === CLUSTER ||
      [home, CLUSTER].includes(homeOf(target)) ||
      (target.object.kind === 'ServiceAccount' && named.has(readObjectName(target.object).namespace))
    let changedBy: string | undefined

    function find(kind: string, name: string, namespace = '') {
      const visible = (byName.get(`${kind} ${name}`) ?? []).map(({ target }) => target).filter(isVisible)
      // A namespace means the one in the files, if any object had it there.
      const isFirst = moves.has(`${namespace} ${home}`) || visible.some(target => firstHomeOf(target) === namespace)
      const there = visible.filter(target => namespace === '' || (isFirst ? firstHomeOf : homeOf)(target) === namespace)
      const objects = closestTo(resource, there).map(target => target.object)
      if (new Set(objects.map(targetObject => readObjectName(targetObject).name)).size > 1) changedBy = folder
      if (subjects.length > 0 && kind === 'ServiceAccount') changedBy ??= objects[0]?.changedBy
      return objects[0] && readObjectName(objects[0])
    }

    const to = (kind: string) => replaceTexts(name => find(kind, name)?.name ?? name)
    let root = replaceSubjectAccounts(
      object.root,
      ({ namespace, name }) => find('ServiceAccount', name, namespace),
      'any',
    )
    root = changeFieldAt(root, ['roleRef'], role =>
      role?.type === 'mapping' ? changeFieldAt(role, ['name'], to(textOfField(role, 'kind'))) : role,
    )
    for (const [kind, at] of REFERENCES) root = changeFieldAt(root, at.split('.'), to(kind))
    if (object.kind === 'ClusterRole') root = changeFieldAt(root, ['rules', 'resourceNames'], to('PersistentVolume'))
    const changed = withRoot(resource, root)
    return changedBy === undefined ? changed : withUnknownChange(changed, changedBy)
  }
}

/** The home of objects without namespaces. */
const CLUSTER = '/'

const homeOf = ({ object, names }: Resource, at = -1): string =>
  object.memo(isNamespaced) ? names.at(at)?.namespace || 'default' : CLUSTER

const firstHomeOf = (resource: Resource): string => homeOf(resource, 0)

/** Of several objects that had a name, a reference means the one that got the same prefixes and suffixes last. */
function closestTo(referrer: Resource, targets: readonly Resource[]): readonly Resource[] {
  let closest = targets
  for (const canBeEmpty of [true, false]) {
    const agree = (a: string, b: string) =>
      a === '' || b === '' ? canBeEmpty || a === b : a.endsWith(b) || b.endsWith(a)
    if (closest.length > 1)
      closest = closest.filter(
        target => agree(referrer.prefixes, target.prefixes) && agree(referrer.suffixes, target.suffixes),
      )
  }
  return closest
}
