import { inTargetNamespace } from '../../objects/applied-to.ts'
import {
  changeEachItem,
  changeFieldAt,
  type FieldChange,
  replaceTexts,
  textOfField,
  withTextAt,
} from '../../objects/changed-tree.ts'
import { createKubernetesObject } from '../../objects/object.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import type { Kustomization } from './kustomization.ts'
import { overridesLabelsInPart, withAddedLabels, withMetadata } from './labels.ts'
import { type ObjectName, type Resource, withNameKept, withRoot, withUnknownChange } from './resource.ts'

/** kustomize 5.7, plugin/builtin/prefixtransformer */
const WITH_SAME_NAME = ['CustomResourceDefinition', 'APIService', 'Namespace']

/** The resource with the namespace, prefix, suffix, labels and annotations of a kustomization. */
export function renameResource(resource: Resource, by: Kustomization): Resource {
  const { folder, prefix, suffix, labels, annotations } = by
  const namespace = resource.isInflated ? '' : by.namespace
  const { kind = '' } = resource.object
  let { root } = resource.object
  if (namespace !== '') {
    // kustomize 5.7, api/filters/namespace: of the subjects, only "default" moves without its ServiceAccount.
    root = replaceSubjectAccounts(inTargetNamespace(resource.object, namespace).root, ({ name }) =>
      name === 'default' ? { namespace, name } : undefined,
    )
  }
  if (prefix + suffix !== '' && !WITH_SAME_NAME.includes(kind))
    root = changeFieldAt(
      root,
      ['metadata', 'name'],
      replaceTexts(name => prefix + name + suffix),
    )
  const allLabels = [...resource.labels, ...labels]
  const content = withRoot(resource, withMetadata(withAddedLabels(root, kind, labels), 'annotations', annotations))
  const isNoted = labels.length === 0 && resource.object.addedLabels !== undefined
  const noted = isNoted
    ? content
    : { ...content, object: createKubernetesObject({ ...content.object, addedLabels: allLabels }) }
  const changed = overridesLabelsInPart(resource.labels, labels) ? withUnknownChange(noted, folder) : noted
  return {
    ...(namespace === '' ? changed : withNameKept(resource, changed)),
    prefixes: resource.prefixes + (prefix && `/${prefix}`),
    suffixes: resource.suffixes + (suffix && `/${suffix}`),
    namespace: namespace || resource.namespace,
    labels: allLabels,
  }
}

/** Replaces service accounts among the subjects of a binding. kustomize also takes users and groups for them: `any`. */
export function replaceSubjectAccounts(
  root: MappingNode,
  change: (account: ObjectName) => ObjectName | undefined,
  kind: 'ServiceAccount' | 'any' = 'ServiceAccount',
): MappingNode {
  const subject: FieldChange = node => {
    if (node?.type !== 'mapping' || (kind !== 'any' && textOfField(node, 'kind') !== kind)) return node
    const written = { namespace: textOfField(node, 'namespace'), name: textOfField(node, 'name') }
    const { namespace, name } = change(written) ?? written
    const named = name === written.name ? node : withTextAt(node, ['name'], name)
    return namespace === '' || namespace === written.namespace ? named : withTextAt(named, ['namespace'], namespace)
  }
  return changeFieldAt(root, ['subjects'], changeEachItem(subject))
}
