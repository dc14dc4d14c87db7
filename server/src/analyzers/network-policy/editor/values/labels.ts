import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import { escapeMarkdown, inlineCode } from '../../../../base/markdown.ts'
import { NAMESPACE_NAME_LABEL } from '../../../../kubernetes/names.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { KeySuggestion, ValueSuggestion } from '../../../contract/editing.ts'
import { formatShortList, unquoted } from '../../../shared/quoting.ts'
import type { LabeledObject, SelectorPlace } from './selectable-objects.ts'

/** Labels that controllers set for a single pod or a single revision. */
const UNSTABLE: ReadonlySet<string> = new Set([
  'pod-template-hash',
  'controller-revision-hash',
  'pod-template-generation',
  'controller-uid',
  'batch.kubernetes.io/controller-uid',
  'statefulset.kubernetes.io/pod-name',
  'apps.kubernetes.io/pod-index',
])

/** Suggested if the files have no labels. */
const USUAL: Readonly<Record<SelectorPlace['of'], readonly string[]>> = {
  pods: ['app.kubernetes.io/name', 'app.kubernetes.io/component', 'app', 'k8s-app'],
  namespaces: [NAMESPACE_NAME_LABEL],
}

/**
 * Suggests label keys for a selector: kubernetes.io/metadata.name, then the objects' other keys by frequency, then
 * conventional keys that no object has yet.
 */
export function suggestExistingLabelKeys(
  labeledObjects: readonly LabeledObject[],
  selectedKind: SelectorPlace['of'],
): KeySuggestion[] {
  const objectsByKey = new Map<string, LabeledObject[]>()
  for (const labeledObject of labeledObjects) {
    for (const key of labeledObject.labels.keys()) {
      if (!UNSTABLE.has(key) && !hasPlaceholder(key)) add(objectsByKey, key, labeledObject)
    }
  }
  const existingKeys = byCount(objectsByKey).map(([key, objectsWithKey]) => {
    const values = byCount(valuesOf(objectsWithKey, key))
    return {
      key,
      values: values.slice(0, DISPLAY_LIMITS.rows).map(([value]) => value),
      detail: formatShortList(values.map(([value]) => value)),
      documentation: () => formatLabelValueList(values),
    }
  })
  const namespaceNameKeys = existingKeys.filter(({ key }) => key === NAMESPACE_NAME_LABEL)
  const conventionalKeys = USUAL[selectedKind].filter(key => !objectsByKey.has(key)).map(key => ({ key, values: [] }))
  return [...namespaceNameKeys, ...existingKeys.filter(({ key }) => key !== NAMESPACE_NAME_LABEL), ...conventionalKeys]
}

/** Existing values of a label. */
export function suggestExistingLabelValues(labeledObjects: readonly LabeledObject[], key: string): ValueSuggestion[] {
  const labeledObjectsByValue = byCount(valuesOf(labeledObjects, key))
  const builtInNamespaces = key === NAMESPACE_NAME_LABEL ? ['kube-system', 'default'] : []
  return [
    ...labeledObjectsByValue.map(([value, objectsWithValue]) => ({
      value,
      detail: formatShortList(
        objectsWithValue.map(({ title }) => title),
        unquoted,
      ),
    })),
    ...builtInNamespaces
      .filter(value => labeledObjectsByValue.every(([existingValue]) => existingValue !== value))
      .map(value => ({ value })),
  ]
}

function valuesOf(labeledObjects: readonly LabeledObject[], key: string): Map<string, LabeledObject[]> {
  const byValue = new Map<string, LabeledObject[]>()
  for (const labeledObject of labeledObjects) {
    const value = labeledObject.labels.get(key)
    if (value !== undefined && !hasPlaceholder(value)) add(byValue, value, labeledObject)
  }
  return byValue
}

/** Formats a Markdown list of label values, each with the objects that have it. */
const formatLabelValueList = (values: readonly [string, readonly LabeledObject[]][]): string =>
  values
    .slice(0, DISPLAY_LIMITS.rows)
    .map(
      ([value, labeledObjects]) =>
        `- ${inlineCode(value)}: ${escapeMarkdown(
          formatShortList(
            labeledObjects.map(({ title }) => title),
            unquoted,
          ),
        )}`,
    )
    .join('\n')

function add(groups: Map<string, LabeledObject[]>, key: string, labeledObject: LabeledObject): void {
  const group = groups.get(key)
  if (group) group.push(labeledObject)
  else groups.set(key, [labeledObject])
}

const byCount = (groups: ReadonlyMap<string, LabeledObject[]>): [string, LabeledObject[]][] =>
  [...groups].sort(([a, firstGroup], [b, secondGroup]) => secondGroup.length - firstGroup.length || (a < b ? -1 : 1))
