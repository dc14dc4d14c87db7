import {
  changedAt,
  eachItem,
  type FieldChange,
  replaceTexts,
  textOfField,
  withTexts,
} from '../../objects/changed-tree.ts'
import { type Build, type KubernetesObject, remembering } from '../../objects/object.ts'
import { readObjectMeta } from '../../objects/object-meta.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { hasHole } from '../../yaml/hole.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { inNamespace } from './in-namespace.ts'

/**
 * The object with the names and labels that kustomize gives it. Only answers are about these. Problems, hovers and
 * suggestions use the names and labels in the file.
 */
export const asBuilt = (object: KubernetesObject): KubernetesObject => (object.build ? object.shared(built) : object)

function built(object: KubernetesObject): KubernetesObject {
  const { build, root: written } = object
  if (!build) return object
  // The namespace is then that of any other file without one.
  const moved =
    build.unknown.namespaces === undefined
      ? object
      : { ...object, root: inNamespace(object, undefined, build.accounts) }
  const root = withLabels(withNames(moved, build), object.kind, build)
  return root === written ? object : remembering({ ...object, root })
}

export const newName = (name: string, { prefix, suffix }: Pick<Build, 'prefix' | 'suffix'>): string =>
  name === '' ? '' : prefix + name + suffix

/** The key of an object in `Build.names`, with its namespace and, in case that is unknown, without. */
export const nameKey = (kind: string, namespace: string, name: string): string => `${kind} ${namespace}/${name}`

/** kustomize 5.7, plugin/builtin/prefixtransformer */
const WITH_SAME_NAME = ['CustomResourceDefinition', 'APIService', 'Namespace']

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

function withNames({ root, path, kind = '' }: KubernetesObject, build: Build): MappingNode {
  const own = readObjectMeta(readerOf(root, path)).namespace
  const to = (kind: string, namespace = own) => {
    const home = WITHOUT_NAMESPACE.includes(kind) || hasHole(namespace) ? '' : namespace
    return (name: string): string => {
      const key = nameKey(kind, home, name)
      return build.names.find(names => names.has(key))?.get(key) ?? name
    }
  }
  const subject: FieldChange = one =>
    one?.type === 'mapping' && textOfField(one, 'kind') === 'ServiceAccount'
      ? changedAt(one, ['name'], replaceTexts(to('ServiceAccount', textOfField(one, 'namespace'))))
      : one
  const changes: [string, FieldChange][] = [
    ['metadata.name', WITH_SAME_NAME.includes(kind) ? old => old : replaceTexts(name => newName(name, build))],
    [
      'roleRef',
      role =>
        role?.type === 'mapping' ? changedAt(role, ['name'], replaceTexts(to(textOfField(role, 'kind')))) : role,
    ],
    ['subjects', eachItem(subject)],
    ...REFERENCES.map(([kind, at]): [string, FieldChange] => [at, replaceTexts(to(kind))]),
  ]
  return changes.reduce((changed, [at, change]) => changedAt(changed, at.split('.'), change), root)
}

/** Where kustomize adds labels: kustomize 5.7, builtinpluginconsts/commonlabels.go. */
const LABELS = [
  { of: 'objects', at: 'metadata.labels' },
  { of: 'templates', at: 'spec.template.metadata.labels' },
  { of: 'templates', at: 'spec.jobTemplate.spec.template.metadata.labels' },
  { of: 'selectors', at: 'spec.selector', kind: 'Service' },
  // Selectors without matchLabels stay as they are.
  { of: 'selectors', at: 'spec.podSelector.matchLabels', isOld: true },
  { of: 'selectors', at: 'spec.ingress.from.podSelector.matchLabels', isOld: true },
  { of: 'selectors', at: 'spec.egress.to.podSelector.matchLabels', isOld: true },
] as const

/** Labels for selectors are also added to pod templates, and these to objects. */
const LEVELS = ['objects', 'templates', 'selectors']

function withLabels(root: MappingNode, kind: string | undefined, { labels }: Build): MappingNode {
  let changed = root
  for (const place of LABELS) {
    const own = labels.filter(({ to }) => LEVELS.indexOf(place.of) <= LEVELS.indexOf(to))
    if (own.length === 0 || ('kind' in place && place.kind !== kind)) continue
    changed = changedAt(changed, place.at.split('.'), old => {
      if (old === undefined && 'isOld' in place) return undefined
      const added = own.flatMap(one => one.added)
      return old === undefined || old.type === 'mapping' ? withTexts(old, added) : old
    })
  }
  return changed
}
