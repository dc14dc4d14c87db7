import { inTargetNamespace } from '../../objects/applied-to.ts'
import {
  changedAt,
  eachItem,
  type FieldChange,
  replaceTexts,
  textOfField,
  withText,
} from '../../objects/changed-tree.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import type { Kustomization } from './kustomization.ts'
import { withLabels } from './labels.ts'
import { nameOf, type ObjectName, type Resource, withRoot } from './resource.ts'

/** kustomize 5.7, plugin/builtin/prefixtransformer */
const WITH_SAME_NAME = ['CustomResourceDefinition', 'APIService', 'Namespace']

/** The resource with the namespace, prefix, suffix and labels of a kustomization. */
export function renamed(resource: Resource, { namespace, prefix, suffix, labels }: Kustomization): Resource {
  const { kind = '' } = resource.object
  let { root } = resource.object
  if (namespace !== '') {
    // kustomize 5.7, api/filters/namespace: of the subjects, only "default" moves without its ServiceAccount.
    root = changedAccounts(inTargetNamespace(resource.object, namespace).root, ({ name }) =>
      name === 'default' ? { namespace, name } : undefined,
    )
  }
  if (!WITH_SAME_NAME.includes(kind))
    root = changedAt(
      root,
      ['metadata', 'name'],
      replaceTexts(name => prefix + name + suffix),
    )
  return {
    ...withRoot(resource, withLabels(root, kind, labels)),
    namespace: namespace || resource.namespace,
    labels: [...resource.labels, ...labels],
  }
}

/** Replaces service accounts among the subjects of a binding. */
export function changedAccounts(
  root: MappingNode,
  change: (account: ObjectName) => ObjectName | undefined,
): MappingNode {
  const subject: FieldChange = one => {
    if (one?.type !== 'mapping' || textOfField(one, 'kind') !== 'ServiceAccount') return one
    const written = { namespace: textOfField(one, 'namespace'), name: textOfField(one, 'name') }
    const { namespace, name } = change(written) ?? written
    const named = name === written.name ? one : withText(one, ['name'], name)
    return namespace === '' || namespace === written.namespace ? named : withText(named, ['namespace'], namespace)
  }
  return changedAt(root, ['subjects'], eachItem(subject))
}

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
  ['Service', 'spec.rules.backendRefs.name'],
  ['ConfigMap', 'rules.resourceNames'],
  ['Secret', 'rules.resourceNames'],
] as const

const WITHOUT_NAMESPACE = ['ClusterRole', 'PersistentVolume', 'StorageClass']

/** Updates references to objects that were renamed or moved: kustomize 5.7, api/filters/nameref. */
export function withReferences(resources: readonly Resource[]): Resource[] {
  const find = nameFinder(resources)
  return resources.map(resource => {
    const { object } = resource
    const own = nameOf(object).namespace
    const home = object.kind?.startsWith('Cluster') ? undefined : own
    const to = (kind: string) =>
      replaceTexts(name => find(kind, WITHOUT_NAMESPACE.includes(kind) ? undefined : home, name)?.name ?? name)
    let root = changedAccounts(object.root, ({ namespace, name }) => find('ServiceAccount', namespace || home, name))
    root = changedAt(root, ['roleRef'], role =>
      role?.type === 'mapping' ? changedAt(role, ['name'], to(textOfField(role, 'kind'))) : role,
    )
    for (const [kind, at] of REFERENCES) root = changedAt(root, at.split('.'), to(kind))
    return withRoot(resource, root)
  })
}

/** Finds the current name of an object by an earlier one, in a namespace or in any. Later names come first. */
function nameFinder(resources: readonly Resource[]) {
  const keyOf = (kind: string, namespace: string | undefined, name: string) =>
    `${kind} ${namespace === '' ? 'default' : (namespace ?? '*')}/${name}`
  const found = new Map<string, { age: number; now: ObjectName }>()
  for (const { object, names } of resources) {
    const now = nameOf(object)
    for (const [i, { namespace, name }] of names.entries()) {
      const age = names.length - i
      for (const where of [namespace, now.namespace, undefined]) {
        const key = keyOf(object.kind ?? '', where, name)
        if (age < (found.get(key)?.age ?? Number.POSITIVE_INFINITY)) found.set(key, { age, now })
      }
    }
  }
  return (...reference: Parameters<typeof keyOf>) => found.get(keyOf(...reference))?.now
}
