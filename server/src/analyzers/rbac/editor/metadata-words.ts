import type { KubernetesObject } from '../../../objects/object.ts'
import type { Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { Editing, KeySuggestion, ValueSuggestion } from '../../contract/editing.ts'
import { formatShortList, unquoted } from '../../shared/quoting.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { isRoleModel } from '../model/model.ts'
import { isGuardedObject } from '../model/sdewan/guarded-object.ts'
import { resolveBucketNames } from '../model/sdewan/names.ts'
import { annotationSuggestions } from './annotations.ts'
import { readUnguardedRbac } from './read-one.ts'
import { listKnownBuckets } from './sdewan/known-buckets.ts'

/** Suggests labels and annotations that affect permissions. */
export const suggestRbacMetadataKeys: Editing['keys'] = (object, { path, mark }, context) =>
  suggestKeysAt(object, path, context)
    .filter(({ key }) => isWhole(key, mark))
    .map(suggestion => ({ ...suggestion, values: suggestion.values.filter(value => isWhole(value, mark)) }))

/** Suggests the values of such a label or annotation. */
export const suggestRbacMetadataValues: Editing['values'] = (object, cursor, context): ValueSuggestion[] => {
  const key = cursor.path.at(-1)
  const keySuggestion = suggestRbacMetadataKeys(object, cursor, context).find(suggestion => suggestion.key === key)
  return keySuggestion ? keySuggestion.values.map(value => ({ value })) : []
}

const isWhole = (text: string, mark: string): boolean => !text.includes(mark) && !hasPlaceholder(text)

/** Returns the label or annotation keys to suggest at `path`, which is the path of a key or of its value. */
function suggestKeysAt(object: KubernetesObject, path: Path, context: CheckContext): KeySuggestion[] {
  const relativePath = path.slice(object.path.length)
  const [topLevelKey, nestedKey] = relativePath
  const metadataField = relativePath.length === 3 && topLevelKey === 'metadata' ? nestedKey : undefined
  if (isGuardedObject(object, context.bucketPermission))
    return metadataField === 'labels' ? bucketLabel(object, context) : []
  const model = readUnguardedRbac(object, context)
  if (!model) return []
  const { kind } = model
  if (metadataField === 'labels')
    return kind === 'ClusterRole' ? aggregationLabels(getDeployedRbacIndex(object, context)) : []
  if (metadataField === 'annotations') {
    const otherAnnotations = annotationSuggestions(kind).filter(({ key }) => key !== AUTOUPDATE.key)
    if (kind === 'ServiceAccount') return otherAnnotations
    return isRoleModel(model)
      ? [AUTOUPDATE, permission(context), ...otherAnnotations]
      : [AUTOUPDATE, ...otherAnnotations]
  }
  const isSelector = topLevelKey === 'aggregationRule' && relativePath.at(-2) === 'matchLabels'
  return isSelector ? selectedLabels(getDeployedRbacIndex(object, context)) : []
}

const AUTOUPDATE: KeySuggestion = {
  key: 'rbac.authorization.kubernetes.io/autoupdate',
  values: ['true', 'false'],
  detail: 'only on default roles and bindings',
  documentation: () =>
    'On a default role or binding: with `"false"`, kube-apiserver does not add missing permissions and subjects when it starts. On other roles and bindings, only `kubectl auth reconcile` reads it.',
}

function permission({ bucketPermission }: CheckContext): KeySuggestion {
  const { annotation, label } = resolveBucketNames(bucketPermission)
  return {
    key: annotation,
    values: [],
    detail: 'label permissions',
    documentation: () =>
      `JSON with the values of the label \`${label}\` that can be written, for each resource: \`{"mwan3rules": ["app-intent"]}\`. A webhook reads it.`,
  }
}

const AGGREGATE = 'rbac.authorization.k8s.io/aggregate-to-'

const toDefaults: readonly KeySuggestion[] = ['view', 'edit', 'admin'].map(role => ({
  key: `${AGGREGATE}${role}`,
  values: ['true'],
  detail: `adds its rules to ${role}`,
}))

/** Labels that aggregated ClusterRoles in the files select, and those of the default roles. */
function aggregationLabels({ roles }: RbacIndex): KeySuggestion[] {
  const wanted = roles.flatMap(({ model, title }) => {
    const selectors = model.kind === 'ClusterRole' ? (model.aggregationRule?.clusterRoleSelectors ?? []) : []
    return selectors.flatMap(({ matchLabels }) =>
      Array.from(matchLabels, ([key, value]) => ({ key, value, detail: `adds its rules to ${title}` })),
    )
  })
  return [...merged(wanted), ...toDefaults]
}

/** Labels of the ClusterRoles in the files. */
function selectedLabels({ roles }: RbacIndex): KeySuggestion[] {
  const carried = roles
    .filter(({ model }) => model.kind === 'ClusterRole')
    .flatMap(({ model, title }) => Array.from(model.metadata.labels, ([key, value]) => ({ key, value, detail: title })))
  return [...merged(carried), ...toDefaults.map(({ key, values }) => ({ key, values }))]
}

function merged(labels: readonly { key: string; value: string; detail: string }[]): KeySuggestion[] {
  const keys = [...new Set(labels.map(({ key }) => key))]
  return keys.map(key => {
    const same = labels.filter(label => label.key === key)
    const details = [...new Set(same.map(({ detail }) => detail))]
    return { key, values: [...new Set(same.map(({ value }) => value))], detail: formatShortList(details, unquoted) }
  })
}

/** Suggests the label by which the label-permission webhook restricts writes, with its known values (buckets). */
function bucketLabel(object: KubernetesObject, context: CheckContext): KeySuggestion[] {
  const names = resolveBucketNames(context.bucketPermission)
  return [
    {
      key: names.label,
      values: listKnownBuckets(getDeployedRbacIndex(object, context), context, names),
      detail: 'the bucket',
      documentation: () => `Writing the object requires a role whose \`${names.annotation}\` allows this value.`,
    },
  ]
}
